package dev.trimtab.feature.gitops.authority;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;

/**
 * Keeps a stop in force where Git owns {@code system}. It gets an override without a deadline, or the next comparison with the files would
 * start the loop again. That override ends when its place is written.
 */
public record StopRecords(Authorities authorities) implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.RECORDS;
    }

    @Override
    public Verdict check(Write write) {
        Candidate.Part system = write.parts().get(TargetId.SYSTEM);
        if (system == null || write.command().dryRun()) {
            return Verdict.ALLOW;
        }
        List<Path> changed = system.edits().stream().map(Edit::path).toList();
        if (!write.source().is(Trait.STOPS)) {
            return new Verdict.Allow(authorities.overrides().endStops(TargetId.SYSTEM, changed));
        }
        var authority = new Authority(TargetId.SYSTEM, authorities.repositories(write.system()), List.of());
        return new Verdict.Allow(changed.stream()
                .filter(authority::isLocked)
                .map(path -> authorities
                        .overrides()
                        .beginStop(
                                TargetId.SYSTEM,
                                new RulePattern(path),
                                write.command().principal().subject()))
                .toList());
    }
}
