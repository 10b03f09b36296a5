package dev.trimtab.southbound.driver;

import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.apply.Basis;
import dev.trimtab.southbound.apply.Evidence;
import dev.trimtab.southbound.apply.ResultRecorder;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Remark;
import dev.trimtab.southbound.plan.route.Backlog;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.ChangeLog;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Results;
import dev.trimtab.southbound.state.Accounting;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the results of single transactions from an adapter's answers: which values of each are not in effect, and which transaction has
 * arrived although another system refuses an older one. Belongs to one reconciler. Source: ADR 44.
 */
final class AdapterResults {
    /** The prefix of the message about values that are not in effect. */
    private static final String EXCEPTIONS = "not all of it has taken effect. ";

    private static final String PERHAPS_OLD = "This may be older than the change: ";

    private final BackendId backend;
    private final Accounting accounting;
    private final Results results;
    private final ChangeLog log;
    private final InstantSource clock;
    /** The transactions that have arrived since the adapter accepted a Set as a whole. */
    private final Set<Long> arrived = new HashSet<>();
    /** The remarks that the last answer added. */
    private List<Remark> added = List.of();
    /** Whether there was no answer before that one, as after a restart. Its remarks may then be old. */
    private boolean isFirstAnswer;
    /** The revision of the previous Set, if it was refused. */
    private @Nullable Revision refused;

    AdapterResults(BackendContext context) {
        this.backend = context.id();
        this.accounting = context.accounting();
        this.results = context.results();
        this.log = context.log();
        this.clock = context.clock();
    }

    /** The adapter has answered a Set. */
    void answered(Backend adapter) throws BackendUnavailableException {
        isFirstAnswer = accounting.notInEffect().isEmpty();
        Set<Remark> before = Set.copyOf(accounting.notInEffect().orElse(List.of()));
        accounting.refresh(adapter);
        added = remarks().filter(remark -> !before.contains(remark)).toList();
    }

