package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.ProxyLeaves;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.net.URI;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The Open5GS of one site.
 *
 * @param databases by generation, {@code 5g} before {@code 4g}; both may be the same
 * @param metrics the metrics servers, by the names {@code amf}, {@code mme} and {@code smf}
 * @param uris how to reach each of the databases
 * @param hssFollowsChanges whether the operator says that the HSS has {@code use_mongodb_change_stream}
 */
record Core(
        SequencedMap<String, URI> databases,
        Login login,
        Map<String, URI> metrics,
        Map<URI, DbUri> uris,
        boolean hssFollowsChanges) {
    /** Stands for the connection of a site, so that the kit watches a database that has no subscriber yet. */
    static final ObjectKind CONNECTION = new ObjectKind(0, "connection", false);

    static final String SITES = "onf-site:site";
    static final String SETTINGS = "trimtab-open5gs:open5gs";

    /** The member of a connection's body that has {@link DbUri#unused}. */
    static final String UNUSED_OPTIONS = "unused-options";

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
        ConfigNode settings = services.container(SETTINGS);
        Map<String, URI> metrics = new TreeMap<>();
        for (String function : List.of("amf", "mme", "smf")) {
            if (settings.has(function)) {
                metrics.put(function, ProxyLeaves.AETHER_SITE.route(site, settings.address(function)));
            }
        }
        var login = new Login(
                settings.optionalText("credentials").orElse(""),
                settings.optionalText("auth-database").orElse(""),
                settings.optionalText("tls").map(Boolean::valueOf).orElse(null));
        if (login.credentials.isEmpty()) {
            settings.notSent("auth-database", "Without credentials, the adapter does not log in.");
        }
        SequencedMap<String, URI> databases = new LinkedHashMap<>();
        Map<URI, DbUri> uris = new HashMap<>();
        for (String generation : List.of("5g", "4g")) {
            ConfigNode core = services.container("core-" + generation);
            if (core.has("endpoint")) {
                DbUri written = uri(core, login);
                DbUri uri = written.at(ProxyLeaves.AETHER_SITE.route(site, written.address()));
                databases.put(generation, uri.address());
                if (!uris.computeIfAbsent(uri.address(), _ -> uri).text().equals(uri.text())) {
                    throw refusal(core, "core-5g has the same database with other hosts or options; write both alike");
                }
            }
        }
        return new Core(
                databases,
                login,
                metrics,
                uris,
                settings.optionalText("hss-follows-changes")
                        .map(Boolean::valueOf)
                        .orElse(false));
    }

    /** Empty for a site without a database, or with a wrong address. Its translation says why. */
    static Optional<Core> find(ConfigNode site) {
        try {
            return Optional.of(of(site)).filter(core -> !core.databases.isEmpty());
        } catch (UntranslatableException _) {
            return Optional.empty();
        }
    }

    private static DbUri uri(ConfigNode core, Login login) throws UntranslatableException {
        DbUri uri;
        try {
            uri = DbUri.parse(core.text("endpoint").replaceFirst("/$", ""));
        } catch (IllegalArgumentException e) {
            throw refusal(core, String.valueOf(e.getMessage()));
        }
        if (login.tls != null && uri.tls().filter(tls -> !tls.equals(login.tls)).isPresent()) {
            throw refusal(core, "its option tls contradicts connectivity-service/open5gs/tls");
        }
        if (!login.authDatabase.isEmpty()
                && !uri.authSource().orElse(login.authDatabase).equals(login.authDatabase)) {
            throw refusal(core, "its option authSource contradicts connectivity-service/open5gs/auth-database");
        }
        if (login.credentials.isEmpty()
                && (uri.authSource().isPresent() || uri.authMechanism().isPresent())) {
            core.differs(
                    "endpoint", "no login", "The endpoint has options for a login, but the site names no credentials.");
        } else {
            uri.unused().ifPresent(sentence -> core.notNeeded("endpoint", sentence));
        }
        return uri;
    }

    /** It does not repeat the endpoint, which may have a password. */
    private static UntranslatableException refusal(ConfigNode core, String reason) {
        return new UntranslatableException(core.path().child("endpoint"), reason);
    }

    /** A change of it makes the kit try the connection. */
    ObjectNode connectionBody(URI database) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("login", login.toString())
                .put("metrics", metrics.toString());
        DbUri uri = Objects.requireNonNull(uris.get(database));
        if (!uri.text().equals(database.toString())) {
            body.put("uri", uri.text());
        }
        uri.unused().ifPresent(sentence -> body.put(UNUSED_OPTIONS, sentence));
        return body;
    }

    boolean has5g(URI database) {
        return database.equals(databases.get("5g"));
    }

    /** A site that has an HSS and only the endpoint for 5G uses that for both. */
    boolean has4g(URI database) {
        return databases.containsKey("4g")
                ? database.equals(databases.get("4g"))
                : hssFollowsChanges || metrics.containsKey("mme");
    }

    static ObjectKey connection(String target, ConfigNode site, URI database) {
        return new ObjectKey(CONNECTION, database, target + "/" + site.key("site-id"));
    }

    /** Each database once. */
    List<URI> addresses() {
        return databases.values().stream().distinct().toList();
    }
}
