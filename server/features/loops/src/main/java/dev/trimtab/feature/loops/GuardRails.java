package dev.trimtab.feature.loops;

import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.WriteCheck;
import dev.trimtab.core.changeset.ChangeSet;
import dev.trimtab.core.changeset.ChangeSets;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.RecordChangedException;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.target.SystemSection;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.Targets;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Keeps each loop's changes inside its rules, and holds a loop off the leaves that others change. Thread-safe. See ADR 62. */
final class GuardRails implements WriteCheck {
    /** A hold that is younger is not written again, so that many writers of one leaf do not contend for its record. */
    private static final Duration HOLD_PRECISION = Duration.ofSeconds(1);

    private final SystemSection<SortedMap<String, Loop>> section;
    private final RecordStore store;
    private final Targets targets;
    private final ChangeSets changeSets;
    private final Refusals refusals;

    /** Ends the build of a change that is to become a change set. That writes to the store, so it is left to the caller's thread. */
    private static final class ProposalWanted extends FailureException {
        private final transient List<Operation> operations;

        ProposalWanted(List<LeafChange> changes) {
            super(new Failure.FailedPrecondition("the loop only proposes"));
            this.operations = changes.stream().map(LeafChange::operation).toList();
        }
    }

    GuardRails(
            SystemSection<SortedMap<String, Loop>> section,
            RecordStore store,
            Targets targets,
            ChangeSets changeSets,
            Refusals refusals) {
        this.section = section;
        this.store = store;
        this.targets = targets;
        this.changeSets = changeSets;
        this.refusals = refusals;
    }

    @Override
    public List<RecordChange> check(Write write) {
        Map<String, Loop> loops = section.in(write.system());
        Loop own = loops.get(write.command().principal().subject());
        if (own != null) {
            return write.parts().isEmpty() ? List.of() : ofLoop(own, write);
        }
        Candidate.Part system = write.parts().get(TargetId.SYSTEM);
        if (system != null) {
            LoopValidation.check(
                    loops, section.in(system.tip().getRootNode().dataAfter()), target -> write.model(target, targets));
        }
        List<RecordChange> holds = new ArrayList<>();
        for (Loop loop : loops.values()) {
            write.parts().forEach((target, part) -> {
                if (loop.targets().contains(target)) {
                    hold(loop, part, write).ifPresent(holds::add);
                }
            });
        }
        return holds;
    }

    /** To commit the loop's own proposal is to agree with it. */
    private Optional<RecordChange> hold(Loop loop, Candidate.Part part, Write write) {
        Set<Path> places = part.edits().stream()
                .map(Edit::path)
                .filter(path ->
                        loop.rules().stream().anyMatch(rule -> rule.leaves().overlaps(path)))
                .collect(Collectors.toSet());
        if (places.isEmpty() || loop.hold().isZero() || ChangeSets.commitsProposal(write.command(), loop.name())) {
            return Optional.empty();
        }
        Marks holds = Marks.holds(store, loop, part.tree().target());
        places.removeIf(place ->
                holds.covering(place, write.time().minus(HOLD_PRECISION)).isPresent());
        return places.isEmpty()
                ? Optional.empty()
                : Optional.of(holds.with(places, write.command().principal().subject(), write.time(), loop.hold()));
    }

    private List<RecordChange> ofLoop(Loop loop, Write write) {
        if (loop.mode() == Loop.Mode.PAUSED) {
            throw loop.refusal("paused", "", "it is paused");
        }
        List<LeafChange> all = new ArrayList<>();
        List<RecordChange> records = new ArrayList<>();
        write.parts().forEach((target, part) -> {
            List<LeafChange> changes = owned(loop, part);
            all.addAll(changes);
            check(loop, target, changes, write).ifPresent(records::add);
        });
        if (loop.mode() == Loop.Mode.PROPOSE && !write.command().dryRun()) {
            throw new ProposalWanted(all);
        }
        return records;
    }

    private static List<LeafChange> owned(Loop loop, Candidate.Part part) {
        TargetId target = part.tree().target();
        if (!loop.targets().contains(target)) {
            throw loop.refusal("not-owned", "", "it has no rules for target " + target);
        }
        List<LeafChange> changes = new ArrayList<>();
        for (Edit edit : part.edits()) {
            boolean isNear =
                    loop.rules().stream().anyMatch(rule -> rule.leaves().overlaps(edit.path()));
            // An edit may hold more than the loop can read, so only its place is named.
            List<LeafChange> leaves = isNear ? LeafChange.of(part, edit) : List.of();
            if (leaves.isEmpty()
                    || leaves.stream()
                            .anyMatch(leaf -> loop.ruleOf(target, leaf.path()).isEmpty())) {
                throw loop.refusal("not-owned", "", "no rule lets it change " + edit.path());
            }
            changes.addAll(leaves);
        }
        return changes;
    }

    /** Returns the record that notes the changes, if a rule limits how often they are made. */
    private Optional<RecordChange> check(Loop loop, TargetId target, List<LeafChange> changes, Write write) {
        // First the tree, then the holds: a change that the tree shows has its hold in the store.
        TargetSnapshot committed = targets.require(target).snapshot();
        Marks holds = Marks.holds(store, loop, target);
        Marks writes = Marks.writes(store, loop, target);
        Instant now = write.time();
        Set<Path> timed = new HashSet<>();
        for (LeafChange change : changes) {
            if (!write.command().dryRun() && !change.startsFrom(committed)) {
                throw new RecordChangedException(holds.key());
            }
            Path leaf = change.path();
            Rule rule = loop.ruleOf(target, leaf).orElseThrow();
            holds.covering(leaf, now.minus(loop.hold())).ifPresent(mark -> {
                throw loop.refusal(
                        "held",
                        rule.name(),
                        mark.by() + " has changed " + leaf + ", which holds the loop off until "
                                + until(mark, loop.hold()));
            });
            loop.stops().forEach(stop -> stop.check(loop, target, leaf, targets));
            rule.check(loop, change);
            if (!rule.minInterval().isZero()) {
                writes.covering(leaf, now.minus(rule.minInterval())).ifPresent(mark -> {
                    throw loop.refusal(
                            "too-soon",
                            rule.name(),
                            leaf + " may not change again before " + until(mark, rule.minInterval()));
                });
                timed.add(leaf);
            }
        }
        return timed.isEmpty()
                ? Optional.empty()
                : Optional.of(writes.with(timed, loop.name(), now, loop.longestInterval()));
    }

    private static Instant until(Marks.Mark mark, Duration wait) {
        return mark.time().plus(wait).truncatedTo(ChronoUnit.MILLIS);
    }

    @Override
    public FailureException refused(Command command, FailureException refusal) {
        if (refusal instanceof ProposalWanted wanted) {
            ChangeSet set = changeSets.propose(command.principal(), command.comment(), wanted.operations);
            return new Failure.Proposed(command.principal().subject(), set.id()).asException();
        }
        if (refusal.failure() instanceof Failure.GuardRail rail && !command.dryRun()) {
            refusals.add(rail);
        }
        return refusal;
    }
}
