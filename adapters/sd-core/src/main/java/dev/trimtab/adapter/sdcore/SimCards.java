package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.Wanted;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Says which cards have service, and which cores are to have their keys. */
final class SimCards {

    static final String STATUS = "trimtab-sim-cards:status";
    static final String KEYS = "trimtab-sim-cards:keys";
    static final String MSISDN = "trimtab-sim-cards:msisdn";

    /** SEQ 1 with IND 0: the lowest number that a new card accepts. Source: 3GPP TS 33.102, C.3.2. */
    private static final String FIRST_SQN = "000000000020";

    private static final String MASK = "(secret)";

    private SimCards() {}

    static String status(ConfigNode card) {
        return card.optionalText(STATUS).orElse("active");
    }

    /** Why a card gets no service; empty if it does. */
    static Optional<String> noService(ConfigNode card) {
        boolean isEnabled = card.isOn("enable");
        return switch (status(card)) {
            case "active" -> isEnabled ? Optional.empty() : Optional.of("The SIM card is disabled.");
            case "in-stock" -> Optional.of("The SIM card is in stock.");
            default -> Optional.of("The SIM card is " + status(card) + ".");
        };
    }

    /** Whether a card is suspended, retired or disabled, and so may have had a session. */
    static boolean isWithdrawn(ConfigNode card) {
        return noService(card).isPresent() && !status(card).equals("in-stock");
    }

