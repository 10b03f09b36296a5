package dev.trimtab.api.platform;

import dev.trimtab.core.feed.TargetView;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.tree.Edit;
import java.util.Set;

/** Knows the changes that take the service from a subscriber. Nothing automatic may delay or undo one. Thread-safe. */
public interface Suspensions {
    /** Whether the targets of a model can have any. */
    boolean arePossibleIn(LoadedModel model);

    /** Whether an edit of such a target is one. */
    boolean includes(Edit edit);

    /** The paths of the entries that have no service on purpose. */
    Set<String> suspended(TargetView target);

    /** Whether the core of such a target reports devices that still have their settings from before a change. */
    boolean hasOutdatedSessions(TargetView target);
}
