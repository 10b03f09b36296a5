package dev.trimtab.queries.event;

import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changeset.ChangeSet;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Something that happened, or that is so, as far as one principal may know it. */
public sealed interface Event {

    /** A transaction, in the order of the log. It comes once, after its changes can be read, and without them. */
    record Committed(History.Entry entry) implements Event {}

    /** The events up to {@code transaction} are lost, so the client has to read everything again. */
    record Missed(long transaction) implements Event {}

    /** A backend's result for one of the newest transactions. */
    record Answered(TargetResult result) implements Event {}

    /**
     * A target is new, has another model, or its state has changed.
     *
     * @param state what {@code /system/targets/target/state} says, as JSON; empty where there is none that the principal may see
     */
    record TargetChanged(TargetSnapshot target, Optional<String> state) implements Event {}

    /** A target is no longer there for the principal. */
    record TargetGone(TargetId target) implements Event {}

    /**
     * The state that a target's backend reports has changed.
     *
     * @param more whether more has changed than the event lists
     */
    record Reported(TargetId target, Instant time, List<Edit> edits, boolean more) implements Event {}

    /** A model is new, or its state has changed; {@code state} as above, of {@code /system/models/model/state}. */
    record ModelChanged(ModelDescription model, Optional<String> state) implements Event {}

    /** A model is no longer served. */
    record ModelGone(ModelId model) implements Event {}

    /** A change set of the principal is new, or was edited. */
    record ChangeSetChanged(ChangeSet set) implements Event {}

    /** A change set of the principal was committed or discarded, or has expired. */
    record ChangeSetGone(String id) implements Event {}

    /** A change request that the principal may see is new, or has another decision or status. */
    record RequestChanged(String id, String status) implements Event {}

    /** Such a request was removed. */
    record RequestGone(String id) implements Event {}

    /** The initial state is complete. The events that follow are changes after {@code transaction}. */
    record Ready(long transaction) implements Event {}
}
