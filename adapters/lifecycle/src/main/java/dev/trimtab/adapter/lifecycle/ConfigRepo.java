package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.git.GitClient;
import dev.trimtab.adapter.git.GitSettings;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.objects.Batch;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One Config Repo for all its clusters. Each transaction is one commit, made in the background and in order. The adapter owns the folder
 * {@code CLUSTER/trimtab/TARGET} and touches nothing else. Thread-safe.
 */
final class ConfigRepo {
    private static final String KIND = "config-repo";
    /** Further transactions are merged into the last one that waits. */
    private static final int WAITING_MAX = 1000;

    private static final int POLLS_PER_DRIFT_CHECK = 10;

    private final Shared shared;
    private final Loop loop;
    private final Deque<Commit> waiting = new ArrayDeque<>();
    private final Map<String, List<ReleaseSpec>> pushed = new HashMap<>();
    private Destination.Repo repo;
    private @Nullable BackendException failure;
    private boolean isRetired;

    // Only the loop's thread uses these.
    private @Nullable GitClient client;
    private Destination.@Nullable Repo connected;
    private Instant checkAt = Instant.MIN;

    /** What some clusters run after a transaction. */
    private record Commit(Map<String, List<ReleaseSpec>> clusters, Optional<TransactionInfo> transaction) {
        Commit then(Commit later) {
            Map<String, List<ReleaseSpec>> both = new TreeMap<>(clusters);
            both.putAll(later.clusters);
            return new Commit(both, later.transaction);
        }
    }

    ConfigRepo(Destination destination, Shared shared) {
        this.repo = Objects.requireNonNull(destination.repo());
        this.shared = shared;
        this.loop = new Loop("config-repo-" + repo.name(), this::pass, this::disconnect);
    }

    /** Takes a new URL, branch or login. Files at the old address stay there. */
    synchronized void moveTo(Destination destination) {
        repo = Objects.requireNonNull(destination.repo());
    }

    /** @param clusters no releases for a cluster that leaves */
    synchronized void submit(Map<String, List<ReleaseSpec>> clusters, Optional<TransactionInfo> transaction) {
        var commit = new Commit(clusters, transaction);
        waiting.add(waiting.size() < WAITING_MAX ? commit : waiting.removeLast().then(commit));
        loop.wake();
    }

    /** Why the repository does not have these releases of a cluster yet; empty if it has. */
    synchronized Optional<BackendException> unpushed(String cluster, List<ReleaseSpec> releases) {
        if (releases.equals(pushed.get(cluster))) {
            return Optional.empty();
        }
        return Optional.of(failure == null ? new BackendUnavailableException("the commit is not pushed yet") : failure);
    }

    /** Answers whether that was the last cluster. The repository's loop then ends. */
    synchronized boolean leave(String cluster) {
        pushed.remove(cluster);
        waiting.forEach(commit -> commit.clusters().remove(cluster));
        isRetired = pushed.isEmpty()
                && waiting.stream().allMatch(commit -> commit.clusters().isEmpty());
        if (isRetired) {
            loop.stop();
            shared.state().removeSystem(KIND, repo.name());
        }
        return isRetired;
    }

    private Duration pass() {
        try {
            boolean hadWork = false;
            while (!queued().isEmpty()) {
                pushNext();
                hadWork = true;
            }
            Duration interval = shared.settings().pollInterval().multipliedBy(POLLS_PER_DRIFT_CHECK);
            if (!hadWork && shared.settings().repairsDrift() && Instant.now().isAfter(checkAt)) {
                write(everything());
                hadWork = true;
            }
            checkAt = hadWork ? Instant.now().plus(interval) : checkAt;
            report(null);
        } catch (BackendException e) {
            report(e);
            queued().stream()
                    .flatMap(commit -> commit.clusters().keySet().stream())
                    .distinct()
                    .forEach(shared.wake());
        }
        return shared.settings().pollInterval();
    }

