package dev.trimtab.feature.services.render;

import static java.util.Objects.requireNonNull;

import dev.trimtab.claims.Claim;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.feature.services.render.OwnershipTable.Owner;
import dev.trimtab.feature.services.render.OwnershipTable.OwnerEvent;
import dev.trimtab.feature.services.render.OwnershipTable.ValueEvent;
import dev.trimtab.feature.services.render.OwnershipTable.ValueState;
import dev.trimtab.southbound.diff.Nodes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** Finds the events that a command causes at the claimed nodes of one target, and collects what the {@link OwnershipTable} makes of them. */
final class Resolution {
    /** The nodes to write, parents first, each with the claim that decides. */
    final Map<Slot, Claim> writes = new LinkedHashMap<>();

    /** The nodes that nobody owns any more, parents first. */
    final List<Slot> released = new ArrayList<>();

    /** The ordered lists to look at, each with whether services may sort it. Otherwise it has to be sorted already. */
    final Map<Instance, Boolean> ordered = new LinkedHashMap<>();

    /** The members of those lists whose claims change. */
    final Set<NodeKey> movable = new HashSet<>();

    final List<Conflict> conflicts = new ArrayList<>();
    final List<Claim> overwritten = new ArrayList<>();

    /** The claims that adopt a person's value, or hand theirs to people. */
    final List<Claim> transferred = new ArrayList<>();

    /** The adopted nodes that were deleted, and come back as adopted ones. */
    final Set<NodeKey> readopted = new HashSet<>();

    private final HandChange hand;
    private final Claims before;
    private final Set<NodeKey> detached;
    private final Set<NodeKey> redeployed;
    private final Set<NodeKey> moved;
    private Claims after;

    /**
     * @param detached the nodes whose values an instance leaves to people
     * @param redeployed the outdated nodes that are to be written
     * @param moved see {@link MovedValues}
     */
    Resolution(
            HandChange hand,
            Claims before,
            Claims after,
            Set<NodeKey> detached,
            Set<NodeKey> redeployed,
            Set<NodeKey> moved) {
        this.hand = hand;
        this.before = before;
        this.after = after;
        this.detached = detached;
        this.redeployed = redeployed;
        this.moved = moved;
    }

    Claims claims() {
        return after;
    }

    boolean wasAdopted(NodeKey node) {
        return before.userOwned().contains(node) && before.adopter(node).isPresent();
    }

    /** Parents must come before their children. */
    void decide(NodeKey key) {
        after = after.withUserOwned(key, false).withOverridden(key, false).withOutdated(key, false);
        if (before.winner(key) != null || after.winner(key) != null) {
            Slot.of(hand.model(), key).ifPresent(slot -> new Decision(slot).make());
        }
    }

    /** The decision on one node. */
    private final class Decision {
        private final Slot slot;
        private final NodeKey key;
        private final @Nullable Claim old;
        private final @Nullable String value;
        private final boolean isEdited;
        private final boolean isOverridden;
        private Owner owner;

        Decision(Slot slot) {
            this.slot = slot;
            this.key = slot.key();
            this.old = before.winner(key);
            this.value = slot.valueIn(hand.after());
            this.isEdited = old != null && !Objects.equals(value, slot.valueIn(hand.before()));
            this.isOverridden = before.overridden().contains(key);
            if (old == null) {
                owner = value == null || moved.contains(key) || isOnlyOnTheWay(slot) ? Owner.NOBODY : Owner.PERSON;
            } else if (before.userOwned().contains(key)) {
                owner = wasAdopted(key) ? Owner.ADOPTED : Owner.SHARED;
            } else {
                owner = Owner.SERVICE;
            }
        }

        /** Returns whether the owner has changed. */
        private boolean on(OwnerEvent event, boolean occurs) {
            Owner earlier = owner;
            owner = occurs ? OwnershipTable.next(owner, event, key) : owner;
            return owner != earlier;
        }

