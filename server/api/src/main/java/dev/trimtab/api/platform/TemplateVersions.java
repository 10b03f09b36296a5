package dev.trimtab.api.platform;

import dev.trimtab.workflow.Effect;
import java.util.Collection;
import java.util.List;

/** Gives a new version of a service's template to some targets before the others. Thread-safe. */
public interface TemplateVersions {
    /** What makes these targets, too, get their values from the new version. */
    Effect.Write give(String service, String template, Collection<String> targets);

    /** What makes it the only version. */
    List<Effect.Write> adopt(String service, String template);

    /**
     * Whether some targets have another version than the rest.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code NotFound} if there is no such service
     */
    boolean hasTwo(String service);
}
