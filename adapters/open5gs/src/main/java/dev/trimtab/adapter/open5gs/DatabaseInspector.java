package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.SystemAlarm;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.bson.BsonDocument;

/** Reads the databases of a target for {@code trimtab drift} and {@code trimtab import}. */
final class DatabaseInspector implements Inspector {
    static final int DOCUMENTS_MAX = 200_000;

    private static final SystemAlarm UNREADABLE = new SystemAlarm(
            "unreadable-documents",
            SystemAlarm.Severity.MINOR,
            "the documents of some subscribers cannot be understood; 'trimtab drift' names them");
    private static final SystemAlarm CAN_ATTACH = new SystemAlarm(
            "barred-card-can-attach",
            SystemAlarm.Severity.MAJOR,
            "a suspended or retired card can attach, because the database has an active document for it; 'trimtab drift' names it");

    private final Function<TargetId, TargetClient> clients;

    /** The faults that the last drift check found, which no correction repairs. */
    private final Map<TargetId, Map<URI, Set<SystemAlarm>>> faults = new ConcurrentHashMap<>();

    DatabaseInspector(Function<TargetId, TargetClient> clients) {
        this.clients = clients;
    }

    /** A difference is a text at its card. No leaf could take it, since a subscriber has its settings from groups. */
    @Override
    public List<Difference> drift(TargetId target, Configuration accepted) throws BackendException {
        TargetClient client = clients.apply(target);
        Map<URI, Map<String, WantedObject>> subscribers = subscribers(accepted.json());
        Map<URI, List<ConfigNode>> sites = new TreeMap<>();
        subscribers.keySet().forEach(address -> sites.put(address, new ArrayList<>()));
        for (ConfigNode site : ConfigNode.root(accepted.json()).entries(Core.SITES, "site-id")) {
            for (URI address : Core.find(site).map(Core::addresses).orElse(List.of())) {
                sites.computeIfAbsent(address, _ -> new ArrayList<>()).add(site);
            }
        }
        Map<URI, Set<SystemAlarm>> known = faults.computeIfAbsent(target, _ -> new ConcurrentHashMap<>());
        known.keySet().retainAll(sites.keySet());
        return Inspector.compareEach(sites.entrySet(), at -> {
            URI address = at.getKey();
            Set<SystemAlarm> problems = new HashSet<>();
            List<Difference> differences =
                    drift(client, address, subscribers.getOrDefault(address, Map.of()), problems);
            for (ConfigNode site : at.getValue()) {
                for (ConfigNode card : retiredWithService(client, address, site)) {
                    differences.add(new Difference(
                            card.path().child("imsi"),
                            new TextNode("it can attach; delete its document in " + address),
                            new TextNode("retired")));
                    problems.add(CAN_ATTACH);
                }
            }
            known.put(address, problems);
            return differences;
        });
    }

    private static List<Difference> drift(
            TargetClient client, URI address, Map<String, WantedObject> wanted, Set<SystemAlarm> problems)
            throws BackendException {
        List<Difference> differences = new ArrayList<>();
        if (wanted.isEmpty()) {
            return differences;
        }
        Database database = client.connect(address);
        for (List<String> imsis : Database.portions(List.copyOf(wanted.keySet()))) {
            for (SubscriberDocument found : client.documents(database, imsis).values()) {
                WantedObject object = Objects.requireNonNull(wanted.get(found.imsi()));
                try {
                    compare(object, found).ifPresent(differences::add);
                } catch (SubscriberDocument.UnreadableException e) {
                    boolean evades = Subscriber.of(object.body()).isSuspended() && found.isActive();
                    differences.add(difference(
                            object,
                            (evades ? "it can attach: " : "") + found.describe(e),
                            evades ? "suspended" : "a subscriber"));
                    problems.add(evades ? CAN_ATTACH : UNREADABLE);
                }
            }
        }
        return differences;
    }

    /** The ledger has forgotten a retired card. Its document comes back with an older copy of the database. */
    private static List<ConfigNode> retiredWithService(TargetClient client, URI address, ConfigNode site)
            throws BackendException {
        Map<String, ConfigNode> retired = new TreeMap<>();
        for (ConfigNode card : site.entries("sim-card", "sim-id")) {
            if (CardTranslation.status(card).equals("retired")
                    && card.container(CardTranslation.KEYS).has("k")) {
                retired.put(card.key("imsi"), card);
            }
        }
        List<ConfigNode> cards = new ArrayList<>();
        for (List<String> imsis : Database.portions(List.copyOf(retired.keySet()))) {
            for (SubscriberDocument found :
                    client.connections().database(address).read(imsis).values()) {
                ConfigNode card = Objects.requireNonNull(retired.get(found.imsi()));
                if (found.isActive()
                        && found.secrets()
                                .k()
                                .equalsIgnoreCase(
                                        card.container(CardTranslation.KEYS).key("k"))
                        && !client.isClaimed(address, found.imsi())) {
                    cards.add(card);
                }
            }
        }
        return cards;
    }

