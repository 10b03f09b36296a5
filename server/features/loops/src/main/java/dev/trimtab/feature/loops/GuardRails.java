package dev.trimtab.feature.loops;

import com.google.common.base.Ascii;
import dev.trimtab.api.restore.BackgroundWork;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Control;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.RecordChangedException;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.secret.SecretForms;
import dev.trimtab.reviews.changerequest.ApprovalGate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Keeps each loop's changes inside its rules, and keeps a loop off the leaves that others change. Thread-safe. See ADR 62. */
final class GuardRails implements AdmissionCheck {
    /** How long a commit of a loop may wait for its confirmation, and so keep people out. */
    private static final Duration LOCK_MAX = Duration.ofMinutes(10);

    private static final int VALUE_MAX = 100;

    private final SystemSection<SortedMap<String, Loop>> section;
    private final MarkStore marks;
    private final Targets targets;
    private final ApprovalGate gate;
    private final Refusals refusals;
    private final RecordStore store;

    GuardRails(
            SystemSection<SortedMap<String, Loop>> section,
            MarkStore marks,
            Targets targets,
            ApprovalGate gate,
            Refusals refusals,
            RecordStore store) {
        this.store = store;
        this.section = section;
        this.marks = marks;
        this.targets = targets;
        this.gate = gate;
        this.refusals = refusals;
    }

    @Override
    public Check place() {
        return Check.GUARD_RAILS;
    }

    /** A loop decides only on its own commits, and on nothing while it is paused. */
    @Override
    public void check(Control control) {
        Loop loop = section.in(targets).get(control.principal().subject());
        if (loop == null) {
            return;
        }
        if (control.kind() == Control.Kind.STEER) {
            throw new Failure.Denied(loop.name() + " may not start or steer instances of workflow " + control.author()
                            + ": a workflow would act outside the guard rails of the loop")
                    .asException();
        }
        requireNotPaused(loop);
        if (control.kind() == Control.Kind.CALL) {
            throw loop.refusal("not-owned", "", "it may not call actions, since no rule bounds what they do");
        }
        if (!control.author().equals(loop.name())) {
            throw loop.refusal("not-owned", "", "it may not " + control.kind().verb() + " a commit of somebody else");
        }
        requireShortLock(loop, control.duration());
    }

    private void requireNotPaused(Loop loop) {
        requireNotPaused(loop, () -> "");
    }

    private void requireNotPaused(Loop loop, Supplier<String> wish) {
        if (BackgroundWork.LOOPS.isPaused(store)) {
            throw loop.refusal(
                    "paused",
                    "",
                    "all loops are paused since the restore, until 'trimtab restore-report resume loops'" + wish.get());
        }
        if (loop.mode() == Loop.Mode.PAUSED) {
            throw loop.refusal("paused", "", "it is paused" + wish.get());
        }
    }

    private static void requireShortLock(Loop loop, Duration duration) {
        if (duration.compareTo(LOCK_MAX) > 0) {
            throw loop.refusal("lock", "", "it may lock a target for " + LOCK_MAX.toMinutes() + " minutes at most");
        }
    }

    /** A confirmed commit locks every target that it names. */
    private void checkLock(Loop loop, Write write, Confirmation confirmation) {
        requireNotPaused(loop);
        if (!write.parts().keySet().containsAll(write.named())) {
            throw loop.refusal("lock", "", "it may not lock a target in which it changes nothing");
        }
        requireShortLock(loop, confirmation.within());
        for (TargetId target : write.named()) {
            if (!marks.holds(loop, target)
                    .after(write.time().minus(loop.hold()))
                    .isEmpty()) {
                throw loop.refusal(
                        "lock", "", "it may not lock target " + target + " while it backs off from a leaf there");
            }
        }
    }

    @Override
    public Verdict check(Write write) {
        Map<String, Loop> loops = section.in(write.system());
        Loop own = loops.get(write.command().principal().subject());
        if (own != null) {
            Optional.ofNullable(write.command().confirmation()).ifPresent(wanted -> checkLock(own, write, wanted));
            return write.parts().isEmpty() ? Verdict.ALLOW : ofLoop(own, write);
        }
        return Verdict.ALLOW;
    }

    private Verdict ofLoop(Loop loop, Write write) {
        requireNotPaused(loop, () -> wish(loop, write));
        List<LeafChange> all = new ArrayList<>();
        List<RecordChange> records = new ArrayList<>();
        write.parts().forEach((target, part) -> {
            if (part.change().isOnlyRendered()) {
                return;
            }
            List<LeafChange> changes = owned(loop, part);
            all.addAll(changes);
            check(loop, target, changes, write).ifPresent(records::add);
        });
        return loop.mode() == Loop.Mode.PROPOSE
                ? gate.refer(write, all.stream().map(LeafChange::operation).toList())
                : new Verdict.Allow(records);
    }

    /** Says what a paused loop would change, so that people can judge it before they let it go on. Names only leaves of its rules. */
    private static String wish(Loop loop, Write write) {
        List<LeafChange> changes = write.parts().values().stream()
                .flatMap(part -> part.requestedEdits().stream()
                        .filter(edit -> loop.rules().stream()
                                .anyMatch(rule -> rule.leaves().overlaps(edit.path())))
                        .flatMap(edit -> LeafChange.of(part, edit).stream()))
                .filter(leaf -> loop.ruleOf(leaf.target(), leaf.path()).isPresent())
                .toList();
        if (changes.isEmpty()) {
            return "";
        }
        LeafChange first = changes.getFirst();
        String value = first.schema().isSecret()
                ? "another secret"
                : SecretForms.masked(Objects.requireNonNullElse(first.after(), "nothing"));
        return "; it wanted to set " + first.path() + " of " + first.target() + " to "
                + Ascii.truncate(value, VALUE_MAX, "...")
                + (changes.size() > 1 ? ", and to change " + (changes.size() - 1) + " more" : "");
    }

    private static List<LeafChange> owned(Loop loop, Candidate.Part part) {
        TargetId target = part.tree().target();
        if (!loop.targets().contains(target)) {
            throw loop.refusal("not-owned", "", "it has no rules for target " + target);
        }
        List<LeafChange> changes = new ArrayList<>();
        for (Edit edit : part.requestedEdits()) {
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
        // First the tree, then the back-offs: a change that the tree shows has its back-off in the store.
        TargetSnapshot committed = targets.require(target).snapshot();
        Marks backOffs = marks.holds(loop, target);
        Marks writes = marks.writes(loop, target);
        Instant now = write.time();
        Set<Path> timed = new HashSet<>();
        for (LeafChange change : changes) {
            if (!write.command().dryRun() && !change.startsFrom(committed)) {
                throw new RecordChangedException(backOffs.key());
            }
            Path leaf = change.path();
            Rule rule = loop.ruleOf(target, leaf).orElseThrow();
            backOffs.covering(leaf, now.minus(loop.hold())).ifPresent(mark -> {
                throw loop.refusal(
                        "held",
                        rule.name(),
                        mark.by() + " has changed " + leaf + ", so the loop backs off until "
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
                : Optional.of(marks.add(writes, timed, loop.name(), now, loop.longestInterval()));
    }

    private static Instant until(Marks.Mark mark, Duration wait) {
        return mark.time().plus(wait).truncatedTo(ChronoUnit.MILLIS);
    }

    @Override
    public void denied(Failure failure) {
        if (failure instanceof Failure.GuardRail rail) {
            refusals.add(rail);
        }
    }
}
