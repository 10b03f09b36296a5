package dev.trimtab.feature.gitops.repository;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.ownership.Overrides;
import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.engine.schema.MarkedSecrets;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.Values;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Synchronizes one repository in rounds: fetch, follow, write back, latch, push. So nothing is written on top of a commit that has not been
 * followed, and the server's own commits are never followed. Not thread-safe. Source: docs/adr/0069.
 */
final class RepositorySync {
    private static final int UNSETTLED_PUSHES_MAX = 20;

    private final Services services;
    private final RepositorySettings repository;
    private final Remote remote;
    private final Writer writer;
    private final Follower follower;
    private final Latcher latcher;
    private final OpenRequests requests;
    private final UnreadTargets unread;
    private final Map<TargetId, ModelId> models = new HashMap<>();

    private final Map<TargetId, MarkedSecrets> marks = new HashMap<>();
    private final PlainSecrets plainSecrets;
    private Position position;
    /** The files at the position; null before the first round. */
    private @Nullable Checkout checkout;

    private List<Overrides.Entry> overrides = List.of();
    private long modelsAsOf = -1;
    private String rollouts = "";
    private String seen = "";
    private String fetched = "";

    RepositorySync(Services services, RepositorySettings repository, Remote remote) {
        this.services = services;
        this.repository = repository;
        this.remote = remote;
        writer = new Writer(services, repository);
        requests = new OpenRequests(services, repository);
        follower = new Follower(services, repository, remote, writer, requests);
        latcher = new Latcher(services, repository, remote, requests);
        unread = new UnreadTargets(services, repository);
        plainSecrets = new PlainSecrets(services, repository);
        position = Position.load(services.store(), repository);
    }

    /** Whether a migration or the end of an override requires a comparison of all files. If so, the next round makes it. */
    boolean needsComparison() {
        List<Overrides.Entry> active = services.authorities().overrides().active();
        boolean isNeeded = hasMigrated() || !active.containsAll(overrides);
        if (isNeeded) {
            follower.compareAll();
        }
        overrides = active;
        return isNeeded;
    }

    /** Samples the latched leaves. Returns whether one of them has to be written. */
    boolean sampleLatches() {
        return checkout != null && latcher.sample(position, checkout);
    }

    boolean hasWriteBack() {
        return repository.writesBack() && (writer.hasWork() || !rollouts.equals(rolloutProgress()));
    }

    long alerts() {
        return latcher.alerts();
    }

    Optional<Unaccepted> unaccepted() {
        return follower.unaccepted();
    }

    void accept(Unaccepted seen) {
        follower.accept(seen);
    }

    Optional<List<String>> plainSecrets() {
        return plainSecrets.found();
    }

    /** Whether a target has got another model or other secrets since the last call, which its files may not fit. */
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
                MarkedSecrets now = view.model().root().marks();
                MarkedSecrets earlier = marks.put(target, now);
                if (before != null && earlier != null && !earlier.leaves().equals(now.leaves())) {
                    writer.repair(target);
                    hasMigrated = true;
                }
            }
        }
        return hasMigrated;
    }

    private String rolloutProgress() {
        return services.rollouts().text(target -> services.isIn(repository, target), List.of());
    }

    /** False if somebody else has pushed meanwhile. */
    boolean round(boolean isPoll, boolean startsOver) throws BackendException {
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

    /** A push has succeeded if its commit is in the branch, even if the server got no answer. */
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
        plainSecrets.look(files);
        services.unrestored().forgetReleases(target -> next.known.contains(target.value()));
        latcher.pushBranches(position); // last, so that a forge that refuses new branches holds up nothing else
        latcher.sample(position, files);
        return true;
    }

    /** The state as the system model has it; {@code error} is empty unless the last round failed. */
    ObjectNode state(String error) {
        ObjectNode next = Values.object();
        RepositoryState.putIfAny(next, "seen-commit", seen);
        RepositoryState.putIfAny(next, "applied-commit", repository.follow() == null ? "" : position.applied);
        RepositoryState.putIfAny(
                next,
                "written-transaction",
                repository.writesBack()
                                && position.written >= 0
                                && position.behind.isEmpty()
                                && writer.faults().isEmpty()
                        ? Long.toString(position.written)
                        : "");
        unaccepted().ifPresent(waiting -> next.put("unaccepted-commit", waiting.commit()));
        RepositoryState.putIfAny(next, "fetched", fetched);
        List<FileException.Fault> faults = Stream.concat(follower.faults().stream(), writer.faults().stream())
                .limit(Follower.SHOWN_MAX)
                .toList();
        RepositoryState.putIfAny(
                next,
                "last-error",
                !error.isEmpty()
                        ? error
                        : faults.isEmpty() ? latcher.problem() : new FileException(faults).getMessage());
        RepositoryState.putFaults(next, faults);
        follower.notApplied()
                .forEach(place -> next.withArrayProperty("not-applied").add(RepositoryState.printable(place)));
        latcher.show(next);
        return next;
    }
}