    private static Optional<Difference> compare(WantedObject object, SubscriberDocument found)
            throws SubscriberDocument.UnreadableException {
        if (!found.exists()) {
            return Optional.of(difference(object, "no document", "a subscriber"));
        }
        Subscriber held = found.read();
        Subscriber wanted = Subscriber.of(object.body());
        if (held.isSuspended() != wanted.isSuspended()) {
            return Optional.of(difference(
                    object,
                    held.isSuspended() ? "suspended" : "active",
                    wanted.isSuspended() ? "suspended" : "active"));
        }
        if (!wanted.isServedBy(held)) {
            return Optional.of(difference(object, held.seenAs(wanted).service(), wanted.service()));
        }
        return wanted.isHeldBy(held)
                ? Optional.empty()
                : Optional.of(difference(object, "other keys, or another phone number", "those of the card"));
    }

    private static Difference difference(WantedObject object, String found, String intended) {
        return new Difference(object.origin().child("imsi"), new TextNode(found), new TextNode(intended));
    }

    Set<SystemAlarm> alarms(TargetId target, URI database) {
        return faults.getOrDefault(target, Map.of()).getOrDefault(database, Set.of());
    }

    /** The subscribers of a configuration, by database and IMSI. */
    private static Map<URI, Map<String, WantedObject>> subscribers(JsonNode configuration)
            throws BackendRefusedException {
        Map<URI, Map<String, WantedObject>> all = new TreeMap<>();
        Open5gsTranslation.subscribers(configuration)
                .forEach(object -> all.computeIfAbsent(object.system(), _ -> new LinkedHashMap<>())
                        .put(object.key().name(), object));
        return all;
    }

    @Override
    public Discovery discover(TargetId target, JsonNode present) throws BackendException {
        TargetClient client = clients.apply(target);
        client.configure(ConfigNode.root(present));
        var result = new ConfigurationImport((ObjectNode) present, client::isUsedByOthers);
        if (result.databases().isEmpty()) {
            throw new BackendRefusedException(
                    "no site has a database; set connectivity-service/core-5g/endpoint to mongodb://HOST:PORT/open5gs");
        }
        for (URI address : result.databases()) {
            Database database = connectOnce(client, address);
            for (List<String> imsis : Database.portions(imsis(client, database, result))) {
                for (SubscriberDocument found : database.read(imsis).values()) {
                    if (found.exists()) {
                        result.add(address, found);
                    }
                }
            }
        }
        return result.discovery(client::wasDelivered);
    }

    /** Somebody waits for the import, so a database that is down is a refusal and not retried. */
    private static Database connectOnce(TargetClient client, URI address) throws BackendException {
        try {
            return client.connect(address);
        } catch (BackendUnavailableException e) {
            throw new BackendRefusedException(e.reason());
        }
    }

    /** Returns the IMSIs that are valid and belong to no other target. */
    private static List<String> imsis(TargetClient client, Database database, ConfigurationImport result)
            throws BackendException {
        List<BsonDocument> documents = database.list(DOCUMENTS_MAX + 1);
        if (documents.size() > DOCUMENTS_MAX) {
            throw new BackendRefusedException("an import takes at most " + DOCUMENTS_MAX + " subscribers, and "
                    + database.address() + " has more");
        }
        Set<String> imsis = new TreeSet<>();
        for (BsonDocument document : documents) {
            String imsi = SubscriberDocument.imsiOf(document);
            if (!imsi.matches("[0-9]{14,15}")) {
                result.leaveOut(
                        "the document " + document.toJson().replaceFirst("(?s)(.{200}).+", "$1..."),
                        "its imsi is no string of 14 or 15 digits");
            } else if (client.isOfOthers(database.address(), imsi)) {
                result.count("subscribers of other targets");
            } else {
                imsis.add(imsi);
            }
        }
        return List.copyOf(imsis);
    }

    /** An import needs no mark: it brings the key of each card, and that lets the adapter adopt the document. */
    @Override
    public void prepareImport(TargetId target, Configuration imported) throws BackendException {
        clients.apply(target).noteImport(Open5gsTranslation.subscribers(imported.json()));
    }
}
