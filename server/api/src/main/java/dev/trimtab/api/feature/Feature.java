package dev.trimtab.api.feature;

import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.RestExtension;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.port.action.Actions;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.instruments.metrics.Samples;
import dev.trimtab.workflow.runtime.Library;
import java.util.List;

/**
 * What a module adds to the server. It is made from the {@link Platform} when a node begins to lead, and closed when that ends. It may know
 * a model. It knows no other feature; what two of them share is a port of the core.
 */
public interface Feature extends RestExtension, AutoCloseable {
    /** Its rules on who may change what. They are in force before the first request. */
    default List<AdmissionCheck> checks() {
        return List.of();
    }

    /** Its background work, which the supervisor runs. */
    default List<Controller> controllers() {
        return List.of();
    }

    @Override
    default void routes(RestApi api) {}

    /** Adds its functions of workflows, and workflows that run without being configured. */
    default void workflows(Library library) {}

    /** What says which of its faults need somebody. */
    default List<AlarmSource> alarms() {
        return List.of();
    }

    /** Registers its handlers of YANG actions and RPCs. */
    default void actions(Actions actions) {}

    /** Adds its present values to a scrape. */
    default void metrics(Samples samples) {}

    /** Called when its controllers have ended. */
    @Override
    default void close() {}
}
