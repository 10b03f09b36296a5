package dev.trimtab.feature.gitops.authority;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.command.Check;
import dev.trimtab.core.ownership.Place;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.model.TargetId;

/** Refuses settings of repositories that cannot work. */
public record RepositoryValidation(Authorities authorities) implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.SETTINGS;
    }

    @Override
    public Verdict check(Write write) {
        Candidate.Part system = write.parts().get(TargetId.SYSTEM);
        if (system == null
                || system.edits().stream().noneMatch(edit -> new Place(Repositories.PATH).touches(edit.path()))) {
            return Verdict.ALLOW;
        }
        return Verdict.ofSettings(authorities.repositories(write.systemAfter()).violations(write::model));
    }
}
