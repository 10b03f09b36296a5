package dev.trimtab.southbound.apply;

import dev.trimtab.core.authz.BackendText;
import dev.trimtab.core.log.Skipped;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.plan.route.Backlog;
import dev.trimtab.southbound.plan.route.Goal;
import dev.trimtab.southbound.records.BackendContext;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Records a backend's answers as the results of transactions. */
public record ResultRecorder(BackendContext context) {
    private static final Logger log = LoggerFactory.getLogger(ResultRecorder.class);

    /**
     * Records that the device has a change and waits for its confirmation. The result is marked as isolated, so that the store keeps the
     * previous revision.
     */
    public void provisional(TargetSnapshot sent, Evidence evidence, boolean outlastsSession)
            throws InterruptedException {
        add(Stream.of(result(
                        sent.transaction(),
                        sent.revision(),
                        evidence.status(),
                        joined(evidence.remark(), TimedCommits.remark(outlastsSession)))
                .isolated()));
    }

    /** Whether a confirmation of the same revision would replace a refusal. */
    public boolean isUnconfirmed(TargetSnapshot sent) {
        return context.results()
                .noted(sent.transaction(), context.id())
                .filter(noted -> !noted.status().isConfirmation() && !noted.isIsolated())
                .isPresent();
    }

    /** Records the results of single transactions, whatever becomes of the others. */
    public void arrived(Goal goal, List<Backlog.Step> steps, Evidence evidence) throws InterruptedException {
        arrived(steps, Backlog.carriedBy(goal.to().revision(), goal.steps()), evidence);
    }

    private void arrived(List<Backlog.Step> steps, List<Revision> carried, Evidence evidence)
            throws InterruptedException {
        add(steps.stream().filter(step -> carried.contains(step.revision())).map(step -> {
            Evidence own = evidence.about(step.touched());
            return result(step.transaction(), step.revision(), own.status(), own.remark())
                    .isolated();
        }));
    }

    /**
     * Records that the backend has confirmed a goal.
     *
     * @param refusals of single transactions on the way, which are recorded together with it
     */
    public void confirmed(
            Goal goal, List<Backlog.Step> steps, Evidence all, String remark, Stream<TargetResult> refusals)
            throws InterruptedException {
        TargetSnapshot sent = goal.to();
        Revision revision = sent.revision();

        List<Revision> carried = Backlog.carriedBy(revision, steps);
        arrived(
                steps.stream()
                        .filter(step -> step.revision().compareTo(revision) < 0
                                && !all.about(step.touched()).remark().isEmpty())
                        .toList(),
                carried,
                all);
        // The goal may be newer than the backlog, which then has no step for it.
        Evidence own = Stream.concat(goal.steps().stream(), steps.stream())
                .filter(step ->
                        step.revision().equals(revision) && !step.touched().isEmpty())
                .findFirst()
                .map(step -> all.about(step.touched()))
                .orElse(all);
        Revision first = steps.isEmpty() ? revision : steps.getFirst().revision();
        var confirmation = result(sent.transaction(), revision, own.status(), joined(own.remark(), remark))
                .skipping(Skipped.before(revision, carried));
        add(Stream.concat(
                Stream.of(confirmation),
                refusals.filter(refusal -> refusal.revision().compareTo(first) >= 0)));
        boolean isApplied = own.isApplied();
        log.atLevel(isApplied && context.results().repeats(sent.transaction()) ? Level.DEBUG : Level.INFO)
                .addKeyValue("target", context.id())
                .addKeyValue("transaction", sent.transaction())
                .addKeyValue("revision", revision.value())
                .log(isApplied ? "applied by the backend" : "accepted by the backend");
    }

    public static String joined(String one, String other) {
        return one.isEmpty() || other.isEmpty() ? one + other : one + "; " + other;
    }

    /**
     * Records that the backend has refused a goal.
     *
     * @param hasArrived selects the transactions that the backend has all the same
     */
    public void refused(Goal goal, String reason, LongPredicate hasArrived) throws InterruptedException {
        TargetSnapshot sent = goal.to();
        String masked = sent.masked(reason);
        Stream<Backlog.Step> earlier = goal.steps().stream()
                .skip(Math.max(0, goal.steps().size() - TargetResult.KEPT))
                .filter(step -> step.revision().compareTo(sent.revision()) < 0);
        List<Path> newest = goal.steps().stream()
                .filter(step -> step.revision().equals(sent.revision()))
                .findFirst()
                .map(Backlog.Step::touched)
                .orElse(List.of(Path.ROOT));
        add(Stream.concat(earlier, Stream.of(new Backlog.Step(sent.revision(), sent.transaction(), newest)))
                .filter(step -> !hasArrived.test(step.transaction()))
                .map(step -> result(step.transaction(), step.revision(), TargetResult.Status.REFUSED, masked)
                        .because(reasonsAt(step.touched(), sent))));
    }

    private List<BackendText> reasonsAt(List<Path> edited, TargetSnapshot sent) {
        return context.accounting().reasonsAt(edited).stream()
                .map(one -> new BackendText(one.about(), sent.masked(one.words())))
                .toList();
    }

    public TargetResult result(long transaction, Revision revision, TargetResult.Status status, String message) {
        return new TargetResult(
                context.id(),
                transaction,
                revision,
                status,
                context.clock().instant(),
                context.report().masked(message));
    }

    public void add(Stream<TargetResult> results) throws InterruptedException {
        context.results().add(results.filter(result -> result.index() > 0).toList());
    }
}
