package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A subscriber may use a slice in one PLMN as a member of a group. */
record Membership(String slice, String plmn, String group, String imsi) {

    /**
     * The groups that have to be written once more at the end of a change.
     *
     * <p>A subscriber who leaves a group, or whose group leaves a slice, is served no more by the core, wherever else he belongs by
     * then. That also hits who has just joined such a group: groups are written before slices. To write a group serves its members.
     *
     * @param before what the core held before the change
     */
    static List<WantedObject> groupsToRepeat(Map<ObjectKey, JsonNode> before, List<WantedObject> wanted) {
        Map<ObjectKey, JsonNode> after = new HashMap<>();
        wanted.forEach(object -> after.put(object.key(), object.body()));
        Map<ObjectKey, JsonNode> between = new HashMap<>(before);
        wanted.stream()
                .filter(object -> object.key().kind().equals(Kinds.DEVICE_GROUP))
                .forEach(group -> between.put(group.key(), group.body()));
        Set<Membership> lost = of(before);
        lost.addAll(of(between));
        lost.removeAll(of(after));
        Set<String> cutOff = lost.stream().map(Membership::imsi).collect(Collectors.toSet());
        return wanted.stream().filter(object -> hasMember(object, cutOff)).toList();
    }

    /** Whether an object is a group with one of these subscribers. */
    static boolean hasMember(WantedObject object, Set<String> imsis) {
        return object.key().kind().equals(Kinds.DEVICE_GROUP)
                && object.body().path("imsis").valueStream().anyMatch(imsi -> imsis.contains(imsi.asText()));
    }

    /** Every membership that follows from the objects of one core. */
    private static Set<Membership> of(Map<ObjectKey, JsonNode> objects) {
        Set<Membership> memberships = new HashSet<>();
        objects.forEach((key, slice) -> {
            if (key.kind().equals(Kinds.NETWORK_SLICE)) {
                for (JsonNode group : slice.path("site-device-group")) {
                    var groupKey = new ObjectKey(Kinds.DEVICE_GROUP, key.endpoint(), group.asText());
                    objects.getOrDefault(groupKey, group)
                            .path("imsis")
                            .forEach(imsi -> memberships.add(
                                    new Membership(key.name(), Bodies.plmn(slice), groupKey.name(), imsi.asText())));
                }
            }
        });
        return memberships;
    }
}
