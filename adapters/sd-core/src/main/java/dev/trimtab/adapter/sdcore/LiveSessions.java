package dev.trimtab.adapter.sdcore;

import dev.trimtab.adapter.kit.objects.Combination;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Says what a change leaves as it was for the devices that are attached: the core changes no session and ends none. The remarks are
 * for the preview and the result of one change; {@link SiteStates} reports the sessions until they end. Source: ADR 83.
 */
final class LiveSessions {
    private static final String LASTS =
            "The core neither changes nor ends a session: it lasts as it is until the device attaches again.";

    private final Combination all;
    private final Core before;
    private final Core after;

    /** These are the subscribers whose sessions {@link Registrations} ends when they lose their service. */
    private final Set<String> endable;

    /** The IMSIs that left a group, by the path of its site. */
    private final Map<Path, Set<String>> left = new HashMap<>();

    private final Set<Path> told = new HashSet<>();

    /** A target's objects at one core, each by the name of a group. */
    private record Core(Map<String, WantedObject> groups, Map<String, WantedObject> slices) {
        static Core of(List<WantedObject> groups, List<WantedObject> slices) {
            Map<String, WantedObject> byGroup = new HashMap<>();
            slices.forEach(slice -> Bodies.groups(slice.body()).forEach(group -> byGroup.put(group, slice)));
            return new Core(Bodies.byName(groups), byGroup);
        }
    }

    private LiveSessions(Combination all, Core before, Core after, Set<String> endable) {
        this.all = all;
        this.before = before;
        this.after = after;
        this.endable = endable;
    }

    static void tell(Combination all) {
        Map<URI, List<WantedObject>> groups = all.objects(Kinds.DEVICE_GROUP);
        Map<URI, List<WantedObject>> slices = all.objects(Kinds.NETWORK_SLICE);
        Map<URI, List<WantedObject>> slicesBefore = accepted(all, Kinds.NETWORK_SLICE);
        Map<URI, List<WantedObject>> registrations = accepted(all, Kinds.REGISTRATIONS);
        accepted(all, Kinds.DEVICE_GROUP).forEach((core, groupsBefore) -> {
            URI now = groups.containsKey(core) ? core : rerouted(core, groupsBefore.getFirst(), groups);
            List<WantedObject> groupsAfter = groups.getOrDefault(now, List.of());
            List<WantedObject> slicesAfter = slices.getOrDefault(now, List.of());
            if (groupsBefore.equals(groupsAfter) && slicesAfter.equals(slicesBefore.get(core))) {
                return;
            }
            Set<String> endable = new HashSet<>();
            registrations.getOrDefault(core, List.of()).forEach(one -> endable.addAll(Bodies.imsis(one.body())));
            new LiveSessions(
                            all,
                            Core.of(groupsBefore, slicesBefore.getOrDefault(core, List.of())),
                            Core.of(groupsAfter, slicesAfter),
                            endable)
                    .tell();
        });
    }

    /** The address that has the group now. At the same core the sessions go on, and at another one there are none yet. */
    private static URI rerouted(URI core, WantedObject group, Map<URI, List<WantedObject>> groups) {
        return groups.values().stream()
                .flatMap(List::stream)
                .filter(one -> one.origin().equals(group.origin()))
                .map(WantedObject::system)
                .findAny()
                .orElse(core);
    }

    private static Map<URI, List<WantedObject>> accepted(Combination all, ObjectKind kind) {
        return all.accepted(kind).stream().collect(Collectors.groupingBy(WantedObject::system));
    }

    private void tell() {
        before.groups().forEach(this::compare);
        if (!left.isEmpty()) {
            after.groups().values().forEach(group -> endable.removeAll(Bodies.imsis(group.body())));
            left.forEach(this::tellLeft);
        }
    }

    private void compare(String name, WantedObject group) {
        WantedObject now = after.groups().get(name);
        WantedObject slice = before.slices().get(name);
        WantedObject sliceNow = after.slices().get(name);
        if (group.equals(now) && Objects.equals(slice, sliceNow)) {
            return;
        }
        Set<String> gone = Bodies.imsis(group.body());
        boolean hasStayers = now != null && gone.removeAll(Bodies.imsis(now.body()));
        if (!gone.isEmpty()) {
            left.computeIfAbsent(Path.of(group.origin().elements().getFirst()), _ -> new HashSet<>())
                    .addAll(gone);
        }
        if (now != null && hasStayers) {
            tellChanged(now.origin(), SessionSettings.ofGroup(group.body()), SessionSettings.ofGroup(now.body()));
            if (slice != null
                    && sliceNow != null
                    && !SharedInventory.upfName(slice.body()).isEmpty()) { // else it had no sessions
                tellChanged(
                        sliceNow.origin().parent().child("imsi-definition"),
                        SessionSettings.ofNetwork(slice.body()),
                        SessionSettings.ofNetwork(sliceNow.body()));
                tellChanged(
                        sliceNow.origin().child("filter"),
                        SessionSettings.ofSlice(slice.body()),
                        SessionSettings.ofSlice(sliceNow.body()));
            }
        }
    }

    private void tellChanged(Path node, String was, String is) {
        if (!was.equals(is) && told.add(node)) {
            all.awaitsAttach(node, "for attached devices: " + was, LASTS);
        }
    }

    /** At the SIM card of each; at the site for those whose card is gone. */
    private void tellLeft(Path site, Set<String> imsis) {
        imsis.removeAll(endable);
        for (ConfigNode card : Origins.site(all.configuration(), site)
                .map(node -> node.list("sim-card", "sim-id"))
                .orElse(List.of())) {
            if (imsis.remove(card.optionalText("imsi").orElse(""))) {
                all.awaitsAttach(card.path(), "the device stays on the network while it is attached", LASTS);
            }
        }
        if (!imsis.isEmpty()) {
            all.awaitsAttach(
                    site.child("sim-card"),
                    "devices with the removed SIM cards stay on the network while they are attached",
                    LASTS);
        }
    }
}
