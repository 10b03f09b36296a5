package dev.trimtab.feature.alarms.source;

import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.catalog.ModelCatalog;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SecretPaths;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import java.util.List;

/** Models with known passwords, of which nobody has said whether they are secrets. */
public record ModelAlarms(Models models) implements AlarmSource {

    private static final AlarmType UNMARKED =
            new AlarmType("secrets-not-marked", "Run 'trimtab models secrets MODEL'.");

    @Override
    public String name() {
        return "models";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(UNMARKED);
    }

    @Override
    public void check(Findings findings) {
        for (ModelId id : models.added()) {
            AlarmId alarm = UNMARKED.at(Resource.of(TargetId.SYSTEM, ModelCatalog.entry(id)));
            models.findLoaded(id)
                    .ifPresentOrElse(
                            served -> check(served.model(), alarm, findings), () -> findings.keep(alarm::equals));
        }
    }

    private void check(LoadedModel model, AlarmId alarm, Findings findings) {
        SecretPaths settings = models.secrets(model.id());
        List<String> open = settings.defaults().isPresent()
                ? List.of()
                : model.secretsOf(settings.decided()).beyond(model.root().marks());
        if (!open.isEmpty()) {
            findings.raise(new Finding(
                    alarm,
                    Severity.MAJOR,
                    "Every reader sees the passwords of model " + model.id() + ", such as " + open.getFirst()
                            + ". To hide them, run 'trimtab models secrets "
                            + model.id().name() + "'"));
        }
    }
}