        void make() {
            Claim winner = after.winner(key);
            noteOrder(winner);
            if (on(OwnerEvent.DETACH, detached.contains(key) && value != null && !hand.claims(slot))) {
                transferred.add(requireNonNull(old));
            }
            on(
                    OwnerEvent.SHARE,
                    old != null
                            && (hand.claims(slot) || (!isOverridden && (hand.bringsBack(slot) || hand.imports(slot)))));
            on(OwnerEvent.ADOPTER_LEAVES, owner == Owner.ADOPTED && adopterLeaves());
            on(
                    OwnerEvent.GIVE_BACK,
                    owner == Owner.ADOPTED && after.adopter(key).isEmpty());
            on(OwnerEvent.CLAIM, old == null);
            on(OwnerEvent.ADOPT, owner == Owner.SHARED && after.adopter(key).isPresent());
            if (winner == null) {
                on(OwnerEvent.KEEP, value != null && hand.sets(slot));
                on(OwnerEvent.RELEASE, true);
                release(requireNonNull(old));
            } else {
                meet(winner);
                restoreShare(winner);
                after = after.withUserOwned(key, owner.includesPerson());
            }
        }

        private void noteOrder(@Nullable Claim winner) {
            if (slot.at().schema().orderedByUser()) {
                boolean changes = !Objects.equals(old, winner) || redeployed.contains(key);
                ordered.merge(slot.list(), changes || hand.withdraws() || hand.restores(), Boolean::logicalOr);
                if (changes) {
                    movable.add(key);
                }
            }
        }

        /** An undo gives the value back instead, unless the undone change has made the share. */
        private boolean adopterLeaves() {
            RenderInput adopter = before.adopter(key).orElseThrow().by().instance();
            return after.adopter(key).isEmpty()
                    && after.on(key).noneMatch(claim -> claim.by().instance().equals(adopter))
                    && !(hand.command().is(Trait.UNDO_AT_BACKENDS)
                            && hand.undone().wasUserOwned(key).orElse(true));
        }

        /** What the command itself has written or deleted is left as it is. */
        private void release(Claim last) {
            if (value != null && !isEdited) {
                ValueState state = owner == Owner.PERSON
                        ? ValueState.SHARED
                        : isOverridden ? ValueState.OVERRIDDEN : ValueState.SERVICE;
                boolean isAutomatic =
                        state == ValueState.OVERRIDDEN && hand.command().is(Trait.AUTOMATIC);
                carryOut(state, isAutomatic ? ValueEvent.AUTOMATIC_RELEASE : ValueEvent.RELEASE, last);
            }
        }

        private void meet(Claim winner) {
            after.rival(winner).ifPresent(other -> conflicts.add(new Conflict.WithService(slot, winner, other)));
            if (owner.includesPerson() && !recoversOverruledAdoption()) {
                checkAdoption(slot, winner);
            }
            ValueEvent event = event(winner);
            boolean differs = event == ValueEvent.CHANGE
                    || (event == ValueEvent.AGREE && slot.at().schema().orderedByUser());
            if ((differs && staysOutdated(winner)) || (event == ValueEvent.AGREE && winner.isLeftover())) {
                after = after.withOutdated(key, true);
            } else {
                carryOut(state(), event, winner);
                on(OwnerEvent.WITHDRAW, event == ValueEvent.WITHDRAW);
            }
        }

        private ValueEvent event(Claim winner) {
            if (slot.valueFor(winner).equals(value)) {
                return ValueEvent.AGREE;
            }
            if (isEdited) {
                boolean givesWay = hand.withdraws() || (owner.includesPerson() && !wantedTheSame(winner));
                return value == null && givesWay ? ValueEvent.WITHDRAW : ValueEvent.EDIT;
            }
            if (isOverridden && hand.restores()) {
                return ValueEvent.RESTORE;
            }
            return hand.command().is(Trait.RESTORES_SERVER) && (state() == ValueState.SHARED || isBlocked())
                    ? ValueEvent.RECOVER
                    : ValueEvent.CHANGE;
        }

