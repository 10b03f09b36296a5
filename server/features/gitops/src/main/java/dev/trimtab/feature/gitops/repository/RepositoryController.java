package dev.trimtab.feature.gitops.repository;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.ownership.Overrides;
import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.connections.Backoff;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.Values;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All work on one repository, in rounds: fetch, follow, write back, latch, push. So nothing is ever written on top of a commit that has not
 * been followed, and own commits are never followed. Source: docs/adr/0069.
 */
public final class RepositoryController implements Controller {
    private static final Logger log = LoggerFactory.getLogger(RepositoryController.class);
    private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
    /** Time between two samples, and so between two pushes. */
    private static final Duration TICK = Duration.ofSeconds(1);

    private static final int UNSETTLED_PUSHES_MAX = 20;
    private static final int LOST_RACES_MAX = 10;
    private static final int ERROR_MAX = 2000;

    private final Services services;
    private final RepositorySettings repository;
    private final Remote remote;
    private final Writer writer;
    private final Follower follower;
    private final Latcher latcher;
    private final OpenRequests requests;
    private final ChangeBranches branches;
    private final UnreadTargets unread;
    private final Map<TargetId, ModelId> models = new HashMap<>();
    private final Semaphore wakeUps = new Semaphore(0);
    private final AtomicReference<@Nullable CompletableFuture<Void>> requested = new AtomicReference<>();
    private final AtomicBoolean acceptsRewrite = new AtomicBoolean();

    private Position position;
    /** The files at the position; null before the first round. */
    private @Nullable Checkout checkout;

    private List<Overrides.Entry> overrides = List.of();
    private long modelsAsOf = -1;
    private String rollouts = "";
    private String seen = "";
    private String fetched = "";
    private Instant nextPoll = Instant.MIN;
    private int failures;
    private volatile String error = "";
    private volatile ObjectNode state = Values.object();
    private volatile long alerts;

    public RepositoryController(Services services, RepositorySettings repository) {
        this.services = services;
        this.repository = repository;
        remote = services.open(
                repository.git(),
                repository.pushCredentials(),
                services.clones().resolve(repository.name() + ".git"));
        writer = new Writer(services, repository);
        requests = new OpenRequests(services, repository);
        follower = new Follower(services, repository, remote, writer, requests);
        latcher = new Latcher(services, repository, remote, requests);
        branches = new ChangeBranches(services, repository, remote);
        unread = new UnreadTargets(services, repository);
        position = Position.load(services.store(), repository);
    }

    /** Forgets the positions and the requests for approval of repositories that are gone. */
    public static void forgetAllBut(Services services, Set<String> names) {
        OpenRequests.endOrphans(services);
        Position.table(services.store()).removeIf(row -> !names.contains(row.id()));
    }

    public RepositorySettings settings() {
        return repository;
    }

    /** As the system model has it. */
    public ObjectNode state() {
        return state;
    }

    /** How many latched leaves need a person's look. */
    public long alerts() {
        return alerts;
    }

    /** Asks for a round; the answer comes when one that began afterwards has ended, well or not. */
    public CompletableFuture<Void> sync(boolean acceptRewrite) {
        if (acceptRewrite) {
            acceptsRewrite.set(true);
        }
        CompletableFuture<Void> round = Objects.requireNonNull(
                requested.updateAndGet(waiting -> waiting == null ? new CompletableFuture<>() : waiting));
        wakeUps.release();
        return round;
    }

    /** Pushes what a command would change as a branch, on the caller's thread, and gives its name. */
    public String pushBranch(Command command) {
        try {
            return branches.offer(command);
        } catch (BackendException | FileException e) {
            throw new Failure.FailedPrecondition(String.valueOf(e.getMessage())).asException();
        }
    }

    /** Refuses the erasure of secrets that the followed files still have. On the caller's thread. */
    public void requireNoSecrets(TargetSnapshot target, Set<Path> places) {
        new FollowedSecrets(services, repository, remote).requireNone(target, places);
    }

    @Override
    public void run(Context context) throws InterruptedException {
        while (!context.isStopping()) {
            CompletableFuture<Void> asked = requested.getAndSet(null);
            try {
                if (hasWork() || asked != null) {
                    attempt(asked != null);
                }
                context.succeeded();
            } catch (RuntimeException e) {
                failed("the server's log has the cause of an unexpected failure");
                throw e;
            } finally {
                show();
                if (asked != null) {
                    asked.complete(null);
                }
            }
            var _ = wakeUps.tryAcquire(TICK.toMillis(), TimeUnit.MILLISECONDS);
            wakeUps.drainPermits();
        }
    }

