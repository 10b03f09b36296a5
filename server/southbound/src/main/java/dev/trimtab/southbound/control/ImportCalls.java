package dev.trimtab.southbound.control;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Inspection;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.ImportPlan;
import dev.trimtab.southbound.observe.Read;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The calls of an import at one backend. They block. */
public record ImportCalls(BackendController of) {
    /** From now on, a value of the device is drift where the import has found the default in use. */
    public void noteImport(TargetSnapshot after, List<Path> paths) {
        List<Path> places =
                ImportPlan.places(after, paths).stream().map(Instance::path).toList();
        of.records().imports().add(after.revision(), places.isEmpty() ? List.of(Path.ROOT) : places);
        of.records()
                .partial()
                .forget(after.revision(), entry -> places.isEmpty() || Nodes.isWithin(entry, Set.copyOf(places)));
    }

    public DeviceConfiguration discover(TargetSnapshot present) {
        return ask(() -> of.running().drivers().get().discover(present));
    }

    /** A device needs no notice. */
    public void prepareImport(String json) {
        ask(() -> {
            Optional<Inspection> inspection = of.running().backend().inspection();
            if (inspection.isPresent()) {
                inspection.get().prepareImport(json);
            }
            return json;
        });
    }

    public String importProgress() {
        return ask(() -> {
            Optional<Inspection> inspection = of.running().backend().inspection();
            return inspection.isPresent() ? inspection.get().progress() : "";
        });
    }

    private static <T> T ask(Read<T> question) {
        try {
            return question.get();
        } catch (BackendRefusedException e) {
            throw new Failure.Unsupported("the backend does not tell what it has configured: " + e.getMessage())
                    .asException();
        } catch (BackendUnavailableException e) {
            throw new Failure.Unavailable("the backend (" + e.getMessage() + ")", Duration.ofSeconds(1)).asException();
        }
    }
}
