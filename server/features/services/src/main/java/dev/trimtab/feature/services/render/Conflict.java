package dev.trimtab.feature.services.render;

import dev.trimtab.claims.Claim;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.model.Path;
import java.util.Optional;

/** Why a claim cannot be met. */
sealed interface Conflict {
    Claim claim();

    /** Another claim of the same priority wants another value, or another place in an ordered list. */
    record WithService(Slot slot, Claim claim, Claim other) implements Conflict {}

    record WithPerson(Slot slot, Claim claim, String value) implements Conflict {}

    /** A node is in another case of the same choice. Its {@code owner} is empty for a person. */
    record OtherCase(Claim claim, Path other, Optional<Claim> owner) implements Conflict {}

    record MissingParent(Claim claim, Path parent) implements Conflict {}

    /** The parent is claimed, and an earlier release did not make it. */
    record OutdatedParent(Claim claim, Path parent) implements Conflict {}

    /** A {@code when} of the target's model does not let the node exist. */
    record NotApplicable(Claim claim) implements Conflict {}

    /** The claim would go, and take a value with it that somebody has set during an override. */
    record Overridden(Claim claim) implements Conflict {}

    record Reordered(Claim claim) implements Conflict {}

    /** The member cannot stand before or after the one that its rule names. */
    record WrongSide(Claim claim, SortKeys.Side side) implements Conflict {}

    /** Instances want the same members in different orders. */
    record OtherOrder(Claim claim) implements Conflict {}

    /** A member returns after a suspension, and may not stand as it did towards {@code other}, which is a person's. */
    record UnknownPosition(Claim claim, NodeKey other) implements Conflict {}

    /** The claim owns a list that gets another member. Its {@code owner} is empty for a person. */
    record InOwnedList(Claim claim, NodeKey member, Optional<Claim> owner) implements Conflict {}
}
