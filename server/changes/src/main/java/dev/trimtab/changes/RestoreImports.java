package dev.trimtab.changes;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.command.TargetLockedException;
import dev.trimtab.core.feed.TargetChanges;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.core.transaction.ConfirmedCommits;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.southbound.archive.RestorePlace;
import dev.trimtab.southbound.records.ChangeLog;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.service.PriorImports;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Undoes the import of a restore that is undone, or is never made. Otherwise the edits that the restore was to take back would stay as the
 * intended configuration. Thread-safe. Source: ADR 202.
 */
final class RestoreImports {
    private static final Logger log = LoggerFactory.getLogger(RestoreImports.class);
    private static final Principal SERVER = Principal.ofServer("restores", Source.COMPENSATION);
    private static final Duration POLL = Duration.ofSeconds(2);

    /** A restore is followed for this many later changes of its target. */
    private static final int CHANGES_MAX = 100;

    private final Kernel kernel;

    /** Whether a deferred change or a change request may still commit something. */
    private final Predicate<String> isOpen;

    private final ChangeLog changes;
    private final Table<List<Lent>> table;
    private final Multiset<TargetId> running = ConcurrentHashMultiset.create();
    private final Set<TargetId> due = ConcurrentHashMap.newKeySet();
    private final Lock lock = new ReentrantLock();
    private long lastChange;

    /**
     * One import.
     *
     * @param awaited the id of the deferred change or the change request that has yet to make the restore; empty for none
     */
    private record Lent(Revision revision, String awaited) {
        static Lent parse(String line) {
            int space = line.indexOf(' ');
            return new Lent(new Revision(Long.parseLong(line.substring(0, space))), line.substring(space + 1));
        }
    }

    RestoreImports(Kernel kernel, ChangeRequests requests, Supplier<Optional<DeferredChanges>> deferred) {
        this.kernel = kernel;
        isOpen = id -> requests.status(id).filter(status -> status.isOpen()).isPresent()
                || deferred.get().filter(feature -> feature.isOpen(id)).isPresent();
        changes = new ChangeLog(kernel.store(), kernel.transactions().earlierTargets());
        table = new Table<>(
                kernel.store(),
                "restore-imports/",
                Codec.lines(one -> one.revision().value() + " " + one.awaited(), Lent::parse));
    }

    Controller controller() {
        return Periodic.onLeader("restore-imports", POLL, this::settle)
                .idleWhile(due::isEmpty, kernel.targets().changes()::watchConfigurations);
    }

    /** Returns the records that are committed with the imports of a restore. */
    List<RecordChange> records(List<PriorImports.Import> imports) {
        return imports.stream()
                .map(one -> {
                    TargetId target = one.target();
                    Revision next = kernel.store().jumps().revisions(target).next(one.revision());
                    Stream<Lent> earlier = table.get(target.value()).stream().flatMap(List::stream);
                    return table.change(
                            target.value(),
                            Stream.concat(Stream.of(new Lent(next, "")), earlier)
                                    .toList());
                })
                .toList();
    }