    private boolean hasWork() {
        List<Overrides.Entry> active = services.authorities().overrides().active();
        if (hasMigrated() || !active.containsAll(overrides)) {
            follower.compareAll();
            nextPoll = Instant.MIN;
        }
        overrides = active;
        boolean isLatchDue = checkout != null && latcher.sample(position, checkout);
        return !services.clock().instant().isBefore(nextPoll)
                || (failures == 0
                        && (isLatchDue
                                || (repository.writesBack()
                                        && (writer.hasWork() || !rollouts.equals(rolloutProgress())))));
    }

    /** Whether a target has got another model since the last call, which its files may not fit. */
    private boolean hasMigrated() {
        long system = services.targets()
                .find(TargetId.SYSTEM)
                .map(view -> view.snapshot().transaction())
                .orElse(0L);
        boolean hasMigrated = false;
        if (system != modelsAsOf) {
            modelsAsOf = system;
            for (TargetView view : services.targets().all()) {
                TargetId target = view.snapshot().target();
                ModelId before = services.isIn(repository, target)
                        ? models.put(target, view.model().id())
                        : null;
                hasMigrated |= before != null && !before.equals(view.model().id());
            }
        }
        return hasMigrated;
    }

    private String rolloutProgress() {
        return services.rollouts().text(target -> services.isIn(repository, target), List.of());
    }

    private void attempt(boolean isAsked) {
        boolean isPoll = isAsked || !services.clock().instant().isBefore(nextPoll);
        try {
            for (int races = 1; !round(isPoll); races++) {
                if (races == LOST_RACES_MAX) {
                    failed("others pushed first, " + races + " times in a row");
                    return;
                }
            }
            failures = 0;
            error = "";
            nextPoll = isPoll ? services.clock().instant().plus(repository.pollInterval()) : nextPoll;
        } catch (BackendException | FailureException e) {
            failed(String.valueOf(e.getMessage()));
        }
    }

    private void failed(String reason) {
        if (!reason.equals(error)) {
            log.atWarn()
                    .addKeyValue("repository", repository.name())
                    .addKeyValue("reason", reason)
                    .log("the repository cannot be synchronized");
        }
        error = reason;
        Duration pause = RETRIES.after(++failures);
        nextPoll = services.clock().instant().plus(Collections.min(List.of(pause, repository.pollInterval())));
    }

    /** False if somebody else has pushed meanwhile. */
    private boolean round(boolean isPoll) throws BackendException {
        boolean startsOver = acceptsRewrite.getAndSet(false);
        String head = remote.fetch().orElse("");
        seen = head;
        fetched = services.clock().instant().truncatedTo(ChronoUnit.SECONDS).toString();
        Map<String, String> proposed = position.proposed;
        position = startsOver ? Position.start(repository) : Position.load(services.store(), repository);
        position.proposed.keySet().retainAll(proposed.keySet());
        settlePushes(head);
        if (repository.follow() != null
                && !position.follows
                && position.written >= 0
                && repository.writesBack()
                && head.equals(position.commit)) {
            // Git takes over from a copy: it gets the last transactions first, which following would undo.
            if (!write(new Checkout(remote, services.keys(), head), head)) {
                return false;
            }
            head = position.commit;
        }
        position.follows = repository.follow() != null;
        if (position.follows) {
            position = follower.follow(position, head, isPoll);
        } else {
            if (!head.equals(position.commit)) {
                writer.repairAll();
            }
            requests.keepForCommits(new LeftOut());
            position.behind.clear();
            position.isUnsigned = false;
            position.moveTo(head);
        }
        Checkout files = checkout != null && checkout.commit().equals(head)
                ? checkout
                : new Checkout(remote, services.keys(), head);
        checkout = files;
        if (position.isUnsigned) {
            writer.pushed(services.transactions().shown()); // everything is compared once a signed commit comes
            writer.repairAll();
            rollouts = rolloutProgress();
            return true;
        }
        unread.releaseThoseWithoutFiles(files);
        return write(files, head);
    }

    /** An own commit that is in the branch has arrived, whether or not the server lived to hear it. */
    private void settlePushes(String head) throws BackendException {
        boolean hasMoved = !head.equals(position.commit);
        for (Map.Entry<String, Long> push : position.pushing.entrySet()) {
            if (!head.isEmpty() && remote.leadsTo(push.getKey(), head)) {
                position.moveTo(push.getKey());
                position.written = push.getValue();
            }
        }
        if (hasMoved) {
            position.pushing.clear();
        }
    }

