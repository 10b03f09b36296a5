package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.Combination;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps slices from overwriting each other through the inventory of their core. The core has one entry for each name of a cell or a UPF,
 * and writes its tracking area or port into every slice that names it.
 */
final class SharedInventory {
    private static final String CELLS = "/site-info/gNodeBs";
    private static final String UPF = "/site-info/upf";

    private SharedInventory() {}

    static void settle(Combination all) {
        all.objects(Kinds.NETWORK_SLICE).forEach((core, slices) -> separateCells(all, core, slices));
        all.objects(Kinds.NETWORK_SLICE)
                .values()
                .forEach(slices -> slices.stream()
                        .filter(slice -> slice.body().at(UPF).has("upf-name"))
                        .collect(Collectors.groupingBy(slice -> upfName(slice.body())))
                        .values()
                        .forEach(ofOneUpf -> agreeOnPort(all, ofOneUpf)));
    }

    static String upfName(JsonNode slice) {
        return slice.at(UPF).path("upf-name").asText();
    }

    /** Cells with one name and different tracking areas get the area into their names. No identifier has an underscore. */
    private static void separateCells(Combination all, URI core, List<WantedObject> slices) {
        Map<String, Set<Integer>> areas = new HashMap<>();
        Stream.concat(slices.stream().map(WantedObject::body), all.ofOtherTargets(Kinds.NETWORK_SLICE, core).stream())
                .flatMap(slice -> slice.at(CELLS).valueStream())
                .forEach(cell -> areas.computeIfAbsent(cell.path("name").asText(), _ -> new HashSet<>())
                        .add(cell.path("tac").asInt()));
        Predicate<JsonNode> isAmbiguous =
                cell -> areas.getOrDefault(cell.path("name").asText(), Set.of()).size() > 1;
        for (WantedObject slice : slices) {
            if (slice.body().at(CELLS).valueStream().anyMatch(isAmbiguous)) {
                ObjectNode body = slice.body().deepCopy();
                for (JsonNode cell : body.at(CELLS)) {
                    if (isAmbiguous.test(cell)) {
                        ((ObjectNode) cell)
                                .put(
                                        "name",
                                        cell.path("name").asText() + "_tac"
                                                + cell.path("tac").asInt());
                    }
                }
                all.replace(slice, body);
            }
        }
    }

    /** A UPF goes by its address, so it cannot get another name. The port that is in use stays while a slice wants it. */
    private static void agreeOnPort(Combination all, List<WantedObject> slices) {
        JsonNode upf = slices.stream()
                .filter(slice -> all.accepted(slice.key())
                        .filter(held -> held.at(UPF).equals(slice.body().at(UPF)))
                        .isPresent())
                .findFirst()
                .orElse(slices.getFirst())
                .body()
                .at(UPF);
        for (WantedObject slice : slices) {
            if (!slice.body().at(UPF).equals(upf)) {
                ObjectNode body = slice.body().deepCopy();
                body.withObjectProperty("site-info").set("upf", upf);
                all.replace(slice, body);
                all.differs(
                        slice.origin().child("upf"),
                        "port " + upf.path("upf-port").asText(),
                        "The core keeps one port for each UPF address, and another slice has this address with another port.");
            }
        }
    }
}
