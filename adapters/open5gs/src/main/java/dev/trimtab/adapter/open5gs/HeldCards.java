package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.Multimap;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reports the labels by which a site and its devices get their usage. They come from the ledger, so no user can write them. See ADR 166. */
final class HeldCards {
    private static final String HOLDERS = "holders";
    private static final String FORMER = "former";
    private static final String USAGE = "trimtab-usage:usage";

    private HeldCards() {}

    /** Without sessions nothing is counted, so other sites are spared the work. */
    static boolean isCounted(Core core) {
        return core.metrics().containsKey("smf");
    }

    /** Adds the target of each subscriber that a database has accepted, or has lost lately, to the database's report. */
    static void report(Open5gsClient.Shared shared, URI database, ObjectNode report) {
        ObjectNode holders = report.putObject(HOLDERS);
        ClientContext context = shared.context();
        Stream.concat(shared.owners().aliases(database), Stream.of(database))
                .forEach(address -> context.accepted(Subscriber.KIND, address)
                        .keySet()
                        .forEach(imsi -> context.owner(Subscriber.key(address, imsi))
                                .ifPresent(target -> holders.put(imsi, target.value()))));
        ObjectNode former = report.putObject(FORMER);
        Stream.concat(shared.owners().aliases(database), Stream.of(database))
                .forEach(address -> shared.formerCards().report(address, former));
        holders.fieldNames().forEachRemaining(former::remove);
    }

    /** Whether a database's report says that another target holds a card. */
    static boolean isOfOthers(JsonNode report, TargetId target, String imsi) {
        return !report.path(HOLDERS).path(imsi).asText(target.value()).equals(target.value());
    }

    /** Adds the labels to a target's state, which has an entry for each site with a core. */
    static ObjectNode addTo(ObjectNode state, TargetId target, ConfigNode configuration, Map<URI, JsonNode> reports) {
        Map<String, ObjectNode> sites = byKey(state.path(Core.SITES), "site-id");
        for (ConfigNode site : configuration.entries(Core.SITES, "site-id")) {
            Optional<Core> core = Core.find(site).filter(HeldCards::isCounted);
            ObjectNode siteState = sites.get(site.key("site-id"));
            if (core.isPresent() && siteState != null) {
                URI database = core.get().addresses().getFirst();
                siteState.putObject(USAGE).put("core", database.toString());
                JsonNode report = reports.getOrDefault(database, MissingNode.getInstance());
                addDevices(siteState, target, site, report);
            }
        }
        return state;
    }

    private static void addDevices(ObjectNode state, TargetId target, ConfigNode site, JsonNode report) {
        Map<String, String> cards = new TreeMap<>(); // by IMSI
        report.path(FORMER).forEachEntry((imsi, was) -> {
            if (was.path("target").asText().equals(target.value())
                    && was.path("site").asText().equals(site.key("site-id"))) {
                cards.put(imsi, was.path("card").asText());
            }
        });
        Map<String, String> imsis = new HashMap<>();
        for (ConfigNode card : site.entries("sim-card", "sim-id")) {
            card.optionalText("imsi")
                    .filter(imsi -> cards.containsKey(imsi)
                            || report.path(HOLDERS).path(imsi).asText().equals(target.value()))
                    .ifPresent(imsi -> {
                        imsis.put(card.key("sim-id"), imsi);
                        cards.put(imsi, card.key("sim-id"));
                    });
        }
        Map<String, ObjectNode> devices = byKey(state.path("device"), "device-id");
        for (ConfigNode device : site.entries("device", "device-id")) {
            device.optionalText("sim-card")
                    .map(imsis::get)
                    .ifPresent(imsi -> devices.computeIfAbsent(
                                    device.key("device-id"),
                                    id -> state.withArrayProperty("device")
                                            .addObject()
                                            .put("device-id", id))
                            .putObject(USAGE)
                            .put("imsi", imsi));
            device.optionalText("sim-card").map(imsis::get).ifPresent(cards::remove);
        }
        Multimap<String, String> byCard = LinkedListMultimap.create();
        cards.forEach((imsi, card) -> byCard.put(card, imsi));
        byCard.asMap().forEach((card, own) -> {
            ObjectNode entry = state.withObjectProperty(USAGE)
                    .withArrayProperty("card-without-device")
                    .addObject()
                    .put("sim-id", card);
            own.forEach(entry.putArray("imsi")::add);
        });
    }

    private static Map<String, ObjectNode> byKey(JsonNode list, String key) {
        Map<String, ObjectNode> entries = new HashMap<>();
        list.forEach(entry -> entries.put(entry.path(key).asText(), (ObjectNode) entry));
        return entries;
    }
}
