package dev.trimtab.southbound.reconcile;

import dev.trimtab.core.log.Skipped;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.reconcile.ChangePlanner.Plan;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records a backend's answers as the results of transactions. Not thread-safe. */
final class ResultRecorder {
    private static final Logger log = LoggerFactory.getLogger(Reconciler.class);
    private static final String UNTIMED = "without a confirmed commit on the device: only the server can undo it";

    private static final String SET_ASIDE = "; the change is set aside, and later ones go on";

    private final BackendContext context;
    private final Backend backend;
    private final Backlog backlog;
    private final SetAside setAside;
    private final AdapterResults adapterResults;
    private final Deliveries deliveries;
    private String whyUntimed = "";

    ResultRecorder(
            BackendContext context,
            Backend backend,
            Backlog backlog,
            SetAside setAside,
            AdapterResults adapterResults,
            Deliveries deliveries) {
        this.context = context;
        this.backend = backend;
        this.backlog = backlog;
        this.setAside = setAside;
        this.adapterResults = adapterResults;
        this.deliveries = deliveries;
    }

    /** Sets whether the backend has a rollback timer for the next change. */
    void hasTimer(boolean hasTimer) {
        whyUntimed = hasTimer ? "" : backend.whyNoRollbackTimer().orElse("");
    }

    /** The device waits for a confirmation. The result is isolated, so that the store keeps the revision before it. */
    void provisional(TargetSnapshot sent, Evidence evidence) throws InterruptedException {
        add(result(sent.transaction(), sent.revision(), evidence.status(), joined(evidence.remark(), TimedCommit.SENT))
                .isolated());
    }

    /** A device has confirmed its configuration once more. That replaces a refusal, and no remark on the transaction. */
    void resent(TargetSnapshot sent, Evidence evidence) throws InterruptedException {
        if (context.results()
                .noted(sent.transaction(), context.id())
                .filter(noted -> !noted.status().isConfirmation() && !noted.isIsolated())
                .isPresent()) {
            applied(sent, List.of(), evidence);
        }
    }

    /** Records the results of single transactions, whatever becomes of the others. */
    void arrived(TargetSnapshot sent, List<Backlog.Step> steps, Evidence evidence) throws InterruptedException {
        List<Revision> carried = steps.isEmpty() ? List.of() : backlog.carriedBy(sent.revision());
        for (Backlog.Step step : steps) {
            if (carried.contains(step.revision())) {
                Evidence own = evidence.about(step.touched());
                add(result(step.transaction(), step.revision(), own.status(), own.remark())
                        .isolated());
            }
        }
    }

    /** A device has taken changes that it had refused. */
    void taken(List<SetAsideRecord.Entry> entries, Evidence evidence) throws InterruptedException {
        context.results()
                .add(entries.stream()
                        .flatMap(entry -> results(entry, evidence.status(), evidence.remark()))
                        .toList());
    }

    private Stream<TargetResult> results(SetAsideRecord.Entry entry, TargetResult.Status status, String message) {
        return entry.transactions().entrySet().stream()
                .map(one ->
                        result(one.getKey(), one.getValue(), status, message).isolated());
    }

    /** @param isRepeated whether the backend has confirmed this revision before */
    void confirmed(TargetSnapshot intended, List<Backlog.Step> steps, Plan plan, Evidence evidence, boolean isRepeated)
            throws InterruptedException {
        List<Revision> carried = backlog.carriedBy(intended.revision());
        boolean awaitsSystems =
                backend.features().reportsDeliveries() && !plan.change().isEmpty();
        adapterResults.confirmed(intended, awaitsSystems ? List.of() : steps, carried);
        if (awaitsSystems) {
            deliveries.start();
            if (!isRepeated) {
                deliveries.accepted(intended, steps, carried, adapterResults);
            }
        } else if (!plan.change().isEmpty() || !isRepeated) {
            arrived(
                    intended,
                    steps.stream()
                            .filter(step -> step.revision().compareTo(intended.revision()) < 0
                                    && !evidence.about(step.touched()).remark().isEmpty())
                            .toList(),
                    evidence);
            applied(intended, steps, evidence);
            log.atInfo()
                    .addKeyValue("target", context.id())
                    .addKeyValue("transaction", intended.transaction())
                    .addKeyValue("revision", intended.revision().value())
                    .log("applied by the backend");
        }
    }

    private void applied(TargetSnapshot sent, List<Backlog.Step> steps, Evidence all) throws InterruptedException {
        Revision revision = sent.revision();
        Evidence own = steps.stream()
                .filter(step ->
                        step.revision().equals(revision) && !step.touched().isEmpty())
                .findFirst()
                .map(step -> all.about(step.touched()))
                .orElse(all);
        String remark = joined(own.remark(), adapterResults.exceptions(sent, steps));
        if (!whyUntimed.isEmpty() && context.marks().isUnconfirmed(context.id().target(), revision)) {
            remark = joined(remark, UNTIMED + " (" + whyUntimed + ")");
        }
        Revision first = steps.isEmpty() ? revision : steps.getFirst().revision();
        Stream<TargetResult> refusals = setAside.entries().stream()
                .flatMap(entry -> results(entry, TargetResult.Status.REFUSED, entry.reason() + SET_ASIDE))
                .filter(refusal -> refusal.revision().compareTo(first) >= 0);
        var confirmation = result(sent.transaction(), revision, own.status(), remark)
                .skipping(Skipped.before(revision, backlog.carriedBy(revision)));
        context.results()
                .add(Stream.concat(Stream.of(confirmation), refusals)
                        .filter(result -> result.index() > 0)
                        .toList());
    }

    private static String joined(String one, String other) {
        return one.isEmpty() || other.isEmpty() ? one + other : one + "; " + other;
    }

    void refused(TargetSnapshot sent, List<Backlog.Step> steps, String reason) throws InterruptedException {
        for (Backlog.Step step : steps.subList(Math.max(0, steps.size() - TargetResult.KEPT), steps.size())) {
            if (step.revision().compareTo(sent.revision()) < 0) {
                refused(step.transaction(), step.revision(), reason);
            }
        }
        refused(sent.transaction(), sent.revision(), reason);
    }

    private void refused(long transaction, Revision revision, String reason) throws InterruptedException {
        if (!adapterResults.hasArrived(transaction)) {
            add(result(transaction, revision, TargetResult.Status.REFUSED, reason));
        }
    }

    private TargetResult result(long transaction, Revision revision, TargetResult.Status status, String message) {
        return new TargetResult(
                context.id(), transaction, revision, status, context.clock().instant(), message);
    }

    private void add(TargetResult result) throws InterruptedException {
        if (result.index() > 0) {
            context.results().add(List.of(result));
        }
    }
}
