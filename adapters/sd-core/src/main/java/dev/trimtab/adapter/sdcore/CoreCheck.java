package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.base.Joiner;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Refuses one change that a core would accept and then not enforce. It judges by what the core has, so it also sees other targets and
 * what was made by hand. What is there already may stay, and is written again as often as needed. Source: ADR 82.
 */
final class CoreCheck {
    private static final JsonNode NOTHING = MissingNode.getInstance();
    static final String HOLDS_UP = ". Until this is mended or undone, nothing of this or any later change of the target"
            + " reaches the core, except that SIM cards lose their service when they are disabled";

    private final CoreObjects objects;
    private final URI core;
    private final List<WantedObject> puts;
    private final List<ObjectKey> deletes;
    private final Map<String, JsonNode> acceptedSlices;
    private final Map<String, JsonNode> acceptedGroups;
    private final Set<String> reasons = new LinkedHashSet<>();

    CoreCheck(CoreObjects objects, URI core, List<WantedObject> puts, List<ObjectKey> deletes) {
        this.objects = objects;
        this.core = core;
        this.puts = puts;
        this.deletes = deletes;
        this.acceptedSlices = objects.accepted(core, Kinds.NETWORK_SLICE);
        this.acceptedGroups = objects.accepted(core, Kinds.DEVICE_GROUP);
    }

    void run(Takeover takeover) throws BackendException {
        reasons.addAll(takeover.losses());
        checkLimits();
        checkAtCore();
        if (!reasons.isEmpty()) {
            throw new BackendRefusedException(String.join("; ", reasons) + HOLDS_UP);
        }
    }

    private void checkLimits() throws BackendException {
        for (WantedObject group : puts(Kinds.DEVICE_GROUP)) {
            JsonNode accepted = acceptedGroups.getOrDefault(group.key().name(), NOTHING);
            if (SharedGroups.isTranslated(group.body())
                    && !GroupLimits.refusals(group.body(), accepted).isEmpty()) {
                // An older core may have these values already, from another program.
                GroupLimits.refusals(group.body(), objects.read(group.key()).orElse(NOTHING))
                        .forEach(reason -> refuse(group, reason));
            }
        }
    }

    /** Asks the core only if a slice, or the members or the pool of a group change. */
    private void checkAtCore() throws BackendException {
        boolean gainsMembers = puts(Kinds.DEVICE_GROUP).stream()
                .anyMatch(group -> !gained(group, acceptedGroups).isEmpty());
        if (!gainsMembers
                && puts(Kinds.NETWORK_SLICE).isEmpty()
                && puts(Kinds.DEVICE_GROUP).stream().noneMatch(this::hasOtherPool)) {
            return;
        }
        Map<String, JsonNode> held = objects.all(core, Kinds.NETWORK_SLICE, Map.of());
        Map<String, JsonNode> after = Bodies.after(Kinds.NETWORK_SLICE, held, puts, deletes);
        checkSlices(held, after);
        checkPools(held, after);
        if (gainsMembers) {
            checkMembers(after.values());
        }
    }

    private void checkSlices(Map<String, JsonNode> held, Map<String, JsonNode> after) {
        Set<String> twice = Collisions.twice(after.values().stream().map(Bodies::snssai));
        Map<String, JsonNode> before = new HashMap<>(held);
        int needed = RuleRoom.count(after.values().stream());
        boolean hasNewRange = false;
        for (WantedObject slice : puts(Kinds.NETWORK_SLICE)) {
            String name = slice.key().name();
            JsonNode was = acceptedSlices.getOrDefault(name, held.getOrDefault(name, NOTHING));
            before.put(name, was);
            String snssai = Bodies.snssai(slice.body());
            if (twice.contains(snssai) && !snssai.equals(Bodies.snssai(was))) {
                refuseSecond(slice, snssai, after);
            }
            for (JsonNode rule : Bodies.rules(slice.body())) {
                if (Rules.isForPortZero(rule) && !Rules.has(was, rule)) {
                    refuse(
                            slice,
                            "SD-Core takes port 0 of " + FilteringRules.endpointOfPortZero(rule)
                                    + " for every port. Write the ports that are meant, or 0 to 65535 for all");
                } else if (Rules.pieces(rule) > 1 && !Rules.has(was, rule)) {
                    needed += Rules.pieces(rule) - 1;
                    hasNewRange = true;
                }
            }
        }
        puts(Kinds.NETWORK_SLICE).forEach(slice -> checkMasks(slice, before.values(), after.values()));
        boolean isWorse = needed > Rules.AT_CORE_MAX
                && (needed > RuleRoom.count(before.values().stream()) || pushesOut(before, after));
        if (hasNewRange || isWorse) {
            refuseRules(needed);
        }
    }