    /** Makes a change. If it is a restore, its imports are kept meanwhile, and while a deferred change or a change request waits with it. */
    Answer during(Resolved resolved, Supplier<Answer> restore) {
        if (resolved.back() == null || resolved.command().dryRun()) {
            return restore.get();
        }
        List<PriorImports.Import> imports = resolved.imports();
        List<TargetId> targets =
                imports.stream().map(PriorImports.Import::target).toList();
        running.addAll(targets);
        try {
            Answer answer = restore.get();
            answer.handedOver().ifPresent(id -> await(imports, id));
            return answer;
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.ApprovalRequired required) {
                await(imports, required.request());
            }
            throw e;
        } finally {
            lock.lock(); // or a look that began before the deferred change was noted would take the import for
            // abandoned
            try {
                due.addAll(targets);
                targets.forEach(running::remove);
            } finally {
                lock.unlock();
            }
        }
    }

    private void await(List<PriorImports.Import> imports, String id) {
        imports.forEach(made -> table.update(
                made.target().value(),
                lent -> lent.map(all -> all.stream()
                        .map(one -> one.revision().compareTo(made.revision()) > 0 ? new Lent(one.revision(), id) : one)
                        .toList())));
    }

    /** Lets the answer to a restore or an undo come after the undo of an import that it causes. */
    void settleAfter(Change change) {
        if (!change.isDryRun() && (change.what() instanceof What.Back || change.what() instanceof What.Undo)) {
            settle();
        }
    }

    /** Looks at the targets that have changed. One that cannot be settled now stays due. */
    private void settle() {
        lock.lock();
        try {
            TargetChanges feed = kernel.targets().changes();
            long newest = feed.last();
            due.addAll(feed.after(lastChange, Set.of(TargetChanges.Aspect.CONFIGURATION)));
            lastChange = newest;
            due.removeIf(this::settle);
        } finally {
            lock.unlock();
        }
    }

    private boolean settle(TargetId target) {
        List<Lent> all = table.get(target.value()).orElse(List.of());
        Set<Revision> idle =
                all.stream().filter(one -> !isAwaited(one)).map(Lent::revision).collect(Collectors.toSet());
        boolean isSettled = true;
        for (Lent one : all) {
            try {
                if (running.contains(target) || !idle.contains(one.revision())) {
                    isSettled = false;
                } else if (release(target, one.revision(), idle)) {
                    table.update(
                            target.value(),
                            lent -> lent.map(rest -> rest.stream()
                                            .filter(other -> !other.equals(one))
                                            .toList())
                                    .filter(rest -> !rest.isEmpty()));
                }
            } catch (FailureException e) {
                // A lock ends by itself, but an import that others rely on by now has to stay.
                isSettled &= !(e instanceof TargetLockedException || ConfirmedCommits.isTransient(e.failure()));
                log.atDebug().addKeyValue("target", target).log("the import of a restore is not undone");
            }
        }
        return isSettled;
    }

    private boolean isAwaited(Lent one) {
        return !one.awaited().isEmpty() && isOpen.test(one.awaited());
    }

    /**
     * Undoes an import unless a later change of its nodes is in effect. Returns whether there is no need to look at it again. A refused
     * change, or the import of another restore, is in the way only while the configuration has its values. The undo then fails.
     *
     * @param idle the imports for which no restore waits
     */
    private boolean release(TargetId target, Revision revision, Set<Revision> idle) {
        List<LoggedChange> since = changes.before(target, Long.MAX_VALUE)
                .takeWhile(one -> one.revision().compareTo(revision) >= 0)
                .limit(CHANGES_MAX)
                .toList();
        if (since.isEmpty()
                || !since.getLast().revision().equals(revision)
                || since.getLast().lineage().importedFrom() == null
                || kernel.targets().settings(target).isEmpty()
                || since.getLast().transaction() < changes.addedBy(target)) {
            return true;
        }
        LoggedChange imported = since.getLast();
        RestorePlace place =
                RestorePlace.of(imported.edits().stream().map(Edit::path).collect(Collectors.toSet()), true);
        Set<Revision> undone = new HashSet<>();
        for (LoggedChange later : since.subList(0, since.size() - 1)) {
            Revision taken = later.lineage().undone();
            if (undone.contains(later.revision())) {
                continue;
            }
            if (taken.compareTo(revision) >= 0) {
                undone.add(taken);
            } else if (later.change().migrated().isPresent()
                    || (later.edits().stream().anyMatch(edit -> place.overlaps(edit.path()))
                            && !idle.contains(later.revision())
                            && !wasRefused(target, later))) {
                return false;
            }
        }
        if (!undone.contains(revision)) {
            kernel.transactions()
                    .rollbacks()
                    .rollBackAt(
                            target,
                            RollbackCommand.automatic(
                                    Source.COMPENSATION,
                                    SERVER,
                                    imported.transaction(),
                                    "the restore that needed this import is not in effect"));
        }
        return true;
    }

    private boolean wasRefused(TargetId target, LoggedChange change) {
        return kernel.store().results(change.transaction(), target).stream().anyMatch(TargetResult::wasRefused);
    }
}
