package dev.trimtab.feature.services.render;

import dev.trimtab.core.claim.Claim;
import dev.trimtab.core.claim.Claims;
import dev.trimtab.core.claim.NodeKey;
import dev.trimtab.core.command.Command;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** Decides, node by node, what the claims of services and the values of people come to in one target. */
final class Resolution {
    /** The nodes to write, parents first, each with the claim that decides. */
    final Map<Slot, Claim> writes = new LinkedHashMap<>();

    /** The nodes that nobody owns any more, parents first. */
    final List<Slot> released = new ArrayList<>();

    /** The ordered lists to look at, each with whether services may sort it. Otherwise it has to be sorted already. */
    final Map<Instance, Boolean> ordered = new LinkedHashMap<>();

    /** The members of those lists whose claims change. */
    final Set<YangInstanceIdentifier> movable = new HashSet<>();

    final List<Conflict> conflicts = new ArrayList<>();
    final List<Claim> overwritten = new ArrayList<>();

    /** The claims that adopt a person's value, or hand theirs to people. */
    final List<Claim> transferred = new ArrayList<>();

    /** The adopted nodes that were deleted, and come back as adopted ones. */
    final Set<NodeKey> readopted = new HashSet<>();

    private final HandChange hand;
    private final Claims before;
    private final Set<NodeKey> detached;
    private Claims after;

    /** @param detached the nodes whose values an instance leaves to people */
    Resolution(HandChange hand, Claims before, Claims after, Set<NodeKey> detached) {
        this.hand = hand;
        this.before = before;
        this.after = after;
        this.detached = detached;
    }

    Claims claims() {
        return after;
    }

    /** Parents must come before their children. */
    void decide(NodeKey key) {
        Claim old = before.winner(key);
        Claim winner = after.winner(key);
        Optional<Slot> slot = Slot.of(hand.model(), key);
        slot.filter(found -> found.at().schema().orderedByUser()).ifPresent(member -> {
            boolean changes = !Objects.equals(old, winner);
            ordered.merge(member.list(), changes || hand.withdraws() || hand.restores(), Boolean::logicalOr);
            if (changes) {
                movable.add(member.at().id());
            }
        });
        if (winner != null) {
            slot.ifPresent(found -> meet(found, old, winner));
        } else if (old != null) {
            after = after.withPreset(key, false).withOverridden(key, false);
            slot.ifPresent(found -> release(found, old));
        }
    }

    private void release(Slot slot, Claim old) {
        String value = slot.valueIn(hand.after());
        if (value != null && !isPreset(slot, old) && value.equals(slot.valueIn(hand.before()))) {
            released.add(slot);
            if (before.overridden().contains(slot.key()) && hand.command().undo() != Command.Undo.AUTOMATIC) {
                conflicts.add(new Conflict.Overridden(old));
            }
            after.within(slot.key())
                    .findFirst()
                    .ifPresent(below -> conflicts.add(
                            new Conflict.MissingParent(below, slot.at().path())));
        }
    }

    /** Whether a person has a share in a node that was claimed before. An adopted one loses that when its instance lets go of it. */
    private boolean isPreset(Slot slot, Claim old) {
        NodeKey key = slot.key();
        if (detached.contains(key) && before.isOfServicesAlone(key) && !hand.claims(slot)) {
            transferred.add(old);
            return true;
        }
        return hand.claims(slot)
                || (hand.bringsBack(slot) && !before.overridden().contains(key))
                || (before.preset().contains(key)
                        && ((hand.command().isUndoForAdapters()
                                        && hand.undone().wasPreset(key).orElse(true))
                                || before.adopter(key).stream().allMatch(this::staysClaimed)));
    }

    private boolean staysClaimed(Claim adopter) {
        return after.adopter(adopter.node()).isPresent()
                || after.on(adopter.node())
                        .anyMatch(claim ->
                                claim.by().instance().equals(adopter.by().instance()));
    }

