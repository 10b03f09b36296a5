package dev.trimtab.feature.gitops.repository;

import dev.trimtab.access.ownership.Owner;
import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.claims.Claims;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.Numbering;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.log.history.TransactionCodec;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.feature.gitops.authority.AllocatedLeaves;
import dev.trimtab.feature.gitops.authority.Authority;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.Layout;
import dev.trimtab.feature.gitops.files.LiveFiles;
import dev.trimtab.feature.gitops.files.Merge;
import dev.trimtab.feature.gitops.files.ParsedFile;
import dev.trimtab.feature.gitops.files.TargetFiles;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Makes commits of transactions, and repairs files that differ from what Trimtab owns. It does not push. Not thread-safe. */
final class Writer {
    /** More waiting transactions than these share one commit. */
    private static final int SINGLE_COMMITS_MAX = 50;
    /** With more, comparing all files is quicker than reading them. */
    private static final int BATCH_MAX = 100_000;

    private static final int READ_MAX = 500;

    private final Services services;
    private final RepositorySettings repository;
    /** The targets whose files were left alone, and why. Each write tries all of their files again. */
    private final Map<TargetId, List<FileException.Fault>> skipped = new TreeMap<>();

    /** The revisions with which all files of targets were compared in this write. */
    private final Map<TargetId, Revision> compared = new HashMap<>();

    private ChangedFiles repairs = new ChangedFiles();
    private boolean repairsAll = true;
    /** The transactions up to this one are written, or touch no target of the repository. */
    private long scanned;
    /** The newest transaction that a file has been written with; no later commit goes back behind it. */
    private long newest;

    Writer(Services services, RepositorySettings repository) {
        this.services = services;
        this.repository = repository;
    }

    List<FileException.Fault> faults() {
        return skipped.values().stream().flatMap(List::stream).toList();
    }

    void repair(TargetId target, Set<Path> tops) {
        repairs.add(target, tops);
    }

    void repair(TargetId target) {
        repairs.add(target);
    }

    void repairAll() {
        repairsAll = true;
    }

    /** What {@link #write} has made is in the branch. */
    void pushed(long written) {
        repairs = new ChangedFiles();
        repairsAll = false;
        scanned = written;
    }

    /** Whether a transaction waits; asks no remote. A change of {@code system} may add or remove a target. */
    boolean hasWork() {
        for (long last = lastConfirmed(); scanned < last; ) {
            List<CommittedTransaction> next = services.store().read(scanned + 1, READ_MAX);
            if (next.isEmpty()
                    || next.getFirst().index() > services.store().indexes().next(scanned)
                    || next.stream()
                            .flatMap(one -> one.revisions().keySet().stream())
                            .distinct()
                            .anyMatch(target -> target.equals(TargetId.SYSTEM) || services.isIn(repository, target))) {
                return true;
            }
            scanned = next.getLast().index();
        }
        return false;
    }

    /** A commit that may still be undone is not written, nor what follows it: a recovery would keep it for good. */
    private long lastConfirmed() {
        long shown = services.transactions().shown();
        return firstUnconfirmed()
                .map(first -> Math.min(shown, services.store().indexes().previous(first)))
                .orElse(shown);
    }

    private Optional<Long> firstUnconfirmed() {
        return services.transactions()
                .confirmedCommits()
                .firstLocking(target -> target.equals(TargetId.SYSTEM) || services.isIn(repository, target));
    }

    /** Adds commits to a checkout, and gives the transaction up to which it has everything. */
    long write(Position position, Checkout checkout) throws BackendException {
        skipped.keySet().stream()
                .filter(target -> services.isIn(repository, target))
                .forEach(repairs::add);
        skipped.clear();
        compared.clear();
        long last = Math.max(position.written, lastConfirmed());
        long written = position.written < 0 ? -1 : Math.max(position.written, Math.min(scanned, last));
        boolean hasLog = written >= 0
                && written >= services.store().lastDeleted()
                && services.store().indexes().count(written, last) <= BATCH_MAX;
        if (hasLog) {
            transactions(position, checkout, written, last);
        }
        for (TargetId target : services.targetsOf(repository)) {
            if (repairsAll || !hasLog || !checkout.hasFiles(target)) {
                repairs.add(target);
            }
        }
        write(position, checkout, repairs, last);
        if (firstUnconfirmed().isEmpty()) {
            removeTargets(position, checkout);
        }
        checkout.commit(new Remote.Note(
                null,
                services.clock().instant(),
                "Bring the files in line with the configuration\n\nTrimtab-Transaction: " + last + "\n"));
        return last;
    }

