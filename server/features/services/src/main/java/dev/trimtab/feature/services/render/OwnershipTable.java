package dev.trimtab.feature.services.render;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableMap;
import dev.trimtab.claims.NodeKey;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rules of ownership, as tables of states and events. {@link Resolution} finds the events of a command, and the manual prints the tables. */
public final class OwnershipTable {
    private static final Logger log = LoggerFactory.getLogger(OwnershipTable.class);

    private OwnershipTable() {}

    /** Who has a leaf, a list entry, a presence container or one value of a leaf-list. */
    public enum Owner {
        NOBODY,
        PERSON,
        SERVICE,
        /** A person and a service. */
        SHARED,
        /** A service that has taken it over from a person, and can give it back. */
        ADOPTED;

        boolean includesPerson() {
            return this == PERSON || this == SHARED || this == ADOPTED;
        }
    }

    /** A command can cause several. They apply in this order, and leave any other owner as it is. */
    public enum OwnerEvent {
        DETACH("the instance is detached", ImmutableMap.of(Owner.SERVICE, Owner.SHARED, Owner.ADOPTED, Owner.SHARED)),
        SHARE(
                "a followed file contains the value, an undo restores it, or an import finds the device's original value",
                ImmutableMap.of(Owner.SERVICE, Owner.SHARED, Owner.ADOPTED, Owner.SHARED)),
        ADOPTER_LEAVES("the adopting instance releases the value", ImmutableMap.of(Owner.ADOPTED, Owner.SERVICE)),
        GIVE_BACK("`adopt` is unset, or the adoption is undone", ImmutableMap.of(Owner.ADOPTED, Owner.SHARED)),
        CLAIM(
                "the first instance claims the value",
                ImmutableMap.of(Owner.NOBODY, Owner.SERVICE, Owner.PERSON, Owner.SHARED)),
        ADOPT("an instance with `adopt` claims the value", ImmutableMap.of(Owner.SHARED, Owner.ADOPTED)),
        KEEP(
                "a person sets the leaf in the transaction that releases it",
                ImmutableMap.of(Owner.SERVICE, Owner.SHARED)),
        RELEASE(
                "the last instance releases the value",
                ImmutableMap.of(Owner.SERVICE, Owner.NOBODY, Owner.SHARED, Owner.PERSON)),
        WITHDRAW(
                "a person gives up their share",
                ImmutableMap.of(Owner.SHARED, Owner.SERVICE, Owner.ADOPTED, Owner.SERVICE)),
        UNDO_SHARE(
                "the change that gave a person the share is undone",
                ImmutableMap.of(Owner.SHARED, Owner.SERVICE, Owner.ADOPTED, Owner.SERVICE)),
        READOPT("an undo or a resume restores an adopted value", ImmutableMap.of(Owner.SERVICE, Owner.ADOPTED));

        private final String text;
        private final ImmutableMap<Owner, Owner> next;

        OwnerEvent(String text, ImmutableMap<Owner, Owner> next) {
            this.text = text;
            this.next = next;
        }

        public String text() {
            return text;
        }

        public Map<Owner, Owner> cells() {
            return next;
        }
    }

    /** What protects the present value. */
    public enum ValueState {
        /** Only services own it, or one has adopted it. */
        SERVICE,
        /** A person has a share in it. */
        SHARED,
        /** A person has changed or deleted it during an override. */
        OVERRIDDEN
    }

    public enum Outcome {
        STAYS("stays"),
        WRITTEN("the service's value is written"),
        DELETED("is deleted"),
        REFUSED("refused"),
        NEEDS_OVERRIDE("needs an override"),
        DEFERRED("the service's value is written once no override applies");

        private final String text;

        Outcome(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /** A command causes at most one. A missing cell cannot occur. */
    public enum ValueEvent {
        AGREE("the value already matches the service", Outcome.STAYS, Outcome.STAYS, Outcome.STAYS),
        CHANGE("the service needs a different value", Outcome.WRITTEN, Outcome.REFUSED, Outcome.DEFERRED),
        EDIT(
                "a person changes or deletes the value",
                Outcome.NEEDS_OVERRIDE,
                Outcome.NEEDS_OVERRIDE,
                Outcome.NEEDS_OVERRIDE),
        WITHDRAW("a person gives up their share", Outcome.WRITTEN, Outcome.WRITTEN, Outcome.WRITTEN),
        RESTORE("the override ends", null, null, Outcome.WRITTEN),
        RECOVER("a recovery finds a conflicting value that a person has set", Outcome.DEFERRED, Outcome.DEFERRED, null),
        RELEASE("the last instance releases the value", Outcome.DELETED, Outcome.STAYS, Outcome.REFUSED),
        AUTOMATIC_RELEASE("the last instance releases the value in an automatic undo", null, null, Outcome.DELETED);

        private final String text;
        private final ImmutableMap<ValueState, Outcome> outcomes;

        ValueEvent(String text, @Nullable Outcome ofService, @Nullable Outcome shared, @Nullable Outcome overridden) {
            var cells = ImmutableMap.<ValueState, Outcome>builder();
            Optional.ofNullable(ofService).ifPresent(outcome -> cells.put(ValueState.SERVICE, outcome));
            Optional.ofNullable(shared).ifPresent(outcome -> cells.put(ValueState.SHARED, outcome));
            Optional.ofNullable(overridden).ifPresent(outcome -> cells.put(ValueState.OVERRIDDEN, outcome));
            this.text = text;
            this.outcomes = cells.buildOrThrow();
        }

        public String text() {
            return text;
        }

        public Map<ValueState, Outcome> cells() {
            return outcomes;
        }
    }

    static Owner next(Owner owner, OwnerEvent event, NodeKey node) {
        Owner next = event.cells().get(owner);
        if (next == null) {
            return owner;
        }
        trace(event, owner, next, node);
        return next;
    }

    static Outcome outcome(ValueState state, ValueEvent event, NodeKey node) {
        Outcome outcome = requireNonNull(event.cells().get(state), () -> event + " cannot occur in the state " + state);
        trace(event, state, outcome, node);
        return outcome;
    }

    private static void trace(Enum<?> event, Enum<?> state, Enum<?> result, NodeKey node) {
        log.atTrace()
                .addKeyValue("cause", event)
                .addKeyValue("from", state)
                .addKeyValue("to", result)
                .addKeyValue("object", node)
                .log("ownership");
    }
}
