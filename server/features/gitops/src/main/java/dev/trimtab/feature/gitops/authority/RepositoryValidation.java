package dev.trimtab.feature.gitops.authority;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.model.TargetId;

/** Refuses settings of repositories that cannot work. */
public record RepositoryValidation(Authorities authorities, RevisionMarks marks) implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.SETTINGS;
    }

    @Override
    public Verdict check(Write write) {
        Candidate.Part system = write.parts().get(TargetId.SYSTEM);
        if (system == null
                || system.edits().stream().noneMatch(edit -> new RulePattern(Repositories.PATH).touches(edit.path()))) {
            return Verdict.ALLOW;
        }
        Repositories before = authorities.repositories(write.system());
        Repositories after = authorities.repositories(write.systemAfter());
        // The files would keep a change that is undone at its deadline, and bring it back.
        for (TargetView view : write.targets().all()) {
            TargetId target = view.snapshot().target();
            if (before.of(target)
                            .filter(one -> one.writesBack() && one.follow() == null)
                            .isPresent()
                    && after.of(target).filter(one -> one.follow() != null).isPresent()
                    && marks.isPending(target)) {
                return new Verdict.Deny(new Failure.FailedPrecondition(
                                "the repository has a change of target " + target
                                        + " that waits for its confirmation; confirm or cancel that before the repository is followed")
                        .asException());
            }
        }
        return Verdict.ofSettings(after.violations(write::model));
    }
}