        private ValueState state() {
            boolean isAdopted = (old != null && !detached.contains(key) && (owner == Owner.ADOPTED || wasAdopted(key)))
                    || recoversOverruledAdoption();
            boolean isShared = owner.includesPerson() && !isAdopted && (value != null || isEdited);
            return isOverridden ? ValueState.OVERRIDDEN : isShared ? ValueState.SHARED : ValueState.SERVICE;
        }

        /** A recovery brings at once what came one after the other: the person's value, its adopter, and a higher priority. */
        private boolean recoversOverruledAdoption() {
            return hand.command().is(Trait.RESTORES_SERVER)
                    && after.adopter(key)
                            .filter(adopter -> slot.valueFor(adopter).equals(value)
                                    && !slot.valueFor(requireNonNull(after.winner(key)))
                                            .equals(value))
                            .isPresent();
        }

        private boolean wantedTheSame(Claim winner) {
            return old != null && old.value().equals(winner.value());
        }

        /** Another rendering is written only when somebody asks for it, or changes the value anyway. */
        private boolean staysOutdated(Claim winner) {
            return before.outdated().contains(key) && wantedTheSame(winner) && !redeployed.contains(key);
        }

        /** Whether people have deleted its parent, or have a node in another case of its choice. */
        private boolean isBlocked() {
            return !hasParent()
                    || Nodes.otherCases(hand.model(), slot.at()).stream()
                            .anyMatch(other -> NormalizedNodes.findNode(hand.after(), other.id())
                                    .isPresent());
        }

        private boolean hasParent() {
            return after.winner(NodeKey.of(slot.holder())) != null || holderExists();
        }

        private boolean holderExists() {
            return NormalizedNodes.findNode(
                            hand.after(),
                            PathResolver.logged(hand.model(), slot.holder()).id())
                    .isPresent();
        }

        private void carryOut(ValueState state, ValueEvent event, Claim claim) {
            switch (OwnershipTable.outcome(state, event, key)) {
                case STAYS -> {}
                case WRITTEN -> write(claim);
                case DELETED -> {
                    released.add(slot);
                    after.within(key)
                            .findFirst()
                            .ifPresent(below -> conflicts.add(
                                    new Conflict.MissingParent(below, slot.at().path())));
                }
                case REFUSED ->
                    conflicts.add(
                            state == ValueState.OVERRIDDEN
                                    ? new Conflict.Overridden(claim)
                                    : new Conflict.WithPerson(slot, claim, requireNonNull(value)));
                case NEEDS_OVERRIDE -> {
                    overwritten.add(claim);
                    after = after.withOverridden(key, true);
                }
                case DEFERRED -> after = after.withOverridden(key, true);
            }
        }

        private void write(Claim winner) {
            NodeKey above = NodeKey.of(slot.holder());
            if (after.overridden().contains(above)) {
                after = after.withOverridden(key, true);
            } else if (after.outdated().contains(above) && !holderExists()) {
                conflicts.add(new Conflict.OutdatedParent(winner, slot.holder()));
            } else if (hasParent()) {
                writes.put(slot, winner);
            } else {
                conflicts.add(new Conflict.MissingParent(winner, slot.holder()));
            }
        }

        /** An undo, a resume and the end of an override bring back the share that people had. */
        private void restoreShare(Claim winner) {
            Optional<Boolean> wasUserOwned = hand.undone().wasUserOwned(key);
            // An entry stays in any case while people have values in it.
            if (on(OwnerEvent.UNDO_SHARE, wasUserOwned.equals(Optional.of(false))) && !slot.hasChildren()) {
                transferred.add(winner);
            }
            boolean returns = wasUserOwned.orElse(false)
                    || (writes.containsKey(slot)
                            && hand.removals().stream()
                                    .anyMatch(
                                            removal -> removal.wasUserOwned(key).orElse(false)));
            if (on(OwnerEvent.READOPT, returns && after.adopter(key).isPresent()) && old == null && value == null) {
                readopted.add(key);
            }
        }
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
}
