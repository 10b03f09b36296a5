package dev.trimtab.adapter.lifecycle;

import com.google.common.collect.Sets;
import dev.trimtab.adapter.git.GitClient;
import dev.trimtab.adapter.git.GitSettings;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.LoopThread;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.objects.Batch;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One Config Repo for all its clusters. Each transaction is one commit, made in the background and in order. The adapter writes only in the
 * folder {@code CLUSTER/trimtab/TARGET}, and deletes a file only when the ledger says so. Thread-safe.
 */
final class ConfigRepo {
    private static final String KIND = "config-repo";
    /** Further transactions are merged into the last one that waits. */
    private static final int WAITING_MAX = 1000;

    private static final int POLLS_PER_DRIFT_CHECK = 10;

    private static final String PLACEHOLDER =
            "This file keeps the folder in Git. Flux does not uninstall the releases of a folder that is gone.\n";

    private final Shared shared;
    private final LoopThread loop;
    private final Deque<Commit> waiting = new ArrayDeque<>();
    private final Map<String, List<ReleaseSpec>> pushed = new HashMap<>();
    private final Map<String, Set<String>> others = new HashMap<>();

    /** The new releases that have got no file because they may be somebody else's, by cluster and id. */
    private final Map<String, Map<String, BackendException>> withheld = new ConcurrentHashMap<>();