    private boolean hasOtherPool(WantedObject group) {
        JsonNode was = acceptedGroups.getOrDefault(group.key().name(), NOTHING);
        return Stream.of("ue-ip-pool", "dnn")
                .anyMatch(member -> !Bodies.network(was, member).equals(Bodies.network(group.body(), member)));
    }

    private void checkPools(Map<String, JsonNode> held, Map<String, JsonNode> after) throws BackendException {
        Map<String, JsonNode> groupsBefore = new HashMap<>(acceptedGroups);
        for (JsonNode slice : held.values()) {
            for (String name : Bodies.groups(slice)) {
                if (!groupsBefore.containsKey(name) && SdCoreTranslation.isName(name)) {
                    groupsBefore.put(
                            name,
                            objects.read(new ObjectKey(Kinds.DEVICE_GROUP, core, name))
                                    .orElse(NOTHING));
                }
            }
        }
        Map<String, JsonNode> groups = Bodies.after(Kinds.DEVICE_GROUP, groupsBefore, puts, deletes);
        Map<String, JsonNode> before = new HashMap<>(held);
        before.putAll(acceptedSlices);
        after.forEach((name, slice) -> puts.stream()
                .filter(put -> put.key().kind().equals(Kinds.NETWORK_SLICE)
                        ? put.key().name().equals(name)
                        : put.key().kind().equals(Kinds.DEVICE_GROUP)
                                && Bodies.groups(slice).contains(put.key().name())
                                && hasOtherPool(put))
                .findFirst()
                .filter(_ -> after.entrySet().stream()
                        .anyMatch(other -> OverlappingPools.meet(slice, other.getValue(), groups)
                                && !OverlappingPools.meet(
                                        before.getOrDefault(name, NOTHING),
                                        before.getOrDefault(other.getKey(), NOTHING),
                                        groupsBefore)))
                .ifPresent(put -> refuse(
                        put,
                        "its subnet overlaps the pool of another slice or DNN, so two devices could get the same"
                                + " address. Write a subnet of its own into each ip-domain")));
    }

    /** Names only what the change adds: the other rules of the user plane may be another enterprise's. */
    private void checkMasks(WantedObject slice, Collection<JsonNode> before, Collection<JsonNode> after) {
        Set<RuleShape> excess = RuleRoom.excess(slice.body(), before, after);
        if (!excess.isEmpty()) {
            int tooMany = Math.min(
                    excess.size(), RuleShape.beside(slice.body(), after).size() - RuleShape.AT_USER_PLANE_MAX);
            boolean fitsAlone = RuleShape.ofSlice(slice.body()).size() <= RuleShape.AT_USER_PLANE_MAX;
            refuse(
                    slice,
                    "its user plane has no room for all rules, and would let denied traffic pass. It holds "
                            + RuleShape.AT_USER_PLANE_MAX
                            + " kinds of rules for all its slices, and ALLOW-PUBLIC takes four. The change adds these kinds: "
                            + Joiner.on(", ").join(excess) + ". Remove " + tooMany
                            + " of them, for example by using one prefix length for several applications"
                            + (fitsAlone ? ", or give the slice a user plane of its own" : ""));
        }
    }