    /** The IMSIs of a site's {@linkplain #isWithdrawn withdrawn} cards. */
    static Set<String> withdrawn(ConfigNode site) {
        return site.list("sim-card", "sim-id").stream()
                .filter(SimCards::isWithdrawn)
                .flatMap(card -> card.optionalText("imsi").stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static boolean hasKeys(ConfigNode card) {
        return card.container(KEYS).has("k");
    }

    static boolean hasKeysAtCore(ConfigNode card) {
        return hasKeys(card) && Set.of("active", "suspended").contains(status(card));
    }

    /** Whether any card of a configuration has a secret leaf. */
    static boolean hasSecrets(JsonNode configuration) {
        return configuration
                .path("onf-site:site")
                .valueStream()
                .flatMap(site -> site.path("sim-card").valueStream())
                .anyMatch(card -> card.has(MSISDN)
                        || card.path(KEYS).has("k")
                        || card.path(KEYS).has("first-sqn"));
    }

    /** Says what SD-Core does not take of a card that it gets. */
    static void tellNotSent(ConfigNode card) {
        card.notNeeded(MSISDN, "The phone number reaches no core: SD-Core takes none with a subscriber.");
        ConfigNode keys = card.container(KEYS);
        if (keys.has("amf") && !keys.optionalText("amf").orElseThrow().equals("8000")) {
            keys.differs("amf", "8000", "SD-Core has one authentication management field for all cards.");
        }
    }

    /** Keys go to the cores of the slices that the card's device is in, enabled or not. Without any, they go to the site's core. */
    static void addKeys(ConfigNode site, Wanted wanted) {
        ConfigNode quiet = site.unaccounted();
        if (quiet.list("sim-card", "sim-id").stream().noneMatch(SimCards::hasKeys)) {
            return;
        }
        List<ConfigNode> cards = site.list("sim-card", "sim-id").stream()
                .filter(SimCards::hasKeys)
                .toList();
        try {
            Set<URI> ofSite = coreOfSite(site);
            Map<String, Set<URI>> ofSlices = coresOfCards(quiet);
            for (ConfigNode card : cards) {
                add(card, ofSlices.getOrDefault(card.unaccounted().key("sim-id"), ofSite), wanted);
            }
        } catch (UntranslatableException e) {
            wanted.refuse(cards.stream().map(ConfigNode::path).toList(), e);
        }
    }

    private static void add(ConfigNode card, Set<URI> cores, Wanted wanted) throws UntranslatableException {
        if (cores.isEmpty() || !hasKeysAtCore(card.unaccounted())) {
            return;
        }
        if (noService(card).isEmpty()) {
            tellNotSent(card);
        }
        String imsi = card.text("imsi");
        ConfigNode keys = card.container(KEYS);
        String k = digits(keys, "k");
        String opc = keys.has("op") ? SimKeys.opc(k, digits(keys, "op")) : digits(keys, "opc");
        long first = Long.parseLong(keys.has("first-sqn") ? digits(keys, "first-sqn") : FIRST_SQN, 16);
        ObjectNode body = JsonNodeFactory.instance.objectNode().set(SimKeys.MEMBER, new SimKeys(imsi, k, opc, first));
        cores.forEach(core ->
                wanted.add(new WantedObject(new ObjectKey(Kinds.SIM_KEYS, core, imsi), core, card.path(), body)));
    }

    /** Only a preview has the mask, and it shows no value. */
    private static String digits(ConfigNode keys, String leaf) throws UntranslatableException {
        String text = keys.text(leaf);
        return text.equals(MASK) ? "0".repeat(32) : text;
    }

    private static Set<URI> coreOfSite(ConfigNode site) throws UntranslatableException {
        ConfigNode services = site.container("connectivity-service");
        ConfigNode core = services.container(services.container("core-5g").has("endpoint") ? "core-5g" : "core-4g");
        return SdCoreTranslation.endpoint(site, core, "endpoint").map(Set::of).orElse(Set.of());
    }

    /** Maps the {@code sim-id} of each card to its cores. */
    private static Map<String, Set<URI>> coresOfCards(ConfigNode site) throws UntranslatableException {
        Map<String, Set<URI>> cores = new HashMap<>();
        for (ConfigNode slice : site.list("slice", "slice-id")) {
            URI core = SdCoreTranslation.coreOf(site, slice).orElse(null);
            if (core == null) {
                continue;
            }
            for (ConfigNode use : slice.list("device-group", "device-group")) {
                ConfigNode group = site.entry("device-group", "device-group-id", use, "device-group");
                for (ConfigNode member : group.list("device", "device-id")) {
                    site.entry("device", "device-id", member, "device-id")
                            .optionalText("sim-card")
                            .ifPresent(card -> cores.computeIfAbsent(card, _ -> new HashSet<>())
                                    .add(core));
                }
            }
        }
        return cores;
    }

    /** The IMSIs of all cards, with or without service. */
    static Set<String> imsis(ConfigNode configuration) {
        return configuration.entries("onf-site:site", "site-id").stream()
                .flatMap(site -> site.entries("sim-card", "sim-id").stream())
                .flatMap(card -> card.optionalText("imsi").stream())
                .collect(Collectors.toSet());
    }

    /** The IMSIs that only cards without service have. */
    static Set<String> barred(ConfigNode configuration) {
        Set<String> barred = new HashSet<>();
        Set<String> served = new HashSet<>();
        for (ConfigNode site : configuration.entries("onf-site:site", "site-id")) {
            for (ConfigNode card : site.entries("sim-card", "sim-id")) {
                card.optionalText("imsi").ifPresent((noService(card).isPresent() ? barred : served)::add);
            }
        }
        barred.removeAll(served);
        return barred;
    }

    /** The paths of some cards that have no service, by their IMSIs. */
    static Map<String, Path> barredAmong(Set<Path> cards, ConfigNode configuration) {
        Set<String> barred = barred(configuration);
        Map<String, Path> found = new HashMap<>();
        configuration.entries("onf-site:site", "site-id").stream()
                .flatMap(site -> site.entries("sim-card", "sim-id").stream())
                .filter(card -> cards.contains(card.path()))
                .forEach(card -> card.optionalText("imsi")
                        .filter(barred::contains)
                        .ifPresent(imsi -> found.put(imsi, card.path())));
        return found;
    }

    /** The values that would suspend the served cards with these IMSIs. */
    static List<Inspector.Difference> suspending(Set<String> imsis, ConfigNode configuration) {
        return configuration.entries("onf-site:site", "site-id").stream()
                .flatMap(site -> site.entries("sim-card", "sim-id").stream())
                .filter(card -> imsis.contains(card.optionalText("imsi").orElse(""))
                        && noService(card).isEmpty())
                .map(card -> new Inspector.Difference(card.path().child("status"), new TextNode("suspended"), null))
                .toList();
    }
}
