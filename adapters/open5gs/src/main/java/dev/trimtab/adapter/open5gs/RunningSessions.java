package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.objects.ClientContext;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the sessions that a change has left behind, since Open5GS neither changes nor ends one in 5G. Thread-safe. */
final class RunningSessions {
    /** In a report: the attached IMSIs that the core would reject, each with whether it still has a document. */
    static final String UNSERVED = "unserved";

    /** In a report: the IMSIs with a session that began with other settings. */
    static final String OUTDATED = "outdated";

    private final ClientContext context;

    /** By database: the settings with which each session began, by its IMSI and its tunnel. */
    private final Map<URI, Map<String, String>> begun = new ConcurrentHashMap<>();

    /** Those of {@link #begun} that are outdated, and so cannot be found again after a restart. */
    private final Notes kept;

    RunningSessions(ClientContext context, Notes kept) {
        this.context = context;
        this.kept = kept;
    }

    /** Adds both lists to what {@link MetricsServers#poll} has reported of the sites of a database. */
    void addTo(ObjectNode report, Database database, List<Core> cores) throws BackendException {
        URI address = database.address();
        List<JsonNode> registrars = new ArrayList<>();
        List<JsonNode> smfs = new ArrayList<>();
        for (Core core : cores) {
            core.metrics().forEach((function, server) -> {
                if (function.equals("mme") ? core.has4g(address) : core.has5g(address)) {
                    (function.equals("smf") ? smfs : registrars)
                            .add(report.path(MetricsServers.name(function, server)));
                }
            });
        }
        ObjectNode outdated = outdated(report.objectNode(), address, smfs);
        ObjectNode unserved = unserved(report.objectNode(), database, registrars);
        report.set(OUTDATED, outdated);
        report.set(UNSERVED, unserved);
    }

    private Optional<JsonNode> served(URI database, String imsi) {
        return context.accepted(Subscriber.key(database, imsi)).filter(body -> !body.has("suspended"));
    }

    /** The database tells a deleted subscriber from one of others. */
    private ObjectNode unserved(ObjectNode found, Database database, List<JsonNode> registrars)
            throws BackendException {
        List<String> doubtful = registrars.stream()
                .flatMap(answer -> answer.path("devices").propertyStream())
                .map(Map.Entry::getKey)
                .distinct()
                .filter(imsi -> served(database.address(), imsi).isEmpty())
                .toList();
        for (List<String> imsis : Database.portions(doubtful)) {
            database.read(imsis).values().stream()
                    .filter(document -> !document.isActive())
                    .forEach(document -> found.put(document.imsi(), document.exists()));
        }
        return found;
    }

    /** Takes a session to have the settings of the moment when it was first seen. */
    private ObjectNode outdated(ObjectNode found, URI database, List<JsonNode> smfs) throws BackendException {
        String prefix = database + " ";
        Map<String, String> before = begun.computeIfAbsent(
                database, _ -> Map.copyOf(Maps.filterKeys(kept.all(), key -> key.startsWith(prefix))));
        Map<String, String> now = new HashMap<>();
        Map<String, String> old = new HashMap<>();
        for (JsonNode smf : smfs) {
            smf.path("tunnels").forEachEntry((imsi, tunnels) -> {
                Optional<String> settings = served(database, imsi).map(RunningSessions::settings);
                for (JsonNode tunnel : tunnels) {
                    String session = prefix + imsi + " " + tunnel.asText();
                    Optional.ofNullable(before.get(session)).or(() -> settings).ifPresent(first -> {
                        now.put(session, first);
                        if (!settings.equals(Optional.of(first))) {
                            old.put(session, first);
                            settings.ifPresent(_ -> found.put(imsi, true));
                        }
                    });
                }
            });
        }
        if (smfs.stream().allMatch(smf -> smf.has("tunnels"))) {
            kept.removeIf(key -> key.startsWith(prefix) && !old.containsKey(key));
        } else {
            before.forEach(now::putIfAbsent);
        }
        for (List<String> sessions : Database.portions(List.copyOf(old.keySet()))) {
            kept.putAll(Maps.toMap(sessions, session -> old.getOrDefault(session, "")));
        }
        begun.put(database, now);
        return found;
    }

    private static String settings(JsonNode body) {
        Subscriber subscriber = Subscriber.of(body);
        return Hashing.farmHashFingerprint64()
                .hashString(subscriber.keys() + subscriber.service(), StandardCharsets.UTF_8)
                .toString();
    }
}