    /** An adoption begins and ends only with the person's value in the target, not while that is overruled. */
    private void checkAdoption(Slot slot, Claim winner) {
        Claim earlier = before.adopter(slot.key()).orElse(null);
        Claim now = after.adopter(slot.key()).orElse(null);
        if (earlier == null && now != null) {
            transferred.add(now);
            if (!slot.valueFor(now).equals(slot.valueFor(winner))) {
                conflicts.add(new Conflict.WithService(slot, now, winner));
            }
        } else if (earlier != null
                && now == null
                && !winner.by().instance().equals(earlier.by().instance())
                && !slot.valueFor(earlier).equals(slot.valueFor(winner))) {
            conflicts.add(new Conflict.WithPerson(slot, winner, earlier.value()));
        }
    }

    private void meet(Slot slot, @Nullable Claim old, Claim winner) {
        NodeKey key = slot.key();
        String value = slot.valueIn(hand.after());
        boolean isPreset = old == null ? value != null && !isOnlyOnTheWay(slot) : isPreset(slot, old);
        after = after.withPreset(key, isPreset).withOverridden(key, false);
        after.rival(winner).ifPresent(other -> conflicts.add(new Conflict.WithService(slot, winner, other)));
        if (isPreset) {
            checkAdoption(slot, winner);
        }
        if (!slot.valueFor(winner).equals(value)) {
            settleDifference(slot, value, old, winner);
        }
        hand.undone().wasPreset(key).ifPresent(was -> restoreShare(slot, winner, was));
        if (writes.containsKey(slot)
                && hand.removals().stream()
                        .anyMatch(removal -> removal.wasPreset(key).orElse(false))) {
            restoreShare(slot, winner, true);
        }
        if (old == null && value == null && after.preset().contains(key)) {
            readopted.add(key);
        }
    }

    /** Makes a deleted value an adopted one again, or a detached one the instance's alone. */
    private void restoreShare(Slot slot, Claim winner, boolean wasPreset) {
        NodeKey key = winner.node();
        if (wasPreset && after.adopter(key).isPresent()) {
            after = after.withPreset(key, true);
        } else if (!wasPreset && after.preset().contains(key)) {
            after = after.withPreset(key, false);
            if (!slot.hasChildren()) { // an entry stays in any case while people have values in it
                transferred.add(winner);
            }
        }
    }

    /** Whether a file has an entry only for a person's own values in it. */
    private boolean isOnlyOnTheWay(Slot slot) {
        return slot.hasChildren()
                && hand.claims(slot)
                && NormalizedNodes.findNode(hand.after(), slot.at().id())
                        .filter(node -> ((DataContainerNode) node).size()
                                > slot.at().schema().keys().size())
                        .isPresent()
                && after.within(slot.key())
                        .flatMap(claim -> Slot.of(hand.model(), claim.node()).stream())
                        .noneMatch(below -> !below.hasChildren() && below.valueIn(hand.after()) != null);
    }

    /** The target does not have what the winner wants. */
    private void settleDifference(Slot slot, @Nullable String value, @Nullable Claim old, Claim winner) {
        NodeKey key = slot.key();
        boolean isPreset = after.preset().contains(key);
        boolean isAdopted =
                old != null && (before.adopter(key).isPresent() || winner.by().adopts()) && !detached.contains(key);
        if (old != null && !Objects.equals(value, slot.valueIn(hand.before()))) {
            if (value == null && (hand.withdraws() || (isPreset && !old.value().equals(winner.value())))) {
                after = after.withPreset(key, false);
                write(slot, winner);
            } else {
                overwritten.add(winner);
                after = after.withOverridden(key, true);
            }
        } else if (before.overridden().contains(key) && !hand.restores()) {
            after = after.withOverridden(key, true);
        } else if (value != null
                && isPreset
                && !isAdopted
                && !before.overridden().contains(key)) {
            conflicts.add(new Conflict.WithPerson(slot, winner, value));
        } else {
            write(slot, winner);
        }
    }

    private void write(Slot slot, Claim winner) {
        Path holder = slot.holder();
        NodeKey above = NodeKey.of(holder);
        if (after.overridden().contains(above)) {
            after = after.withOverridden(slot.key(), true);
        } else if (after.winner(above) != null
                || NormalizedNodes.findNode(
                                hand.after(),
                                PathResolver.logged(hand.model(), holder).id())
                        .isPresent()) {
            writes.put(slot, winner);
        } else {
            conflicts.add(new Conflict.MissingParent(winner, holder));
        }
    }
}
