package dev.trimtab.feature.gitops.repository;

import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies the commits of a branch, one after the other. Not thread-safe. */
final class Follower {
    /** Begins the subject of each transaction that comes from Git. */
    static final String AUTHOR = "git:";

    static final int SHOWN_MAX = 100;

    private final Services services;
    private final RepositorySettings repository;
    private final Remote remote;
    private final Writer writer;
    private final OpenRequests requests;
    private final List<String> signingKeys;
    private final AtomicReference<@Nullable Unaccepted> accepted = new AtomicReference<>();
    private volatile @Nullable Unaccepted unaccepted;
    private LeftOut leftOut = new LeftOut();
    private List<FileException.Fault> faults = List.of();
    private List<String> notApplied = List.of();
    /** Whether the configuration may differ from files that have not changed. */
    private boolean comparesAll = true;

    Follower(Services services, RepositorySettings repository, Remote remote, Writer writer, OpenRequests requests) {
        this.services = services;
        this.repository = repository;
        this.remote = remote;
        this.writer = writer;
        this.requests = requests;
        this.signingKeys =
                repository.follow() == null ? List.of() : repository.follow().signingKeys();
    }

    List<FileException.Fault> faults() {
        return faults;
    }

    List<String> notApplied() {
        return notApplied;
    }

    /** Any thread may ask. */
    Optional<Unaccepted> unaccepted() {
        return Optional.ofNullable(unaccepted);
    }

    /** The next round applies it, unless a new commit has changed the files. Any thread may call it. */
    void accept(Unaccepted seen) {
        accepted.set(seen);
    }

    void compareAll() {
        comparesAll = true;
    }

    /**
     * Brings the position to {@code head}, which is empty if there is no such branch.
     *
     * @param retries whether targets that are behind are tried again without a new commit
     * @throws BackendRefusedException if the branch has been rewritten or deleted
     */
    Position follow(Position from, String head, boolean retries) throws BackendException {
        Unaccepted seen = accepted.getAndSet(null);
        if (!from.commit.isEmpty() && (head.isEmpty() || !remote.leadsTo(from.commit, head))) {
            throw new BackendRefusedException("the branch " + repository.branch()
                    + (head.isEmpty() ? " is gone" : " was rewritten, and no longer has commit " + from.commit)
                    + ". Nothing is applied or written until it is back, or 'trimtab git sync " + repository.name()
                    + " --accept-rewrite'");
        }
        if (head.isEmpty()) {
            if (!repository.writesBack()) {
                throw new BackendRefusedException("the repository has no branch " + repository.branch());
            }
            return from;
        }
        Position position = from;
        List<String> commits = from.commit.isEmpty() ? List.of(head) : remote.between(from.commit, head);
        for (String commit : commits) {
            position = apply(position, commit, Consent.NONE);
        }
        boolean isWaitedFor = !position.behind.isEmpty()
                || !new UnreadTargets(services, repository).all().isEmpty();
        if (seen != null
                && unaccepted()
                        .filter(now -> now.commit().equals(seen.commit()))
                        .isPresent()) {
            position = apply(position, head, Consent.to(seen.effects()));
        } else if (commits.isEmpty() && isWaitedFor && (comparesAll || retries)) {
            position = apply(position, head, Consent.NONE);
        }
        if (comparesAll && !position.isUnsigned) {
            // After the commits, which may have the values of an override, and in a transaction that is none of theirs.
            position = from.commit.isEmpty() ? position : align(position);
            comparesAll = false;
        }
        return position;
    }

    private Position apply(Position before, String commit, Consent consent) throws BackendException {
        boolean isTrusted = signingKeys.isEmpty() || (commit.equals(before.commit) && !before.isUnsigned);
        Optional<String> problem = isTrusted ? Optional.empty() : remote.signatureProblem(commit, signingKeys);
        if (problem.isPresent()) {
            faults = List.of(new FileException.Fault("commit " + commit, 0, problem.get()));
            unaccepted = null;
            Position after = before.copy();
            services.targetsOf(repository).forEach(target -> after.leaveBehind(target, before, commit));
            after.isUnsigned = true;
            after.commit = commit;
            after.save(services.store(), repository.name());
            return after;
        }
        var catchUp = new CatchUp(
                services, repository, remote, before, new Checkout(remote, services.keys(), commit), consent);
        CommitImport work = catchUp.run();
        Position after = run(work);
        if (!commit.equals(before.commit)) {
            notApplied = Stream.concat(catchUp.notApplied().stream(), work.planner().notApplied().stream())
                    .distinct()
                    .limit(SHOWN_MAX)
                    .toList();
        }
        work.planner().contested().forEach(writer::repair);
        before.behind.keySet().stream()
                .filter(target -> !after.behind.containsKey(target))
                .forEach(target -> writer.repair(new TargetId(target)));
        return after;
    }

    private Position align(Position position) throws BackendException {
        var files = new Checkout(remote, services.keys(), position.commit);
        return run(new CommitImport(services, repository, remote, position, files, true).without(leftOut));
    }

    private Position run(CommitImport work) throws BackendException {
        Position after = work.run();
        leftOut = work.planner().leftOut();
        faults = leftOut.faults().stream().limit(SHOWN_MAX).toList();
        requests.keepForCommits(leftOut);
        Map<TargetId, List<DestructiveEffect>> waiting = leftOut.unaccepted();
        unaccepted =
                waiting.isEmpty() ? null : new Unaccepted(firstWithSameFiles(waiting.keySet(), after.commit), waiting);
        return after;
    }

    /** Write-back and the commits for other targets move the branch, and must not void what a person is about to accept. */
    private String firstWithSameFiles(Set<TargetId> targets, String commit) throws BackendException {
        Unaccepted earlier = unaccepted;
        if (earlier == null || !earlier.byTarget().keySet().equals(targets)) {
            return commit;
        }
        var then = new Checkout(remote, services.keys(), earlier.commit());
        var now = new Checkout(remote, services.keys(), commit);
        return targets.stream().allMatch(target -> then.folder(target).hasSameFiles(now.folder(target)))
                ? earlier.commit()
                : commit;
    }
}
