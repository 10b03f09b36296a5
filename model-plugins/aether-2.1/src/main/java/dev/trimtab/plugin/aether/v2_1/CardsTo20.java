package dev.trimtab.plugin.aether.v2_1;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.model.MigrationNote;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** 2.0 has no status of a SIM card. So that a card which is not active gets no service there, its device is disabled in its groups. */
final class CardsTo20 {

    private static final String REASON = "the device's SIM card is not active, which 2.0 cannot say of a card";

    private CardsTo20() {}

    /**
     * Changes the new configuration, and says what it changed.
     *
     * @param enterprise where the sites are in the new configuration
     */
    static List<MigrationNote> disableDevices(List<ObjectNode> oldSites, ObjectNode config, Path enterprise) {
        Map<String, Set<String>> devices = oldSites.stream()
                .collect(Collectors.toMap(site -> Json.text(site, "site-id"), CardsTo20::withoutService));
        List<MigrationNote> notes = new ArrayList<>();
        for (ObjectNode site : Json.entries(config.at("/onf-enterprise:enterprises/enterprise/0"), "site")) {
            Set<String> disabled = devices.getOrDefault(Json.text(site, "site-id"), Set.of());
            for (ObjectNode group : Json.entries(site, "device-group")) {
                for (ObjectNode member : Json.entries(group, "device")) {
                    if (disabled.contains(Json.text(member, "device-id"))
                            && member.path("enable").asBoolean(true)) {
                        List<PathElement> steps = List.of(
                                Json.element("site", "site-id", site),
                                Json.element("device-group", "device-group-id", group),
                                Json.element("device", "device-id", member),
                                new PathElement("enable"));
                        Path to = steps.stream().reduce(enterprise, Path::child, (one, _) -> one);
                        notes.add(new MigrationNote(
                                MigrationNote.Kind.CHANGED, new Path(steps), to, "true", "false", REASON));
                        member.put("enable", false);
                    }
                }
            }
        }
        return notes;
    }

    private static Set<String> withoutService(ObjectNode site) {
        Set<String> cards = Json.entries(site, "sim-card").stream()
                .filter(card ->
                        !card.path("trimtab-sim-cards:status").asText("active").equals("active"))
                .map(card -> Json.text(card, "sim-id"))
                .collect(Collectors.toSet());
        return Json.entries(site, "device").stream()
                .filter(device -> cards.contains(Json.text(device, "sim-card")))
                .map(device -> Json.text(device, "device-id"))
                .collect(Collectors.toSet());
    }
}