    /** A commit that is refused for its content must not block the later one that corrects it. */
    private void pushNext() throws BackendException {
        List<Commit> queued = queued();
        try {
            push(queued.subList(0, Math.min(1, queued.size())));
        } catch (BackendRefusedException e) {
            if (queued.size() == 1) {
                throw e;
            }
            push(queued);
        }
    }

    private void push(List<Commit> commits) throws BackendException {
        Commit commit = commits.stream().reduce(Commit::then).orElseThrow();
        write(commit);
        synchronized (this) {
            commits.forEach(_ -> waiting.remove());
            pushed.putAll(commit.clusters());
            failure = null;
        }
        commit.clusters().keySet().forEach(shared.wake());
    }

    /** Copies, without the last one of a full queue, which may still grow. */
    private synchronized List<Commit> queued() {
        return waiting.stream()
                .limit(WAITING_MAX - 1)
                .map(commit -> new Commit(new TreeMap<>(commit.clusters()), commit.transaction()))
                .toList();
    }

    private synchronized Commit everything() {
        return new Commit(new TreeMap<>(pushed), Optional.empty());
    }

    private synchronized void report(@Nullable BackendException outcome) {
        failure = outcome;
        if (!isRetired) {
            shared.state().system(KIND, repo.name(), outcome);
        }
    }

    private void write(Commit commit) throws BackendException {
        GitClient git = client();
        Set<String> stale = new TreeSet<>(git.list(""));
        stale.removeIf(path -> {
            String cluster = path.substring(0, Math.max(0, path.indexOf('/')));
            return !commit.clusters().containsKey(cluster) || !path.startsWith(folder(cluster));
        });
        try (Batch batch = git.begin(git.endpoint(), commit.transaction()).orElseThrow()) {
            for (Map.Entry<String, List<ReleaseSpec>> cluster :
                    commit.clusters().entrySet()) {
                var objects = new FluxObjects(
                        shared.owner(cluster.getKey()), shared.settings().repairsDrift());
                for (ReleaseSpec release : cluster.getValue()) {
                    String path = folder(cluster.getKey()) + release.id() + ".yaml";
                    stale.remove(path);
                    if (isAllowed(release)) {
                        batch.put(
                                git.file(path, Planner.path("cluster", cluster.getKey()), objects.file(release)),
                                false);
                    }
                }
            }
            for (String path : stale) {
                batch.delete(git.key(path));
            }
            batch.commit();
        } catch (UntranslatableException e) {
            throw new BackendRefusedException(String.valueOf(e.getMessage()));
        }
    }

    private String folder(String cluster) {
        return cluster + "/trimtab/" + shared.target() + "/";
    }

    /** The file of a chart that is not allowed stays as it is; the cluster's state says why. */
    private boolean isAllowed(ReleaseSpec release) {
        try {
            release.chart().requireAllowed(shared.access());
            return true;
        } catch (BackendRefusedException _) {
            return false;
        }
    }

    private GitClient client() throws BackendRefusedException {
        Destination.Repo now;
        synchronized (this) {
            now = repo;
        }
        if (client == null || !now.equals(connected)) {
            disconnect();
            try {
                var settings = new GitSettings(
                        now.url(), now.branch(), now.folder(), Objects.requireNonNullElse(now.credentials(), ""));
                client = new GitClient(
                        settings,
                        shared.access(),
                        shared.cacheFolder().resolve("git").resolve(Owner.digest(now.name() + "/" + now.folder())));
            } catch (IllegalArgumentException e) {
                throw new BackendRefusedException(
                        "the Config Repo '" + now.name() + "' cannot be used: " + e.getMessage());
            }
            connected = now;
        }
        return client;
    }

    private void disconnect() {
        if (client != null) {
            client.close();
            client = null;
        }
    }

    void close() {
        loop.stop();
        loop.join();
    }
}
