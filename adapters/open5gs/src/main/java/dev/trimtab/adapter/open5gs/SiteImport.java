package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import dev.trimtab.adapter.open5gs.ConfigurationImport.MisfitException;
import dev.trimtab.engine.tree.RandomNames;
import dev.trimtab.plugin.aether.v2_1.ImsiFormat;
import dev.trimtab.plugin.aether.v2_1.Ipv4Range;
import java.net.URI;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Adds subscribers to one site, each as a SIM card in a device. It checks the model's rules first: the server would drop only the entry that
 * breaks one, such as a fixed address, and the rest would then overwrite the document.
 */
final class SiteImport {
    /** Its key lasts as long as the process, so an import has the names of its preview. */
    private static final HashFunction NAMES = Hashing.hmacSha256(new SecureRandom().generateSeed(32));

    private static final Pattern KEY = Pattern.compile("[0-9a-f]{32}");
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern ADDRESS = Pattern.compile("(" + OCTET + "\\.){3}" + OCTET);
    private static final Pattern PREFIX = Pattern.compile(ADDRESS + "/(3[0-2]|[12]?\\d)");
    private static final int NETWORKS_MAX = 8;

    private final ObjectNode site;
    private final GroupImport groups;
    private final Optional<ImsiFormat> format;
    private final EntryList cards;
    private final EntryList devices;
    private final Map<String, ObjectNode> cardsByImsi = new HashMap<>();
    private final Map<String, ObjectNode> devicesByCard = new HashMap<>();

    /** The device that has each fixed address, and each network. */
    private final Map<String, String> addresses = new HashMap<>();

    private final Map<Ipv4Range, String> networks = new HashMap<>();

    SiteImport(ObjectNode site, GroupImport groups) {
        this.site = site;
        this.groups = groups;
        this.format = ImsiFormat.of(
                        leaf -> Optional.ofNullable(site.path("imsi-definition").get(leaf))
                                .map(JsonNode::asText))
                .filter(one -> !one.pattern().matches("S+"));
        this.cards = new EntryList(site, "sim-card", "sim-id");
        this.devices = new EntryList(site, "device", "device-id");
        cards.all().forEach(card -> cardsByImsi.put(card.path("imsi").asText(), card));
        for (ObjectNode device : devices.all()) {
            devicesByCard.put(device.path("sim-card").asText(), device);
            noteAddresses(device);
        }
    }

    boolean has(String imsi) {
        return cardsByImsi.containsKey(imsi);
    }

    /** Whether the site's {@code imsi-definition} claims an IMSI. */
    boolean fits(String imsi) {
        return format.filter(one -> one.fits(imsi)).isPresent();
    }

    /** Whether the site says nothing of its IMSIs. */
    boolean takesAny() {
        return format.isEmpty();
    }

    String id() {
        return site.path("site-id").asText();
    }

    /** A card that the site has already gets the keys and groups that the database has. */
    void add(URI database, String imsi, Subscriber held, Secrets secrets) throws MisfitException {
        ObjectNode card = cardsByImsi.get(imsi);
        ObjectNode device =
                card == null ? null : devicesByCard.get(card.path("sim-id").asText());
        String status =
                card == null ? "active" : card.path(CardTranslation.STATUS).asText("active");
        boolean isEnabled = card == null || card.path("enable").asBoolean(true);
        require(
                held.isSuspended()
                        || (status.equals("active")
                                && isEnabled
                                && (device == null
                                        || !groups.disables(
                                                device.path("device-id").asText()))),
                "it has service in the database, but not in the configuration; an import switches no card on. To take it over, make the card active first");
        checkKeys(secrets, held.amf());
        require(
                held.total().isComplete() && held.total().isExact(),
                "a bit rate of its total ambr is missing, no int32, or no whole kbit/s");
        checkSessions(
                held.sessions(), device == null ? "" : device.path("device-id").asText());

        String name = RandomNames.of("sim", NAMES, List.of(database.toString(), imsi));
        card = card == null ? cards.add(name).put("imsi", imsi) : card;
        setKeys(card, secrets, held.amf());
        device = device == null
                ? devices.add(name).put("sim-card", card.path("sim-id").asText())
                : device;
        setGroups(database, device, held);
        if (held.isSuspended()
                && !(status.equals("active")
                        && (!isEnabled
                                || groups.disables(device.path("device-id").asText())))) {
            card.put(CardTranslation.STATUS, "suspended");
        }
        if (!site.has("imsi-definition")) {
            site.putObject("imsi-definition")
                    .put("mcc", imsi.substring(0, 3))
                    .put("mnc", imsi.substring(3, 5))
                    .put("enterprise", 0)
                    .put("format", "S".repeat(15));
        }
    }

    private static void checkKeys(Secrets secrets, String amf) throws MisfitException {
        require(
                KEY.matcher(secrets.k()).matches()
                        && KEY.matcher(secrets.opc() + secrets.op()).matches(),
                "k, and opc or op, need 32 hexadecimal digits each");
        require(amf.matches("[0-9a-f]{4}"), "amf needs 4 hexadecimal digits");
        require(secrets.msisdn().matches("(\\d{1,15})?"), "an MSISDN needs 1 to 15 digits");
    }