    private final String place;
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
        this.place = destination.place();
        this.shared = shared;
        this.loop = new LoopThread("config-repo-" + repo.name(), this::pass, this::disconnect);
    }

    /** Takes a new URL, branch or login. Files at the old address stay there. */
    synchronized void moveTo(Destination destination) {
        repo = Objects.requireNonNull(destination.repo());
    }

    /** @param clusters no releases for a cluster that leaves */
    synchronized void submit(Map<String, List<ReleaseSpec>> clusters, Optional<TransactionInfo> transaction) {
        failure = null; // it says nothing of this commit
        var commit = new Commit(clusters, transaction);
        waiting.add(waiting.size() < WAITING_MAX ? commit : waiting.removeLast().then(commit));
        loop.wake();
    }

    /** The ids of a cluster's files beside those of its pushed releases. */
    synchronized Set<String> others(String cluster) {
        return others.getOrDefault(cluster, Set.of());
    }

    /**
     * Why the repository does not have these releases of a cluster yet; empty if it has.
     *
     * @param due the releases that it must not have. Where their removal has waited, it is committed now
     * @param suspends whether a commit has to suspend a release
     */
    synchronized Optional<BackendException> unpushed(
            String cluster, List<ReleaseSpec> releases, Set<String> due, boolean suspends) {
        boolean isQueued = waiting.stream().anyMatch(commit -> commit.clusters().containsKey(cluster));
        if (releases.equals(pushed.get(cluster))) {
            if ((due.isEmpty() && !suspends)
                    || (!isQueued
                            && Collections.disjoint(due, others(cluster))
                            && releases.stream().noneMatch(release -> due.contains(release.id())))) {
                return Optional.empty();
            }
            if (!isQueued && !Collections.disjoint(due, others(cluster))) {
                submit(new TreeMap<>(Map.of(cluster, releases)), Optional.empty());
            }
        }
        return Optional.of(
                failure == null ? BackendUnavailableException.unfinished("the commit is not pushed yet") : failure);
    }

    /** Asks the cluster again about its withheld releases, and commits those that are free. Answers why the others have no file. */
    Map<String, BackendException> withheld(String cluster) {
        Map<String, BackendException> earlier = withheld.getOrDefault(cluster, Map.of());
        if (earlier.isEmpty()) {
            return earlier;
        }
        Map<String, BackendException> now =
                new StrangersReleases(shared).among(cluster, shared.ledger().at(cluster, place), earlier.keySet());
        synchronized (this) {
            List<ReleaseSpec> releases = pushed.get(cluster);
            boolean isQueued =
                    waiting.stream().anyMatch(commit -> commit.clusters().containsKey(cluster));
            if (releases != null
                    && !isQueued
                    && withheld.replace(cluster, earlier, now)
                    && now.size() < earlier.size()) {
                submit(new TreeMap<>(Map.of(cluster, releases)), Optional.empty());
            }
        }
        return now;
    }

    /** Answers whether that was the last cluster. The repository's loop then ends. */
    synchronized boolean leave(String cluster) {
        pushed.remove(cluster);
        others.remove(cluster);
        withheld.remove(cluster);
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
            if (!hadWork && shared.drift().repairs() && Instant.now().isAfter(checkAt)) {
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
        Map<String, Set<String>> files = files(git);
        Map<String, Set<String>> rest = new HashMap<>();
        try (Batch batch = git.begin(git.endpoint(), commit.transaction()).orElseThrow()) {
            for (Map.Entry<String, List<ReleaseSpec>> cluster :
                    commit.clusters().entrySet()) {
                String name = cluster.getKey();
                rest.put(name, write(git, batch, name, cluster.getValue(), files.getOrDefault(name, Set.of())));
            }
            batch.commit();
        } catch (UntranslatableException e) {
            throw new BackendRefusedException(String.valueOf(e.getMessage()));
        }
        synchronized (this) {
            others.putAll(rest);
        }
    }

    /** The ids of the releases that have a file, by cluster. */
    private Map<String, Set<String>> files(GitClient git) throws BackendException {
        Pattern file = Pattern.compile("([^/]+)" + Pattern.quote(folder("")) + "([^/.]+\\.[^/.]+)\\.yaml");
        Map<String, Set<String>> files = new HashMap<>();
        for (String path : git.list("")) {
            Matcher ours = file.matcher(path);
            if (ours.matches()) {
                files.computeIfAbsent(ours.group(1), _ -> new TreeSet<>()).add(ours.group(2));
            }
        }
        return files;
    }

    /** Answers the ids of the files that stay beside those of the releases. */
    private Set<String> write(GitClient git, Batch batch, String cluster, List<ReleaseSpec> releases, Set<String> files)
            throws BackendException, UntranslatableException {
        ReleaseLedger.At ledger = shared.ledger().at(cluster, place);
        ledger.claim(claimable(cluster, ledger, releases, files), files::contains);
        var objects = new FluxObjects(shared.owner(cluster), shared.drift().repairs());
        Set<String> rest = new TreeSet<>(files);
        for (ReleaseSpec release : releases) {
            rest.remove(release.id());
            // A release that has left the configuration while its first commit waited must not take another one over.
            if (isAllowed(release) && (ledger.owns(release.id()) || files.contains(release.id()))) {
                batch.put(
                        git.file(path(cluster, release.id()), Planner.path("cluster", cluster), objects.file(release)),
                        false);
            }
        }
        for (String id : ledger.due()) {
            if (rest.remove(id)) {
                batch.delete(git.key(path(cluster, id)));
            }
        }
        for (String id : Sets.intersection(ledger.toRelease(), rest)) {
            String path = path(cluster, id);
            String text = git.texts(List.of(path)).get(path);
            if (text != null) {
                batch.put(git.file(path, Planner.path("cluster", cluster), FluxObjects.suspended(text)), false);
            }
        }
        boolean hasFiles = !rest.isEmpty()
                || releases.stream().anyMatch(release -> isAllowed(release) || files.contains(release.id()));
        if (!files.isEmpty() && !hasFiles) {
            batch.put(git.file(folder(cluster) + "README.md", Planner.path("cluster", cluster), PLACEHOLDER), false);
        }
        return rest;
    }

    /** A cluster that was asked in vain is not asked again here, where it would hold up the commits of all others. */
    private List<String> claimable(
            String cluster, ReleaseLedger.At ledger, List<ReleaseSpec> releases, Set<String> files) {
        List<String> ids = releases.stream().map(ReleaseSpec::id).toList();
        List<String> fresh = ids.stream()
                .filter(id -> !files.contains(id) && !ledger.owns(id))
                .toList();
        Map<String, BackendException> reasons = new HashMap<>(withheld.getOrDefault(cluster, Map.of()));
        reasons.keySet().retainAll(fresh);
        reasons.putAll(new StrangersReleases(shared)
                .among(
                        cluster,
                        ledger,
                        fresh.stream().filter(id -> !reasons.containsKey(id)).toList()));
        withheld.put(cluster, reasons);
        return ids.stream().filter(id -> !reasons.containsKey(id)).toList();
    }

    private String path(String cluster, String id) {
        return folder(cluster) + id + ".yaml";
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
                        shared.cacheFolder().resolve("git").resolve(Owner.digest(now.name() + "/" + now.folder())),
                        shared.fence());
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

    /** JGit can swallow an interrupt during a push, and then waits minutes for the answer to a pack that it has not sent. */
    void close() {
        Thread end = Thread.startVirtualThread(loop::join);
        try {
            do {
                loop.stop();
            } while (!end.join(Duration.ofSeconds(1)));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
