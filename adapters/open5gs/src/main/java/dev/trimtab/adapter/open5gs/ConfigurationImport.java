package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Adds the subscribers of databases to a copy of a configuration, each at the site that its IMSI fits. Used once. */
final class ConfigurationImport {
    private static final int LISTED_MAX = 1000;

    private final ObjectNode configuration;
    private final List<WantedObject> configured;
    private final Predicate<URI> isShared;
    private final Map<URI, List<SiteImport>> sites = new LinkedHashMap<>();

    /** The documents that can be read, and why the others cannot. */
    private final Map<ObjectKey, Subscriber> documents = new HashMap<>();

    private final Map<ObjectKey, String> unreadable = new HashMap<>();

    /** For every document, what it has that the model does not describe. */
    private final Map<ObjectKey, List<String>> undescribed = new LinkedHashMap<>();

    /** Equal options of many subscribers are in memory once. */
    private final Map<SessionOptions, SessionOptions> options = new HashMap<>();

    private final List<Violation> leftOut = new ArrayList<>();

    /** How many subscribers each sentence is about. */
    private final Map<String, Integer> counts = new TreeMap<>();

    private final Map<String, String> examples = new HashMap<>();

    /** A document that the model cannot describe, so that writing the import back would change it. */
    static final class MisfitException extends Exception {
        private static final long serialVersionUID = 1;

        MisfitException(String reason) {
            super(reason, null, false, false);
        }
    }

    /** @param isShared whether another target uses a database too */
    ConfigurationImport(ObjectNode present, Predicate<URI> isShared) throws BackendRefusedException {
        this.isShared = isShared;
        configuration = present.deepCopy();
        configured = Open5gsTranslation.subscribers(present);
    }

    private void readSites() {
        ConfigNode root = ConfigNode.root(configuration.deepCopy());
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

    List<URI> databases() {
        return ConfigNode.root(configuration).entries(Core.SITES, "site-id").stream()
                .flatMap(site -> Core.find(site).stream())
                .flatMap(core -> core.addresses().stream())
                .distinct()
                .toList();
    }

    void add(URI database, SubscriberDocument found) {
        ObjectKey key = Subscriber.key(database, found.imsi());
        undescribed.put(key, Undescribed.of(found.document()));
        try {
            documents.put(key, found.read().mapOptions(own -> options.computeIfAbsent(own, _ -> own)));
        } catch (SubscriberDocument.UnreadableException e) {
            unreadable.put(key, String.valueOf(e.getMessage()));
        }
    }

    /** Whether the configuration has all that is a card's or a device's own, and its groups fit. */
    private static boolean describes(Subscriber wanted, Subscriber held) {
        return wanted.isHeldBy(held)
                && wanted.msisdn().equals(held.msisdn())
                && wanted.addresses().equals(held.addresses());
    }

    private void take(ObjectKey key, List<String> rest) throws BackendRefusedException {
        String imsi = key.name();
        List<SiteImport> candidates = sites.getOrDefault(key.endpoint(), List.of());
        Optional<SiteImport> site = candidates.stream()
                .filter(one -> one.has(imsi))
                .findFirst()
                .or(() -> candidates.stream().filter(one -> one.fits(imsi)).findFirst());
        if (site.isEmpty()) {
            site = candidates.stream().filter(SiteImport::takesAny).findFirst();
            if (site.isPresent() && isShared.test(key.endpoint())) {
                throw new BackendRefusedException("another target uses " + key.endpoint() + " too, and the site "
                        + site.get().id() + " does not say which subscribers are its own. Set its imsi-definition,"
                        + " with a format that has fixed digits, such as CCCNNEEESSSSSSS");
            }
        }
        Subscriber held = documents.get(key);
        try {
            if (held == null) {
                leaveOut("subscriber " + imsi, unreadable.getOrDefault(key, ""));
            } else if (site.isEmpty()) {
                count("subscribers whose IMSI fits the imsi-definition of no site");
            } else {
                site.get().add(key.endpoint(), imsi, held, Objects.requireNonNull(held.secrets()));
                rest.forEach(
                        text -> count(text + "; subscribers such as " + examples.computeIfAbsent(text, _ -> imsi)));
            }
        } catch (MisfitException e) {
            leaveOut("subscriber " + imsi, String.valueOf(e.getMessage()));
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

    /** @param wasDelivered tells a document that somebody has deleted from one that is still to be written */
    Inspector.Discovery discovery(Predicate<ObjectKey> wasDelivered) throws BackendRefusedException {
        List<String> incomplete =
                new GroupCompletion(configuration, configured, documents, unreadable.keySet()).complete();
        readSites();
        for (WantedObject object : Open5gsTranslation.subscribers(configuration)) {
            ObjectKey key = object.key();
            Subscriber held = documents.get(key);
            if (held != null && describes(Subscriber.of(object.body()), held)) {
                undescribed.remove(key);
            } else if (!undescribed.containsKey(key) && wasDelivered.test(key)) {
                sites.getOrDefault(key.endpoint(), List.of()).forEach(site -> site.remove(key.endpoint(), key.name()));
                leaveOut(
                        "subscriber " + key.name(),
                        "the database no longer has it, or has it for another target, so its device leaves its groups; the card stays");
            }
        }
        for (Map.Entry<ObjectKey, List<String>> document : undescribed.entrySet()) {
            take(document.getKey(), document.getValue());
        }
        incomplete.forEach(text -> leftOut.add(note(text)));
        List<Violation> all = new ArrayList<>(leftOut);
        counts.forEach((sentence, count) -> all.add(note(sentence + ": " + count)));
        return new Inspector.Discovery(configuration, all, Set.of());
    }
}
