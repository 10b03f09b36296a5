package dev.trimtab.adapter.open5gs;

import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The Open5GS of one site.
 *
 * @param databases by generation, {@code 5g} before {@code 4g}; both may be the same
 * @param metrics the metrics servers, by the names {@code amf}, {@code mme} and {@code smf}
 */
record Core(SequencedMap<String, URI> databases, Login login, Map<String, URI> metrics) {
    /** Stands for the connection of a site, so that the kit watches a database that has no subscriber yet. */
    static final ObjectKind CONNECTION = new ObjectKind(0, "connection", false);

    static final String SITES = "onf-site:site";
    static final String SETTINGS = "trimtab-open5gs:open5gs";

    private static final Pattern ENDPOINT =
            Pattern.compile("mongodb://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+])(:\\d{1,5})?/[\\w-]{1,63}/?");

    /**
     * How to log in to a database. An empty text stands for a leaf that is not set.
     *
     * @param tls null to let the credentials decide
     */
    record Login(
            String credentials,
            String authDatabase,
            @Nullable Boolean tls) {}

    static Core of(ConfigNode site) throws UntranslatableException {
        ConfigNode services = site.container("connectivity-service");
        SequencedMap<String, URI> databases = new LinkedHashMap<>();
        for (String generation : List.of("5g", "4g")) {
            ConfigNode core = services.container("core-" + generation);
            if (core.has("endpoint")) {
                databases.put(generation, database(core));
            }
        }
        ConfigNode settings = services.container(SETTINGS);
        Map<String, URI> metrics = new TreeMap<>();
        for (String function : List.of("amf", "mme", "smf")) {
            if (settings.has(function)) {
                metrics.put(function, settings.address(function));
            }
        }
        var login = new Login(
                settings.optionalText("credentials").orElse(""),
                settings.optionalText("auth-database").orElse(""),
                settings.optionalText("tls").map(Boolean::valueOf).orElse(null));
        return new Core(databases, login, metrics);
    }

    /** Empty for a site without a database, or with a wrong address. Its translation says why. */
    static Optional<Core> find(ConfigNode site) {
        try {
            return Optional.of(of(site)).filter(core -> !core.databases.isEmpty());
        } catch (UntranslatableException _) {
            return Optional.empty();
        }
    }

    /** The refusal does not repeat the value, which may have a password. */
    private static URI database(ConfigNode core) throws UntranslatableException {
        if (!ENDPOINT.matcher(core.text("endpoint")).matches()) {
            throw new UntranslatableException(
                    core.path().child("endpoint"),
                    "write the database of Open5GS as mongodb://HOST:PORT/open5gs, with one host and no options;"
                            + " the login and TLS are set in connectivity-service/open5gs");
        }
        return core.address("endpoint");
    }

    static ObjectKey connection(String target, ConfigNode site, URI database) {
        return new ObjectKey(CONNECTION, database, target + "/" + site.key("site-id"));
    }

    /** Each database once. */
    List<URI> addresses() {
        return databases.values().stream().distinct().toList();
    }
}
