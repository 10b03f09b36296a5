package dev.trimtab.core.admission;

import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses a path in the settings of a connection that names no node of the target's model, and so would have no effect. */
final class ConnectionPathCheck implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.SETTINGS;
    }

    @Override
    public Verdict check(Write write) {
        List<Violation> violations = new ArrayList<>();
        for (TargetSettings target : write.changedSettings()) {
            List<RulePattern> paths = target.backends().values().stream()
                    .flatMap(one -> Stream.of(
                            one.drift().strictPaths(),
                            one.drift().hashedPaths(),
                            one.drift().notCompared(),
                            one.telemetry().paths()))
                    .flatMap(List::stream)
                    .toList();
            target.backends().values().stream()
                    .map(ConnectionSettings::drift)
                    .filter(drift -> !drift.readsBack())
                    .flatMap(drift -> drift.hashedPaths().stream())
                    .forEach(
                            path -> violations.add(violation(target, path, "is a hashed-path, which needs read-back")));
            Optional<LoadedModel> model = paths.isEmpty() ? Optional.empty() : write.model(target.target());
            for (RulePattern path : paths) {
                if (path.path().hasWildcard()) {
                    violations.add(violation(target, path, "has a wildcard; leave a key out to mean all entries"));
                } else if (model.isPresent() && path.node(model.get()).isEmpty()) {
                    violations.add(violation(target, path, "is no node of " + target.model()));
                }
            }
        }
        return Verdict.ofSettings(violations);
    }

    private static Violation violation(TargetSettings target, RulePattern path, String problem) {
        return new Violation(
                TargetCatalog.entry(target.target()),
                "rule-path",
                path.toString(),
                path + " " + problem,
                "rule-without-effect");
    }
}