    private boolean write(Checkout atHead, String head) throws BackendException {
        latcher.sample(position, atHead);
        Checkout files = repository.writesBack() || !repository.latches().isEmpty() ? atHead.copy() : atHead;
        Position next = position.copy();
        String progress = repository.writesBack() ? rolloutProgress() : "";
        if (repository.writesBack()) {
            next.written = writer.write(next, files);
            String text = unread.rollouts(files);
            files.put(RolloutProgress.FILE, text.isEmpty() ? null : text);
            files.commit(new Remote.Note(null, services.clock().instant(), "Latch the progress of rollouts\n"));
        }
        latcher.commit(next, files);
        if (!files.commit().equals(head)) {
            if (position.pushing.size() >= UNSETTLED_PUSHES_MAX) {
                position.pushing.remove(position.pushing.keySet().iterator().next());
            }
            position.pushing.put(files.commit(), next.written);
            position.save(services.store(), repository.name());
            if (!remote.push(files.commit(), head.isEmpty() ? null : head)) {
                return false;
            }
            next.pushing.clear();
        }
        next.moveTo(files.commit());
        latcher.pushed(next);
        next.save(services.store(), repository.name());
        position = next;
        checkout = files;
        seen = files.commit();
        rollouts = progress;
        writer.pushed(next.written);
        services.unrestored().forgetReleases(target -> next.known.contains(target.value()));
        latcher.pushBranches(position); // last, so that a forge that refuses new branches holds up nothing else
        latcher.sample(position, files);
        return true;
    }

    private void show() {
        ObjectNode next = Values.object();
        putIfAny(next, "seen-commit", seen);
        putIfAny(next, "applied-commit", repository.follow() == null ? "" : position.applied);
        putIfAny(
                next,
                "written-transaction",
                repository.writesBack()
                                && position.written >= 0
                                && position.behind.isEmpty()
                                && writer.faults().isEmpty()
                        ? Long.toString(position.written)
                        : "");
        putIfAny(next, "fetched", fetched);
        List<FileException.Fault> faults = Stream.concat(follower.faults().stream(), writer.faults().stream())
                .limit(Follower.SHOWN_MAX)
                .toList();
        putIfAny(
                next,
                "last-error",
                !error.isEmpty()
                        ? error
                        : faults.isEmpty() ? latcher.problem() : new FileException(faults).getMessage());
        for (FileException.Fault fault : faults) {
            ArrayNode all = next.withArrayProperty("fault");
            ObjectNode entry = all.addObject().put("number", all.size());
            putIfAny(entry, "file", fault.file());
            putIfAny(entry, "reason", fault.reason());
            if (fault.line() > 0) {
                entry.put("line", fault.line());
            }
        }
        follower.notApplied()
                .forEach(place -> next.withArrayProperty("not-applied").add(printable(place)));
        latcher.show(next);
        alerts = latcher.alerts();
        if (!next.equals(state)) {
            ObjectNode qualified = Values.object();
            next.forEachEntry((name, value) -> qualified.set("trimtab-system:" + name, value));
            services.targets()
                    .report(
                            TargetId.SYSTEM,
                            List.of(new Edit.Put(entry().child("state"), qualified.toString(), null)),
                            services.clock().instant());
            state = next;
        }
    }

    static void putIfAny(ObjectNode object, String name, @Nullable String text) {
        if (text != null && !text.isEmpty()) {
            object.put(name, printable(text));
        }
    }

    /** Files and remotes say anything; a string of YANG has no control characters. */
    private static String printable(String text) {
        return text.codePoints()
                .limit(ERROR_MAX)
                .map(c -> Character.isISOControl(c)
                                || !Character.isDefined(c)
                                || Character.getType(c) == Character.SURROGATE
                        ? ' '
                        : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private Path entry() {
        return Repositories.entry(repository.name());
    }

    @Override
    public String name() {
        return "git";
    }

    @Override
    public String subject() {
        return repository.name();
    }

    @Override
    public boolean isLeaderOnly() {
        return true;
    }

    @Override
    public Optional<String> health() {
        return Optional.of(error).filter(text -> !text.isEmpty());
    }

    @Override
    public Thread.Builder thread() {
        return Thread.ofPlatform().daemon();
    }

    @Override
    public void stop() {
        remote.close();
        Optional.ofNullable(requested.getAndSet(null)).ifPresent(round -> round.complete(null));
        services.targets()
                .report(
                        TargetId.SYSTEM,
                        List.of(new Edit.Delete(entry(), "{}")),
                        services.clock().instant());
    }
}