    private void checkSessions(List<Session> sessions, String device) throws MisfitException {
        require(!sessions.isEmpty(), "it has no slice");
        Optional<String> problem = CardTranslation.problem(sessions);
        require(problem.isEmpty(), "it has " + problem.orElse(""));
        Set<String> ownAddresses = new HashSet<>();
        List<Ipv4Range> ownNetworks = new ArrayList<>();
        for (Session session : sessions) {
            String of = " of " + session.dnn();
            require(session.dnn().matches("\\p{Print}{1,32}"), "a DNN needs 1 to 32 printable ASCII characters");
            require(
                    session.qci() >= 1 && session.qci() <= Session.QCI_MAX,
                    "the 5QI" + of + " is no int32 from 1 to 255");
            require(
                    session.arp() >= 1 && session.arp() <= Session.ARP_MAX,
                    "the ARP" + of + " is no int32 from 1 to 15");
            require(session.rate().isExact(), "a bit rate" + of + " is no whole kbit/s");
            if (!session.address().isEmpty()) {
                require(ADDRESS.matcher(session.address()).matches(), "the fixed address" + of + " is no IPv4 address");
                require(
                        ownAddresses.add(session.address()),
                        "it has the fixed address " + session.address()
                                + " in several sessions; keep it in only one of them");
                require(
                        addresses.getOrDefault(session.address(), device).equals(device),
                        "another subscriber has the fixed address " + session.address() + " too");
                require(
                        !groups.isInPool(session.address()),
                        "the fixed address " + session.address() + " is inside a pool-range");
            }
            require(
                    session.networks().size() <= NETWORKS_MAX,
                    "the session" + of + " has more than " + NETWORKS_MAX + " framed routes");
            for (String network : session.networks()) {
                ownNetworks.add(checkNetwork(network, device, ownNetworks));
            }
            boolean isFixed = !session.equals(session.withoutAddresses());
            require(
                    !isFixed
                            || sessions.stream()
                                            .filter(other -> other.dnn().equals(session.dnn()))
                                            .count()
                                    == 1,
                    "it has a fixed address for the DNN " + session.dnn() + ", and that DNN in two slices");
        }
    }

    private Ipv4Range checkNetwork(String network, String device, List<Ipv4Range> own) throws MisfitException {
        require(
                PREFIX.matcher(network).matches()
                        && Ipv4Range.of(network).first()
                                == Ipv4Range.of(network.replaceFirst("/.*", "")).first(),
                "a framed route is no IPv4 prefix such as 192.168.7.0/24");
        Ipv4Range range = Ipv4Range.of(network);
        require(
                own.stream().noneMatch(range::overlaps)
                        && networks.entrySet().stream()
                                .noneMatch(other -> range.overlaps(other.getKey())
                                        && !other.getValue().equals(device)),
                "the framed route " + network + " overlaps another");
        return range;
    }

    private static void require(boolean holds, String reason) throws MisfitException {
        if (!holds) {
            throw new MisfitException(reason);
        }
    }

    private static void setKeys(ObjectNode card, Secrets secrets, String amf) {
        ObjectNode keys = card.withObjectProperty(CardTranslation.KEYS).remove(List.of("op", "opc", "amf"));
        keys.put("k", secrets.k()).put(secrets.op().isEmpty() ? "opc" : "op", secrets.opc() + secrets.op());
        if (!amf.equals(CardTranslation.DEFAULT_AMF)) {
            keys.put("amf", amf);
        }
        card.remove(CardTranslation.MSISDN);
        if (!secrets.msisdn().isEmpty()) {
            card.put(CardTranslation.MSISDN, secrets.msisdn());
        }
    }

    /** Takes the device of a card out of its groups at a database, and frees its fixed addresses there. */
    void remove(URI database, String imsi) {
        ObjectNode card = cardsByImsi.get(imsi);
        ObjectNode device =
                card == null ? null : devicesByCard.get(card.path("sim-id").asText());
        if (device != null) {
            forgetAddresses(device);
            groups.leave(database, device.path("device-id").asText())
                    .forEach(new EntryList(device, DeviceAccounting.FIXED, "ip-domain")::remove);
            noteAddresses(device);
        }
    }

    private void forgetAddresses(ObjectNode device) {
        JsonNode fixed = device.path(DeviceAccounting.FIXED);
        fixed.findValuesAsText("address").forEach(addresses::remove);
        fixed.findValuesAsText("prefix").forEach(prefix -> networks.remove(Ipv4Range.of(prefix)));
    }

    private void setGroups(URI database, ObjectNode device, Subscriber held) {
        forgetAddresses(device);
        GroupImport.Domains domains =
                groups.join(database, device.path("device-id").asText(), held);
        var fixed = new EntryList(device, DeviceAccounting.FIXED, "ip-domain");
        domains.left().forEach(fixed::remove);
        for (Session session : held.sessions()) {
            String domain = Objects.requireNonNull(domains.bySession().get(session));
            fixed.remove(domain);
            if (!session.equals(session.withoutAddresses())) {
                ObjectNode entry = fixed.add(domain);
                if (!session.address().isEmpty()) {
                    entry.put("address", session.address());
                }
                session.networks()
                        .forEach(network ->
                                entry.withArrayProperty("network").addObject().put("prefix", network));
            }
        }
        noteAddresses(device);
    }

    private void noteAddresses(ObjectNode device) {
        String id = device.path("device-id").asText();
        for (JsonNode fixed : device.path(DeviceAccounting.FIXED)) {
            addresses.put(fixed.path("address").asText(), id);
            fixed.path("network")
                    .forEach(network ->
                            networks.put(Ipv4Range.of(network.path("prefix").asText()), id));
        }
    }
}
