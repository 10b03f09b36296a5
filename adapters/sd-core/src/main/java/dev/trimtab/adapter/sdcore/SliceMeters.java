package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.Combination;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import java.math.BigInteger;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A user plane has one slice meter, whatever the slice's name, and the slice that is sent last sets it. So all slices of a user plane are
 * sent with the sum of their rates: none is limited below what it was given.
 */
final class SliceMeters {
    private static final String QUALITY = "sliceQos";
    static final String SHARED = "A user plane has one meter for all its slices, so it cannot limit this slice alone.";

    private SliceMeters() {}

    static void settle(Combination all) {
        Map<URI, List<WantedObject>> userPlanes = all.objects(Kinds.USER_PLANE_SLICE);
        Set<Path> besideUnmetered = besideUnmetered(all, userPlanes);
        userPlanes.forEach((userPlane, slices) -> {
            List<JsonNode> ofOthers = all.ofOtherTargets(Kinds.USER_PLANE_SLICE, userPlane);
            Set<String> names = slices.stream().map(slice -> slice.key().name()).collect(Collectors.toSet());
            // A slice of the same name is refused anyway, with the target that has it.
            boolean hasOtherTargets = !ofOthers.isEmpty()
                    && ofOthers.stream()
                            .noneMatch(other ->
                                    names.contains(other.path("sliceName").asText()));
            if (hasOtherTargets
                    && slices.stream()
                            .allMatch(slice -> all.accepted(slice.key()).isEmpty())) {
                slices.forEach(slice -> all.refuse(
                        slice.system(),
                        new UntranslatableException(
                                slice.origin().child("upf"),
                                userPlane.toString(),
                                "another target sets the one slice meter of this user plane")));
                return;
            }
            boolean hasUnknownRates =
                    hasOtherTargets || slices.stream().anyMatch(slice -> besideUnmetered.contains(slice.origin()));
            if (hasUnknownRates || slices.size() > 1) {
                share(all, slices, hasUnknownRates);
            }
        });
    }

    /** The slices whose UPF also carries a slice that names it without a config-endpoint. */
    private static Set<Path> besideUnmetered(Combination all, Map<URI, List<WantedObject>> userPlanes) {
        Set<Path> metered = userPlanes.values().stream()
                .flatMap(List::stream)
                .map(WantedObject::origin)
                .collect(Collectors.toSet());
        return all.objects(Kinds.NETWORK_SLICE).values().stream()
                .flatMap(ofCore -> ofCore.stream()
                        .collect(Collectors.groupingBy(slice -> SharedInventory.upfName(slice.body())))
                        .values()
                        .stream())
                .filter(ofUpf -> ofUpf.stream().anyMatch(slice -> !metered.contains(slice.origin())))
                .flatMap(List::stream)
                .map(WantedObject::origin)
                .collect(Collectors.toSet());
    }

    private static void share(Combination all, List<WantedObject> slices, boolean hasUnknownRates) {
        ObjectNode meter = JsonNodeFactory.instance.objectNode().put("bitrateUnit", "bps");
        for (String direction : List.of("uplink", "downlink")) {
            String rate = direction + "MBR";
            List<WantedObject> limited = slices.stream()
                    .filter(slice -> number(slice, rate).signum() > 0)
                    .toList();
            String enforced = "no limit";
            if (!hasUnknownRates && limited.size() == slices.size()) {
                meter.put(rate, sum(slices, rate));
                enforced = sum(slices, rate) + " bit/s for " + slices.size() + " slices together";
            }
            meter.put(direction + "BurstSize", sum(slices, direction + "BurstSize"));
            for (WantedObject slice : limited) {
                all.differs(slice.origin().child("mbr").child(direction), enforced, SHARED);
            }
        }
        slices.forEach(slice -> all.replace(slice, slice.body().deepCopy().set(QUALITY, meter)));
    }

    private static BigInteger sum(List<WantedObject> slices, String member) {
        return slices.stream()
                .map(slice -> number(slice, member))
                .reduce(BigInteger.ZERO, BigInteger::add)
                .min(UserPlaneSlices.UINT64_MAX);
    }

    /** 0 if it is left out. A user plane takes a rate of 0 for no limit. */
    private static BigInteger number(WantedObject slice, String member) {
        return slice.body().path(QUALITY).path(member).bigIntegerValue();
    }
}
