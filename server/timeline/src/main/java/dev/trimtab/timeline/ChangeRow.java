package dev.trimtab.timeline;

import dev.trimtab.contract.Dtos;
import dev.trimtab.contract.transactions.HistoryRowDto;
import dev.trimtab.contract.transactions.TransactionTargetDto;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.log.history.ChangeReader;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.timeline.edit.TransactionJson;
import dev.trimtab.workflow.runtime.WorkflowRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The row of one transaction, or of several that belong together. It is given them the newest first. For one thread. */
final class ChangeRow {
    private static final List<String> WORST_FIRST =
            List.of("refused", "differs", "unreachable", "pending", "superseded", "not-verified", "applied");
    private static final Set<String> UNANSWERED = Set.of("unreachable", "pending");
    private static final Set<String> UNPROVEN = Set.of("refused", "differs", "not-verified");
    private static final int LISTED_MAX = 1000;
    private static final int UNWATCHED_MAX = 3;

    private final Sources sources;
    private final String who;
    private final Optional<WorkflowRun> run;
    private final Optional<StagedChanges.Note> staged;
    private final List<Transaction> all = new ArrayList<>();
    private final Set<String> targets = new TreeSet<>();
    private final Wording.Changes forward = new Wording.Changes();
    private final Wording.Changes back = new Wording.Changes();
    /** The undos of the transactions that are no undos themselves. */
    private final List<Optional<Transaction>> undos = new ArrayList<>();

    /** The targets whose backends have not confirmed an undo. */
    private final Set<String> unconfirmed = new TreeSet<>();

    private @Nullable TransactionTargetDto worst;
    private String refusal = "";
    private long revision;
    private boolean isImport;

    /** What the rows of one page are made from. */
    record Sources(
            Principal reader,
            ChangeReader log,
            TransactionJson json,
            Wording wording,
            Optional<StagedChanges> stagedChanges) {}

    ChangeRow(Sources sources, String who, Optional<WorkflowRun> run, Optional<StagedChanges.Note> staged) {
        this.sources = sources;
        this.who = who;
        this.run = run;
        this.staged = staged;
    }

    ChangeRow add(History.Entry entry) {
        Transaction one = entry.transaction();
        boolean isUndo = one.targets().values().stream()
                .anyMatch(change -> change.lineage().isUndo());
        isImport = Wording.isImport(one);
        (isUndo ? back : forward).add(one.targets());
        if (!isUndo || staged.isEmpty()) {
            Optional<History.Entry> undo = sources.log().undoOf(entry);
            undos.add(undo.map(found -> found.transaction().only(_ -> false)));
            undo.ifPresent(this::noteUnconfirmed);
        }
        for (TransactionTargetDto target : sources.json().entry(entry, false).targets()) {
            targets.add(target.target());
            revision = all.isEmpty() ? target.revision() : revision;
            worst = worst == null || rank(target) < rank(worst) ? target : worst;
        }
        entry.results().stream()
                .filter(result -> result.undoneBy() > 0 && result.wasRefused())
                .findFirst()
                .ifPresent(result -> refusal =
                        result.target() + " refused it" + (result.message().isEmpty() ? "" : ": " + result.message()));
        all.add(one.only(_ -> false));
        return this;
    }

    /** A staged change that has gone back has evidence of its own, such as a later read or correction. */
    private void noteUnconfirmed(History.Entry undo) {
        for (TransactionTargetDto target : sources.json().entry(undo, false).targets()) {
            String status = target.statusOr("");
            if (UNANSWERED.contains(status) || (UNPROVEN.contains(status) && stand() != StagedChanges.Stand.UNDONE)) {
                unconfirmed.add(target.target());
            }
        }
    }

    private StagedChanges.Stand stand() {
        return staged.map(StagedChanges.Note::stand).orElse(StagedChanges.Stand.UNKNOWN);
    }

    /** Of two equal statuses, the one with a reason says more. */
    private static int rank(TransactionTargetDto target) {
        int status = WORST_FIRST.indexOf(target.statusOr(""));
        return 2 * (status < 0 ? WORST_FIRST.size() : status) + (target.reason() == null ? 1 : 0);
    }

    HistoryRowDto dto() {
        String comment = comment();
        String heading =
                comment.isEmpty() ? "" : staged.map(StagedChanges.Note::heading).orElse("");
        String what = heading.isEmpty() ? what() : heading + comment;
        HistoryRowDto row = new HistoryRowDto(
                        Timeline.CHANGE,
                        all.getFirst().time(),
                        what,
                        targets.stream().limit(LISTED_MAX).toList(),
                        targets.size())
                .withWho(who)
                .withComment(heading.isEmpty() ? Dtos.nullIfEmpty(comment) : null)
                .withWorkflow(run.filter(_ -> staged.isEmpty())
                        .map(WorkflowRun::workflow)
                        .orElse(null))
                .withTransactions(Dtos.each(all.reversed(), Transaction::index))
                .withRevision(targets.size() == 1 ? revision : null)
                .withPage(staged.filter(_ -> all.size() > 1)
                        .flatMap(StagedChanges.Note::page)
                        .orElse("/history/" + all.getFirst().index()));
        return withResult(row);
    }

