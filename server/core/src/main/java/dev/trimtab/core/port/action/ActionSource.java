package dev.trimtab.core.port.action;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.SchemaAction;
import java.util.Optional;

/** Implements actions that are not known beforehand, as plugins and adapters do. Thread-safe. */
@FunctionalInterface
public interface ActionSource {
    /** The handler of an action in the model of a target; empty if it has none. Does not block. */
    Optional<ActionHandler> find(TargetSnapshot target, SchemaAction action);
}
