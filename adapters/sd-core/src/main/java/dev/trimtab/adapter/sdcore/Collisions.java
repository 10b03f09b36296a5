package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.objects.Combination;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the owners of slices and subscribers that a core has twice, across sites and targets. They stay as the core enforces them;
 * {@link CoreCheck} lets no new ones in.
 */
final class Collisions {
    private Collisions() {}

    static void tell(Combination all) {
        all.objects(Kinds.NETWORK_SLICE).forEach((core, slices) -> ofSlices(all, core, slices));
        all.objects(Kinds.DEVICE_GROUP).forEach((core, groups) -> ofSubscribers(all, core, groups));
    }

    private static void ofSlices(Combination all, URI core, List<WantedObject> slices) {
        Set<String> twice = twice(bodies(all, Kinds.NETWORK_SLICE, core, slices).map(Bodies::snssai));
        for (WantedObject slice : slices) {
            if (twice.contains(Bodies.snssai(slice.body()))) {
                all.differs(
                        slice.origin(),
                        "for all slices with " + Bodies.snssai(slice.body())
                                + ": the filters and default behavior of the one that the core lists last, and for each DNN the"
                                + " pool of the first by name",
                        "Another slice of the core has the same SST and SD, and the core has one set of rules and pools for both."
                                + " Give one of them another SD.");
            }
        }
    }

    private static void ofSubscribers(Combination all, URI core, List<WantedObject> groups) {
        Set<String> twice = twice(bodies(all, Kinds.DEVICE_GROUP, core, groups)
                .flatMap(group -> group.path("imsis").valueStream().map(JsonNode::asText)));
        if (twice.isEmpty()) {
            return;
        }
        groups.stream()
                .filter(group -> !Collections.disjoint(twice, Bodies.imsis(group.body())))
                .flatMap(group -> Origins.memberships(all.configuration(), group, twice).stream())
                .forEach(membership -> all.differs(
                        membership,
                        "the slice and the rates of the group that was written last",
                        "The device's IMSI is in another group of the core too, and the core has one slice for each subscriber."
                                + " Leave it in one group."));
    }

    private static Stream<JsonNode> bodies(Combination all, ObjectKind kind, URI core, List<WantedObject> own) {
        return Stream.concat(own.stream().map(WantedObject::body), all.ofOtherTargets(kind, core).stream());
    }

    static Set<String> twice(Stream<String> values) {
        Set<String> seen = new HashSet<>();
        return values.filter(value -> !seen.add(value)).collect(Collectors.toSet());
    }
}