    private void transactions(Position position, Checkout checkout, long written, long last) throws BackendException {
        List<Transaction> first = new ArrayList<>();
        Set<String> authors = new LinkedHashSet<>();
        var changed = new ChangedFiles();
        long count = 0;
        boolean followsGit = false;
        Numbering indexes = services.store().indexes();
        for (long read = written; read < last; read = indexes.plus(read, READ_MAX)) {
            for (CommittedTransaction committed :
                    services.store().read(read + 1, (int) Math.min(READ_MAX, indexes.count(read, last)))) {
                if (committed.revisions().keySet().stream().anyMatch(target -> services.isIn(repository, target))) {
                    Transaction transaction = TransactionCodec.decode(committed);
                    add(transaction, changed);
                    followsGit |= transaction.principal().startsWith(Follower.AUTHOR);
                    if (++count <= SINGLE_COMMITS_MAX) {
                        first.add(transaction);
                    }
                    if (authors.size() < SINGLE_COMMITS_MAX) {
                        authors.add(transaction.principal());
                    }
                }
            }
        }
        if (count > SINGLE_COMMITS_MAX) {
            write(
                    position,
                    checkout,
                    changed,
                    firstUnconfirmed().isPresent() ? last : Long.MAX_VALUE); // going back would take long under load
            checkout.commit(batch(first, count, authors, last));
            return;
        }
        for (Transaction transaction : first) {
            var its = new ChangedFiles();
            add(transaction, its);
            // The branch has the commits that were followed already; an earlier state would undo them for a moment.
            write(position, checkout, its, followsGit ? last : transaction.index());
            checkout.commit(new Remote.Note(transaction.principal(), transaction.time(), message(transaction)));
        }
    }

    private void add(Transaction transaction, ChangedFiles changed) {
        transaction
                .targets()
                .forEach((target, change) -> services.targets()
                        .find(target)
                        .filter(_ -> services.isIn(repository, target))
                        .ifPresent(view -> {
                            if (view.model().id().equals(change.model())) {
                                changed.add(target, change, view.model().root());
                            } else {
                                changed.add(target);
                            }
                        }));
    }

    private String comment(Transaction transaction) {
        return transaction.commentFor(target -> target.equals(TargetId.SYSTEM) || services.isIn(repository, target));
    }

    private String message(Transaction transaction) {
        String comment = comment(transaction).strip();
        return (comment.isEmpty() ? "Transaction " + transaction.index() : comment) + "\n\nTrimtab-Transaction: "
                + transaction.index() + "\n";
    }

    private Remote.Note batch(List<Transaction> first, long count, Set<String> authors, long last) {
        var message = new StringBuilder(count + " transactions\n\n");
        first.forEach(one -> message.append((one.index() + " " + one.principal() + ": "
                                + comment(one).lines().findFirst().orElse(""))
                        .strip())
                .append('\n'));
        message.append("and ").append(count - first.size()).append(" more\n\n");
        authors.forEach(author -> message.append("Trimtab-Author: ")
                .append(author.replace('\n', ' '))
                .append('\n'));
        message.append("Trimtab-Transaction: ")
                .append(first.getFirst().index())
                .append('-')
                .append(last)
                .append('\n');
        return new Remote.Note(
                authors.size() == 1 ? authors.iterator().next() : null,
                services.clock().instant(),
                message.toString());
    }

    /** A target that is behind has a commit that somebody is about to mend: its files are left alone. */
    private void write(Position position, Checkout checkout, ChangedFiles changed, long index) {
        for (TargetId target : changed.targets()) {
            TargetView view = services.targets().find(target).orElse(null);
            if (view == null || position.behind.containsKey(target.value()) || skipped.containsKey(target)) {
                continue;
            }
            try {
                TargetFiles files = checkout.files(target, view.model().root());
                files.requireNoLinks();
                new UnreadTargets(services, repository).requireRestored(view, files, position);
                if (changesClaimsAfter(view.snapshot(), Math.max(index, newest))) {
                    newest = view.snapshot().transaction(); // earlier claims are not known
                }
                LiveFiles live = asOf(view, Math.max(index, newest));
                newest = Math.max(
                        newest, index == Long.MAX_VALUE ? view.snapshot().transaction() : 0);
                if (!live.visible().revision().equals(compared.get(target))) {
                    write(position, checkout, changed, live, files);
                }
            } catch (FileException e) {
                skipped.put(target, e.faults());
            }
        }
    }

