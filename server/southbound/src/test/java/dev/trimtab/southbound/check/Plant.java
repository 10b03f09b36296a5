package dev.trimtab.southbound.check;

import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.loop.BackendLoop;
import dev.trimtab.southbound.loop.BackendState;
import dev.trimtab.southbound.loop.Event;
import dev.trimtab.southbound.records.BackendHistory;
import dev.trimtab.southbound.records.LoggedChange;
import java.time.Instant;

/** The seams at which a {@link PlantedFault} makes the server look wrong. Each method leaves things as they are by default. */
public interface Plant {
    Plant NONE = new Plant() {};

    /** The Set that reaches the device. */
    default BackendChange sent(BackendChange change) {
        return change;
    }

    /** What the device has after a Set that should lead from one configuration to the other. */
    default Values written(Values before, Values after) {
        return after;
    }

    /** The past as the planner finds it. */
    default BackendHistory recalled(BackendHistory history) {
        return history;
    }

    /** A waiting change as delivery finds it. */
    default LoggedChange delivered(LoggedChange change) {
        return change;
    }

    /** Whether the store keeps a record. */
    default boolean stores(String key) {
        return true;
    }

    /** One step of the loop. */
    default BackendLoop.Step stepped(BackendState state, Event event, Instant now) {
        return BackendLoop.step(state, event, now);
    }

    default Told told(Told told) {
        return told;
    }

    default Told.State shown(Told.State state) {
        return state;
    }
}
