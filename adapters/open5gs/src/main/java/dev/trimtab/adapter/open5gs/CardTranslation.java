package dev.trimtab.adapter.open5gs;

import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.EntryTranslation;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.Wanted;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Makes the subscriber of one SIM card. A card that has lost its service for a time keeps its document, and is suspended there.
 *
 * @param services those of the device that has the card
 */
record CardTranslation(List<Service> services) implements EntryTranslation {
    static final String STATUS = "trimtab-sim-cards:status";
    static final String KEYS = "trimtab-sim-cards:keys";
    static final String MSISDN = "trimtab-sim-cards:msisdn";
    static final String DEFAULT_AMF = "8000";

    /** With more slices, or more sessions in one, a network function that reads the document aborts. */
    private static final int SLICES_MAX = 8;

    private static final int SESSIONS_MAX = 4;

    /** SEQ 1 with IND 0: the lowest number that a new card accepts. Source: 3GPP TS 33.102, C.3.2. */
    private static final long FIRST_SQN = 0x20;

    static String status(ConfigNode card) {
        return card.optionalText(STATUS).orElse("active");
    }

    static boolean isActive(ConfigNode card) {
        boolean isEnabled = card.isOn("enable");
        return status(card).equals("active") && isEnabled;
    }

    @Override
    public void translate(ConfigNode card, Wanted wanted) throws UntranslatableException {
        if (!card.has("imsi") && !isActive(card) && !status(card).equals("in-stock")) {
            card.notSent("This SIM card has no IMSI, so its status bars no subscriber. Check the card's name.");
        } else if (Set.of("in-stock", "retired").contains(status(card))) {
            card.notNeeded("The SIM card is in stock or retired.");
        } else if (services.isEmpty()) {
            card.notNeeded("No device in a group of a slice has this SIM card.");
        } else if (!card.container(KEYS).has("k")) {
            card.notSent(
                    "Open5GS needs the keys of a SIM card. If its database has them, an import takes them from there.");
        } else {
            for (URI database :
                    services.stream().map(Service::database).distinct().toList()) {
                add(card, database, wanted);
            }
        }
    }

    private void add(ConfigNode card, URI database, Wanted wanted) throws UntranslatableException {
        List<Service> all = services.stream()
                .filter(service -> service.database().equals(database))
                .toList();
        List<Service> enabled = all.stream().filter(Service::isEnabled).toList();
        List<Session> sessions = (enabled.isEmpty() ? all : enabled)
                .stream().map(Service::session).distinct().toList();
        Optional<String> problem = problem(sessions);
        if (problem.isPresent()) {
            wanted.refuse(
                    database,
                    new UntranslatableException(card.path(), "the groups of its device give it " + problem.get()));
            return;
        }
        if (sessions.size() > 1) {
            markAmbiguous(card, sessions, all.stream().anyMatch(Service::is4g));
        }
        ConfigNode keys = card.container(KEYS);
        long firstSqn = keys.optionalText("first-sqn")
                .filter(text -> !text.equals(Secrets.MASK))
                .map(text -> Long.parseLong(text, 16))
                .orElse(FIRST_SQN);
        var secrets = new Secrets(
                hex(keys, "k", ""),
                hex(keys, "opc", ""),
                hex(keys, "op", ""),
                card.optionalText(MSISDN).orElse(""),
                firstSqn);
        Subscriber subscriber = Subscriber.of(
                secrets,
                hex(keys, "amf", DEFAULT_AMF),
                !isActive(card) || enabled.isEmpty(),
                sessions,
                total(card, all),
                List.of());
        wanted.add(new WantedObject(
                Subscriber.key(database, card.text("imsi")), database, card.path(), subscriber.body()));
    }

    /** A group that is switched off counts too, so that the other sessions keep their limit. */
    private static Limit total(ConfigNode card, List<Service> all) {
        Limit total = Limit.highest(all.stream().map(Service::total));
        if (all.stream()
                .map(Service::total)
                .anyMatch(own -> !own.choose(total, own).equals(own))) {
            card.differs(
                    "imsi", "the highest total rate", "The groups of its device differ in open5gs/subscriber-mbr.");
        }
        return total;
    }

    private static String hex(ConfigNode keys, String leaf, String otherwise) {
        return keys.optionalText(leaf).orElse(otherwise).toLowerCase(Locale.ROOT);
    }

    /** What keeps one document from having these sessions. */
    static Optional<String> problem(List<Session> sessions) {
        Map<Integer, Set<String>> slices = new HashMap<>();
        for (Session session : sessions) {
            Set<String> networks = slices.computeIfAbsent(session.slice(), _ -> new HashSet<>());
            if (!networks.add(session.dnn().toLowerCase(Locale.ROOT))) {
                return Optional.of("the DNN " + session.dnn() + " twice in one slice");
            }
            if (networks.size() > SESSIONS_MAX || slices.size() > SLICES_MAX) {
                return Optional.of(
                        "more than %d slices, or more than %d DNNs in one".formatted(SLICES_MAX, SESSIONS_MAX));
            }
        }
        return Optional.empty();
    }

    /** The HSS reads only the first slice. The PCF takes the first session whose name is a prefix of the DNN. */
    private static void markAmbiguous(ConfigNode card, List<Session> sessions, boolean is4g) {
        for (Session one : sessions) {
            for (Session other : sessions) {
                if (one.slice() != other.slice() && is4g) {
                    card.differs(
                            "imsi",
                            "the first slice of its document",
                            "In 4G, Open5GS serves only one slice of a subscriber.");
                } else if (one.slice() == other.slice()
                        && other.dnn().startsWith(one.dnn())
                        && !quality(one).equals(quality(other))) {
                    card.differs(
                            "imsi",
                            "possibly the QoS of the shorter DNN",
                            "Open5GS can mix up two DNNs of a slice if one begins with the other.");
                }
            }
        }
    }

    private static List<Object> quality(Session session) {
        return List.of(session.qci(), session.arp(), session.rate());
    }
}