    private String what() {
        if (forward.isEmpty()) {
            return sources.wording().ofUndo(back);
        }
        return isImport
                ? sources.wording().ofImport(forward)
                : sources.wording().of(forward);
    }

    /** A reader who may not see the comment of one transaction sees none, because they all repeat the author's. */
    private String comment() {
        if (all.stream().anyMatch(one -> one.comment().isEmpty())) {
            return "";
        }
        String first = all.getLast().comment();
        if (isImport && Lineage.ofComment(first).importedFrom() != null) {
            return ""; // the server's own comment says no more than the row
        }
        return staged.flatMap(StagedChanges.Note::comment)
                .orElseGet(() ->
                        withoutIds(run.map(one -> one.withoutSuffix(first)).orElse(first)));
    }

    private String withoutIds(String text) {
        return sources.stagedChanges().map(known -> known.withoutIds(text)).orElse(text);
    }

    private HistoryRowDto withResult(HistoryRowDto row) {
        StagedChanges.Stand stand = stand();
        List<Transaction> found = undos.stream().flatMap(Optional::stream).toList();
        if (stand == StagedChanges.Stand.RUNNING) {
            return row.withResult("running");
        }
        if (stand == StagedChanges.Stand.UNDONE || !found.isEmpty()) {
            boolean isWhole = stand == StagedChanges.Stand.UNDONE
                    || (found.size() == undos.size() && stand != StagedChanges.Stand.NOT_UNDONE);
            return row.withResult(isWhole && unconfirmed.isEmpty() ? "undone" : "partly-undone")
                    .withUndoneBy(found.isEmpty() ? null : found.getFirst().index())
                    .withReason(problem(stand)
                            .or(() -> found.stream().findFirst().map(this::reason))
                            .map(this::withUnconfirmed)
                            .orElse(null));
        }
        if (stand == StagedChanges.Stand.STOPPED || stand == StagedChanges.Stand.NOT_UNDONE) {
            return row.withResult("stopped").withReason(problem(stand).orElse(null));
        }
        TransactionTargetDto target = Objects.requireNonNull(worst);
        List<List<String>> passed = all.stream()
                .filter(_ -> staged.isPresent() && target.statusOr("").equals("applied"))
                .flatMap(one ->
                        sources.stagedChanges().orElseThrow().passedWithout(sources.reader(), one.index()).stream())
                .toList();
        String unwatched = passed.stream()
                .flatMap(List::stream)
                .distinct()
                .limit(UNWATCHED_MAX)
                .collect(Collectors.joining(", and "));
        String reason = target.reason() == null || targets.size() == 1
                ? target.reason()
                : target.target() + ": " + target.reason();
        if (!unwatched.isEmpty()) {
            return row.withResult("applied")
                    .withReason("verified only in part: " + unwatched + (reason == null ? "" : "; " + reason));
        }
        return row.withResult(passed.isEmpty() ? target.statusOr("committed") : "verified")
                .withReason(reason);
    }

    /** The problem of a staged change that has stopped for that reason names those targets already. */
    private String withUnconfirmed(String reason) {
        boolean isNamed = stand() == StagedChanges.Stand.NOT_UNDONE
                && reason.equals(withoutIds(staged.orElseThrow().problem()));
        if (unconfirmed.isEmpty() || isNamed) {
            return reason;
        }
        return reason + "; " + unconfirmed.iterator().next()
                + (unconfirmed.size() > 1 ? " and " + (unconfirmed.size() - 1) + " more" : "")
                + " may still have the change";
    }

    /** Returns why the server has stopped or undone the change: a verification's loss, a refusal, or the workflow's own account. */
    private Optional<String> problem(StagedChanges.Stand stand) {
        return sources.stagedChanges()
                .filter(_ -> staged.isPresent())
                .flatMap(notes -> all.stream()
                        .flatMap(one -> notes.loss(sources.reader(), one.index()).stream())
                        .findFirst())
                .or(() -> Optional.ofNullable(Dtos.nullIfEmpty(refusal)))
                .or(() -> staged.filter(note -> stand != StagedChanges.Stand.UNKNOWN
                                && !note.problem().isEmpty())
                        .map(note -> withoutIds(note.problem())));
    }

    private String reason(Transaction undo) {
        Optional<WorkflowRun> by = WorkflowRun.of(undo);
        String comment =
                withoutIds(by.map(one -> one.withoutSuffix(undo.comment())).orElse(undo.comment()));
        boolean saysWhy = !comment.isEmpty()
                && !Lineage.ofComment(comment).isUndo(); // the default comment only names the transaction
        return "by " + by.map(WorkflowRun::by).orElse(undo.principal()) + (saysWhy ? ": " + comment : "");
    }
}
