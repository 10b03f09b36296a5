package dev.trimtab.workflow.runtime;

import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.history.SecretHolder;
import dev.trimtab.engine.failure.Failure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Erases the secrets that instances were given in their input, or got in an answer. An instance that has not ended could write them again. */
final class InstanceErasure implements SecretHolder {

    private final Instances instances;

    InstanceErasure(Instances instances) {
        this.instances = instances;
    }

    @Override
    public List<String> erase(UnaryOperator<String> masking, boolean dryRun) {
        List<String> found = new ArrayList<>();
        for (Instances.Kept kept : instances.all()) {
            String name = "the workflow instance " + kept.instance().id();
            String json = new String(kept.record().value(), StandardCharsets.UTF_8);
            String masked = masking.apply(json);
            if (!masked.equals(json)) {
                if (kept.instance().ended() == null) {
                    throw new Failure.FailedPrecondition(
                                    name
                                            + " has the secrets, and could write them again; let it end or cancel it, then erase again")
                            .asException();
                }
                if (!dryRun
                        && !instances.commit(List.of(
                                RecordChange.replace(kept.record(), masked.getBytes(StandardCharsets.UTF_8))))) {
                    throw new Failure.FailedPrecondition(name + " has changed meanwhile; erase again").asException();
                }
                found.add(name);
            }
        }
        return found;
    }
}