    private void write(Position position, Checkout checkout, ChangedFiles changed, LiveFiles live, TargetFiles files) {
        TargetId target = live.target();
        boolean isNew = !checkout.hasFiles(target);
        Authority authority = services.authorities().of(target);
        boolean ownsAll = isNew || (repository.follow() != null && !position.follows);
        AllocatedLeaves allocated = services.authorities().allocated(target);
        // A recovery must not allocate other values.
        var merge = new Merge(place -> ownsAll || (place.ours() == null && allocated.has(place.path()))
                ? Merge.Choice.THEIRS
                : choice(authority, place));
        Set<Path> tops = new HashSet<>(changed.tops(target));
        List<String> junk = new ArrayList<>();
        if (isNew || changed.isWhole(target)) {
            compared.put(target, live.visible().revision());
            Map<String, Path> all = live.files();
            tops.addAll(all.values());
            files.names().stream().filter(name -> !all.containsKey(name)).forEach(name -> {
                ParsedFile other = files.readIfValid(name);
                if (other != null) {
                    tops.add(other.top());
                } else if (repository.follow() == null) {
                    junk.add(name);
                }
            });
        }
        if (ownsAll
                || !allocated.places().isEmpty()
                || !authority.owners(Path.ROOT).equals(List.of(Owner.GIT))) {
            // A file that cannot be read is replaced, unless Git's own values would go with it.
            tops.stream()
                    .filter(top -> !ownsAll && authority.owners(top).contains(Owner.GIT))
                    .forEach(top -> files.read(Layout.file(live.root(), top)));
            tops.forEach(top -> checkout.merge(files, live, null, top, merge, true));
        }
        junk.forEach(name -> checkout.put(target, name, null));
        boolean needsRest = isNew || repository.follow() == null || !checkout.hasFiles(target);
        if (needsRest && checkout.files(target, live.root()).id(Layout.REST) == null) {
            checkout.put(target, Layout.REST, "{}\n");
        }
        position.known.add(target.value());
    }

    private static Merge.Choice choice(Authority authority, Merge.Place place) {
        Authority.Rule rule = authority.at(place.path());
        return switch (rule.owner()) {
            case TRIMTAB -> Merge.Choice.THEIRS;
            case GIT, SERVICE, LOOP -> Merge.Choice.OURS;
            // Git needs some value to recover from.
            case ENVIRONMENT ->
                !place.isLeaf() || (place.ours() == null && rule.latch() == null)
                        ? Merge.Choice.THEIRS
                        : Merge.Choice.OURS;
        };
    }

    private boolean changesClaimsAfter(TargetSnapshot present, long index) {
        for (long end = present.transaction() + 1; end - 1 > index; ) {
            List<CommittedTransaction> last = services.store().before(present.target(), end, 1);
            if (last.isEmpty() || last.getFirst().index() <= index) {
                return false;
            }
            TargetChange change =
                    TransactionCodec.decode(last.getFirst()).targets().get(present.target());
            if (change != null && change.requested().isPresent()) {
                return true;
            }
            end = last.getFirst().index();
        }
        return false;
    }

    /** The configuration right after a transaction; the present one if that is no longer known. */
    private LiveFiles asOf(TargetView view, long index) {
        TargetId target = view.snapshot().target();
        var present = new VisibleTarget(view, Visibility.ALL);
        Claims claims = services.authorities().ownership().claims(view.snapshot());
        if (view.snapshot().transaction() <= index) {
            return new LiveFiles(present, claims);
        }
        try {
            return new LiveFiles(
                    services.store().before(target, index + 1, 1).stream()
                            .findFirst()
                            .map(committed -> services.past()
                                    .before(
                                            present,
                                            Objects.requireNonNull(
                                                    committed.revisions().get(target))))
                            .filter(past -> past.model().equals(view.model()))
                            .orElse(present),
                    claims);
        } catch (FailureException _) {
            return new LiveFiles(present, claims);
        }
    }

    /** Only the folder of a target that this server has had is deleted: an empty server must not empty the repository. */
    private void removeTargets(Position position, Checkout checkout) {
        for (String name : List.copyOf(position.known)) {
            var target = new TargetId(name);
            if (repository.follow() == null && services.targets().find(target).isEmpty()) {
                checkout.remove(target);
                position.known.remove(name);
            }
        }
    }
}
