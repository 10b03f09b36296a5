package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.jspecify.annotations.Nullable;

/** Adds the subscribers of databases to a copy of a configuration, each at the site that its IMSI fits. Used once. */
final class ConfigurationImport {
    private static final int LISTED_MAX = 1000;

    private final ObjectNode configuration;
    private final Map<URI, List<SiteImport>> sites = new LinkedHashMap<>();
    private final List<Violation> leftOut = new ArrayList<>();

    /** How many subscribers each sentence is about. */
    private final Map<String, Integer> counts = new TreeMap<>();

    /** A document that the model cannot describe, so that writing the import back would change it. */
    static final class MisfitException extends Exception {
        private static final long serialVersionUID = 1;

        MisfitException(String reason) {
            super(reason, null, false, false);
        }
    }

    ConfigurationImport(ObjectNode present) {
        configuration = present.deepCopy();
        ConfigNode root = ConfigNode.root(present);
        List<ConfigNode> entries = root.entries(Core.SITES, "site-id");
        for (int i = 0; i < entries.size(); i++) {
            Core core = Core.find(entries.get(i)).orElse(null);
            if (core != null) {
                var json = (ObjectNode) configuration.path(Core.SITES).get(i);
                var site = new SiteImport(
                        json,
                        new GroupImport(
                                configuration, json, core, Service.byGroup(root, entries.get(i), core, (_, _) -> {})));
                core.addresses()
                        .forEach(address -> sites.computeIfAbsent(address, _ -> new ArrayList<>())
                                .add(site));
            }
        }
    }

    Set<URI> databases() {
        return sites.keySet();
    }

    /** @param configured what the configuration says of this subscriber already; null for nothing */
    void add(URI database, SubscriberDocument found, @Nullable WantedObject configured) {
        try {
            Subscriber held = found.read();
            if (configured != null && Subscriber.of(configured.body()).isHeldBy(held)) {
                return;
            }
            List<SiteImport> candidates = sites.getOrDefault(database, List.of());
            Optional<SiteImport> site = candidates.stream()
                    .filter(one -> one.has(found.imsi()))
                    .findFirst()
                    .or(() -> candidates.stream()
                            .filter(one -> one.fits(found.imsi()))
                            .findFirst());
            if (site.isEmpty()) {
                count("subscribers whose IMSI fits the imsi-definition of no site");
                return;
            }
            if (Fields.number(found.document(), "subscriber_status") != 0) {
                throw new MisfitException(
                        "subscriber_status bars it in 4G only, which the model cannot say; set that to 0, import, and suspend the card");
            }
            site.get().add(database, found.imsi(), held, found.secrets());
            countUndescribed(found.document());
        } catch (SubscriberDocument.UnreadableException | MisfitException e) {
            leaveOut("subscriber " + found.imsi(), String.valueOf(e.getMessage()));
        }
    }

    private void countUndescribed(BsonDocument document) {
        List<BsonDocument> sessions = Fields.array(document, "slice").stream()
                .flatMap(slice -> Fields.array(slice.asDocument(), "session").stream())
                .map(BsonValue::asDocument)
                .toList();
        if (sessions.stream()
                .anyMatch(session -> !Fields.array(session, "pcc_rule").isEmpty())) {
            count("PCC rules, which stay in the database; subscribers that have some");
        }
        if (sessions.stream()
                .anyMatch(session ->
                        !Fields.text(Fields.document(session, "ue"), "ipv6").isEmpty())) {
            count("fixed IPv6 addresses, which stay in the database; subscribers that have one");
        }
    }

    void leaveOut(String subject, String reason) {
        if (leftOut.size() < LISTED_MAX) {
            leftOut.add(note(subject + ": " + reason));
        } else {
            count("further subscribers that do not fit");
        }
    }

    void count(String sentence) {
        counts.merge(sentence, 1, Integer::sum);
    }

    private static Violation note(String text) {
        return new Violation(Path.parse("/site/sim-card"), "open5gs", null, text, null);
    }

    Inspector.Discovery discovery() {
        List<Violation> all = new ArrayList<>(leftOut);
        counts.forEach((sentence, count) -> all.add(note(sentence + ": " + count)));
        return new Inspector.Discovery(configuration, all, Set.of());
    }
}
