package dev.trimtab.feature.sims;

import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.SnapshotChange;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps a suspension in force where Git or a service owns the SIM card. The suspension gets an override without a deadline, which ends when
 * the card has service again or is deleted. Source: ADR 241.
 */
record SuspensionOverrides(Ownership ownership) implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.RECORDS;
    }

    @Override
    public Verdict check(Write write) {
        List<RecordChange> records = new ArrayList<>();
        write.parts().forEach((target, part) -> {
            if (!write.command().dryRun() && part.change().model().name().equals(SiteCards.MODEL)) {
                records.addAll(write.source().is(Trait.STOPS) ? begun(write, part) : ended(target, part));
            }
        });
        return new Verdict.Allow(records);
    }

    private List<RecordChange> begun(Write write, Candidate.Part part) {
        String author = write.command().principal().subject();
        return part.edits().stream()
                .map(Edit::path)
                .filter(leaf -> !write.command().is(Trait.FROM_FILES) && ownership.wouldBeSetBack(part.before(), leaf))
                .map(leaf -> ownership.overrides().beginStop(part.before().target(), new RulePattern(leaf), author))
                .toList();
    }

    private List<RecordChange> ended(TargetId target, Candidate.Part part) {
        if (part.migrated().isPresent()
                || ownership.overrides().allowingWrites(target).isEmpty()) {
            return List.of();
        }
        Stream<Path> resumed = CardChange.of(new SnapshotChange(part.before(), part.after()), part.edits()).stream()
                .filter(CardChange::givesService)
                .map(CardChange::path);
        Stream<Path> deleted =
                part.edits().stream().filter(Edit.Delete.class::isInstance).map(Edit::path);
        return ownership
                .overrides()
                .endStops(target, Stream.concat(resumed, deleted).toList());
    }
}
