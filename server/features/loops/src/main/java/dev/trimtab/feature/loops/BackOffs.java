package dev.trimtab.feature.loops;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.reviews.changeset.SubmittedSets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Notes where others change the leaves of loops. To cancel a commit is to change them too. */
record BackOffs(SystemSection<SortedMap<String, Loop>> section, MarkStore marks, Targets targets)
        implements AdmissionCheck {
    /** A back-off that is younger is not written again, so that many writes of one leaf cost few records. */
    private static final Duration BACK_OFF_PRECISION = Duration.ofSeconds(1);

    @Override
    public Check place() {
        return Check.RECORDS;
    }

    @Override
    public Verdict check(Write write) {
        Map<String, Loop> loops = section.in(write.system());
        Principal by = write.command().principal();

        if (write.command().dryRun() || write.source().is(Trait.UNATTENDED) || loops.containsKey(by.subject())) {
            return Verdict.ALLOW;
        }
        List<RecordChange> backOffs = new ArrayList<>();
        for (Loop loop : loops.values()) {
            write.parts().forEach((target, part) -> {
                if (loop.targets().contains(target)) {
                    backOff(loop, part, write).ifPresent(backOffs::add);
                }
            });
        }
        return new Verdict.Allow(backOffs);
    }

    @Override
    public List<String> disturbedBy(Principal reader, TargetSnapshot target, LoadedModel next) {
        return section.in(targets).values().stream()
                .filter(loop ->
                        loop.targets().contains(target.target()) && !loop.hold().isZero())
                .map(loop -> "The migration counts as a change of all values, so the loop " + loop.name()
                        + " leaves them alone for " + loop.hold().toSeconds() + " seconds.")
                .toList();
    }

    /** To commit the loop's own proposal is to agree with it. */
    private Optional<RecordChange> backOff(Loop loop, Candidate.Part part, Write write) {
        Set<Path> places = part.edits().stream()
                .map(Edit::path)
                .filter(path ->
                        loop.rules().stream().anyMatch(rule -> rule.leaves().overlaps(path)))
                .collect(Collectors.toSet());
        if (places.isEmpty() || loop.hold().isZero() || SubmittedSets.isCommittedBy(write.command(), loop.name())) {
            return Optional.empty();
        }
        Marks backOffs = marks.holds(loop, part.tree().target());
        places.removeIf(place ->
                backOffs.covering(place, write.time().minus(BACK_OFF_PRECISION)).isPresent());
        return places.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        marks.add(backOffs, places, write.command().principal().subject(), write.time(), loop.hold()));
    }
}