    /** The adapter has answered that its systems have the suspensions of a change, which has nothing else. */
    static void suspended(BackendContext context, LoggedChange change) {
        var recorder = new ResultRecorder(context);
        Evidence evidence = Evidence.from(new Basis.Acknowledged(change.revision()));
        try {
            recorder.add(Stream.of(recorder.result(change.transaction(), change.revision(), evidence.status(), "")
                    .isolated()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Notes that it is not known what the adapter got last. */
    void lostTrack() {
        refused = null;
    }

    /** Notes what is not in effect of the earlier transactions that a confirmed Set carried. */
    void confirmed(TargetSnapshot sent, List<Backlog.Step> steps, List<Revision> carried, Evidence evidence)
            throws InterruptedException {
        for (Backlog.Step step : steps) {
            if (step.revision().compareTo(sent.revision()) < 0
                    && carried.contains(step.revision())
                    && (refused == null || step.revision().compareTo(refused) > 0)) {
                String exceptions = words(step, unexplained(steps));
                if (!exceptions.isEmpty()) {
                    note(step.transaction(), step.revision(), evidence, exceptions);
                }
            }
        }
        refused = null;
        arrived.clear();
    }

    /** Notes the transactions that have arrived although the Set was refused. */
    void refused(TargetSnapshot sent, List<Backlog.Step> steps, BackendRefusedException answer)
            throws InterruptedException {
        Revision before = refused;
        refused = sent.revision();
        if (!answer.isRepeated() || before == null || before.compareTo(sent.revision()) >= 0) {
            return;
        }
        Evidence ofRest = readBack(Evidence.from(new Basis.Acknowledged(sent.revision())));
        List<Path> newest = List.of();
        for (Backlog.Step step : steps) {
            if (step.revision().compareTo(before) > 0 && step.revision().compareTo(sent.revision()) < 0) {
                note(step.transaction(), step.revision(), ofRest.about(step.touched()), words(touched(step)));
            }
            newest = step.revision().equals(sent.revision()) ? step.touched() : newest;
        }
        note(sent.transaction(), sent.revision(), ofRest.about(newest), exceptions(sent, steps));
    }

    /** Notes changes that have arrived ahead of their Set. */
    void arrived(List<LoggedChange> changes) {
        changes.forEach(change -> arrived.add(change.transaction()));
    }

    /** Whether a transaction is known to have arrived, whatever is refused of others. */
    boolean hasArrived(long transaction) {
        return arrived.contains(transaction)
                || results.noted(transaction, backend)
                        .filter(TargetResult::isIsolated)
                        .isPresent();
    }

    /** Returns why some values of a Set's newest transaction are not in effect; empty if all are. */
    String exceptions(TargetSnapshot sent, List<Backlog.Step> steps) {
        if (remarks().findAny().isEmpty()) {
            return "";
        }
        return steps.stream()
                .filter(step -> step.revision().equals(sent.revision()))
                .findFirst()
                .map(step -> words(step, added.stream()))
                .or(() -> results.noted(
                                sent.transaction(), backend) // it is sent again, and its paths are not known any more
                        .filter(TargetResult::isApplied)
                        .map(TargetResult::message))
                .orElseGet(() -> words(remarks()));
    }

    /** Returns why some values of an earlier transaction in a Set are not in effect; empty if all are. */
    String exceptions(Backlog.Step step) {
        return words(touched(step));
    }

    /**
     * Returns the exceptions of a transaction that an earlier reconciler has sent. Which remarks it added is not known any more, so it gets those of the
     * nodes that it edited, and the newest one gets all.
     */
    String exceptions(TargetResult earlier, TargetSnapshot sent) {
        if (earlier.message().isEmpty() || earlier.revision().equals(sent.revision())) {
            return earlier.message().isEmpty() ? "" : words(remarks());
        }
        List<Path> edited = log
                .transaction(earlier.index())
                .map(one -> one.targets().get(backend.target()))
                .stream()
                .flatMap(change -> change.edits().stream().map(Edit::path))
                .toList();
        return exceptions(new Backlog.Step(earlier.revision(), earlier.index(), edited));
    }

    private Stream<Remark> remarks() {
        return accounting.notInEffect().orElse(List.of()).stream()
                .filter(remark -> remark.status() != Remark.Status.REFUSED && !remark.isReadBack());
    }

    /** Adds the nodes that the adapter has read back with other values than it has written. */
    Evidence readBack(Evidence evidence) {
        return evidence.and(
                accounting.notInEffect().orElse(List.of()).stream()
                        .filter(Remark::isReadBack)
                        .map(Remark::path)
                        .toList(),
                List.of());
    }

    /** Returns the new remarks at nodes that no transaction of a Set has edited. Any of those transactions may have caused them. */
    private Stream<Remark> unexplained(List<Backlog.Step> steps) {
        return added.stream()
                .filter(remark ->
                        steps.stream().flatMap(step -> step.touched().stream()).noneMatch(remark::concerns));
    }

    private Stream<Remark> touched(Backlog.Step step) {
        return remarks().filter(remark -> step.touched().stream().anyMatch(remark::concerns));
    }

    /** @param elsewhere the new remarks that a transaction may have caused at nodes that it did not edit */
    private String words(Backlog.Step step, Stream<Remark> elsewhere) {
        Set<String> own = touched(step).map(Remark::reason).collect(Collectors.toCollection(LinkedHashSet::new));
        return joined(Stream.concat(
                own.stream(),
                elsewhere
                        .filter(remark -> !own.contains(remark.reason()))
                        .map(remark ->
                                (isFirstAnswer && !remark.awaitsAttach() ? PERHAPS_OLD : "") + remark.reason())));
    }

    private static String words(Stream<Remark> remarks) {
        return joined(remarks.map(Remark::reason));
    }

    private static String joined(Stream<String> sentences) {
        String reasons = sentences.distinct().collect(Collectors.joining(" "));
        return reasons.isEmpty() ? "" : EXCEPTIONS + reasons;
    }

    private void note(long transaction, Revision revision, Evidence evidence, String exceptions)
            throws InterruptedException {
        if (arrived.size() > TargetResult.KEPT) {
            arrived.clear(); // the store has them by now
        }
        arrived.add(transaction);
        results.add(List.of(new TargetResult(
                        backend,
                        transaction,
                        revision,
                        evidence.status(),
                        clock.instant(),
                        ResultRecorder.joined(evidence.remark(), exceptions))
                .isolated()));
    }
}