    private void refuseSecond(WantedObject slice, String snssai, Map<String, JsonNode> after) {
        Set<String> written = Bodies.byName(puts(Kinds.NETWORK_SLICE)).keySet();
        after.entrySet().stream()
                .filter(other -> !written.contains(other.getKey())
                        && Bodies.snssai(other.getValue()).equals(snssai))
                .map(other -> new ObjectKey(Kinds.NETWORK_SLICE, core, other.getKey()))
                .filter(objects::isForeign)
                .forEach(foreign -> ForeignSlices.log(foreign, slice));
        refuse(
                slice,
                "another slice of the core has " + snssai
                        + ", and a core has one set of rules and pools for the same SST and SD. Write another sd");
    }

    /** Whether a slice that is not written would lose its flow numbers to those that come before it now. */
    private boolean pushesOut(Map<String, JsonNode> before, Map<String, JsonNode> after) {
        Set<String> written = Bodies.byName(puts(Kinds.NETWORK_SLICE)).keySet();
        return after.entrySet().stream()
                .filter(slice -> !written.contains(slice.getKey()))
                .anyMatch(slice -> RuleRoom.lastNumber(slice.getValue(), before.values()) <= Rules.AT_CORE_MAX
                        && RuleRoom.lastNumber(slice.getValue(), after.values()) > Rules.AT_CORE_MAX);
    }

    private void refuseRules(int needed) {
        reasons.add("the slices of " + core + " would need " + needed + " filtering rules, and a core has room for "
                + Rules.AT_CORE_MAX + ". An endpoint takes one for each " + Rules.PORTS_MAX
                + " ports, or one for 0 to 65535; ALLOW-PUBLIC takes four, another default behavior one."
                + " Write fewer filters or ports, or give a slice a core of its own");
    }

    /** What was accepted spares reading every group. It is behind the core while a change is half done, so it never refuses alone. */
    private void checkMembers(Collection<JsonNode> slices) throws BackendException {
        if (!secondMemberships(slices, objects.all(core, Kinds.DEVICE_GROUP, acceptedGroups))
                .isEmpty()) {
            reasons.addAll(secondMemberships(slices, objects.all(core, Kinds.DEVICE_GROUP, Map.of())));
        }
    }

    private List<String> secondMemberships(Collection<JsonNode> slices, Map<String, JsonNode> held) {
        Map<String, JsonNode> after = Bodies.after(Kinds.DEVICE_GROUP, held, puts, deletes);
        Map<String, JsonNode> before = new HashMap<>(held);
        before.putAll(acceptedGroups);
        Set<String> twice = Collisions.twice(slices.stream()
                .flatMap(slice -> Bodies.groups(slice).stream())
                .distinct()
                .flatMap(group -> Bodies.imsis(after.getOrDefault(group, NOTHING)).stream()));
        List<String> found = new ArrayList<>();
        for (WantedObject group : puts(Kinds.DEVICE_GROUP)) {
            gained(group, before).stream()
                    .filter(twice::contains)
                    .findFirst()
                    .ifPresent(imsi -> found.add(group.origin() + ": IMSI " + imsi
                            + " is in another group of the core, and a core has one slice for each subscriber."
                            + " Take the device out of the other group, or disable it there"));
        }
        return found;
    }

    private static Set<String> gained(WantedObject group, Map<String, JsonNode> before) {
        Set<String> gained = Bodies.imsis(group.body());
        gained.removeAll(Bodies.imsis(before.getOrDefault(group.key().name(), NOTHING)));
        return gained;
    }

    private List<WantedObject> puts(ObjectKind kind) {
        return puts.stream().filter(object -> object.key().kind().equals(kind)).toList();
    }

    private void refuse(WantedObject object, String reason) {
        reasons.add(object.origin() + ": " + reason);
    }
}
