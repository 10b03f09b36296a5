package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Sets;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeKind;
import dev.trimtab.adapter.kubernetes.KubeSession;
import dev.trimtab.connections.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deploys to one cluster with Helm. It reads releases through the API server, and runs Helm only to change them: for one release at a time, in their order, and in the background. */
final class HelmDeployer implements Deployer {
    private static final Logger log = LoggerFactory.getLogger(HelmDeployer.class);
    private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(5));

    private final Owner owner;
    private final Helm helm;
    private final Shared shared;
    private final KubeSession session;
    private final Map<ReleaseSpec, Failure> failures = new HashMap<>();
    /** What was seen installed. Every later difference is drift, also a rollback to a revision of ours. */
    private final Set<ReleaseSpec> confirmed = new HashSet<>();

    /** What Helm has installed, and what has not been read since. */
    private final Set<ReleaseSpec> upgraded = new HashSet<>();

    private final Map<String, Failure> failedUninstalls = new HashMap<>();
    private @Nullable HelmJob job;
    private List<String> leftBehind = List.of();
    private List<String> keptClaims = List.of();

    /** Whether Helm may have run since the volume claims were listed. */
    private boolean mayHaveKept = true;

    /** A failed upgrade. Each one adds a revision to the release, so it is retried with backoff. */
    private record Failure(BackendException cause, int count, Instant retryAt) {
        static Failure after(@Nullable Failure last, BackendException cause) {
            int count = last == null ? 1 : last.count() + 1;
            return new Failure(cause, count, Instant.now().plus(RETRIES.after(count)));
        }

        boolean isDue() {
            return !Instant.now().isBefore(retryAt);
        }
    }

    HelmDeployer(String cluster, Helm helm, Shared shared) {
        this.owner = shared.owner(cluster);
        this.helm = helm;
        this.shared = shared;
        this.session = new KubeSession(shared.access());
    }

    @Override
    public Observation converge(Destination destination, List<ReleaseSpec> releases) throws BackendException {
        KubeClient client = destination.client(session);
        ReleaseLedger.At ledger = shared.ledger().at(owner.cluster(), destination);
        collectJob(); // before anything is read, so that what is read has the job's result
        Set<String> labelled = HelmSecrets.labelled(client, owner);
        BackendException problem = null;
        for (String id : Sets.union(ledger.due(), ledger.toRelease())) {
            try {
                remove(client, ledger, id, labelled);
            } catch (BackendException e) {
                problem = e;
            }
        }
        leftBehind = Stream.concat(
                        ledger.leftBehind(labelled).stream().map(id -> "release " + ReleaseSpec.title(id)),
                        keptClaims(client).stream())
                .toList();
        failures.keySet().retainAll(releases);
        confirmed.retainAll(releases);
        upgraded.retainAll(releases);
        failedUninstalls.keySet().retainAll(ledger.due());
        Map<ReleaseSpec, ReleaseStatus> statuses = new HashMap<>();
        for (ReleaseSpec release : releases) {
            statuses.put(release, converge(client, ledger, release, labelled.contains(release.id())));
        }
        return new Observation(Observation.Connection.ONLINE, Instant.now(), problem, Map.copyOf(statuses));
    }

    /** Credentials that may not list the claims of all namespaces still deploy, so a refusal only leaves the list as it was. */
    private List<String> keptClaims(KubeClient client) throws BackendException {
        if (job == null && (mayHaveKept || !keptClaims.isEmpty())) {
            try {
                keptClaims = StorageObject.leftBehind(client, owner);
            } catch (BackendRefusedException e) {
                log.atWarn()
                        .addKeyValue("cluster", owner.cluster())
                        .addKeyValue("reason", e.reason())
                        .log("kept volume claims not listed");
            }
            mayHaveKept = false;
        }
        return keptClaims;
    }

    private void collectJob() {
        HelmJob ended = job;
        if (ended == null || !ended.isDone()) {
            return;
        }
        job = null;
        mayHaveKept = true;
        ReleaseSpec release = ended.release().orElse(null);
        BackendException cause = ended.failure().orElse(null);
        if (release == null) {
            failedUninstalls.compute(ended.id(), (_, last) -> cause == null ? null : Failure.after(last, cause));
        } else if (cause == null) {
            upgraded.add(release);
        } else {
            failures.compute(release, (_, last) -> Failure.after(last, cause));
        }
    }

    private void start(String id, @Nullable ReleaseSpec release, HelmJob.Work work) {
        job = new HelmJob(id, release, work, () -> shared.wake().accept(owner.cluster())).start();
    }

    private boolean isBusyWith(String id) {
        return job != null && job.id().equals(id);
    }

    /** @param labelled loses the id; a release whose labels somebody has taken off is theirs, and stays */
    private void remove(KubeClient client, ReleaseLedger.At ledger, String id, Set<String> labelled)
            throws BackendException {
        if (isBusyWith(id) || (labelled.contains(id) && !ledger.toRelease().contains(id))) {
            Failure last = failedUninstalls.get(id);
            if (job == null && (last == null || last.isDue())) {
                start(
                        id,
                        null,
                        () -> helm.uninstall(client.connection(), id, () -> {
                            shared.fence().check();
                            if (!ledger.due().contains(id)) {
                                throw new BackendUnavailableException("the configuration has changed");
                            }
                        }));
            }
            throw last != null ? last.cause() : new BackendUnavailableException(String.valueOf(job));
        }
        if (ledger.toRelease().contains(id)) {
            label(client, HelmSecrets.read(client, id), false);
        }
        labelled.remove(id);
        ledger.removed(Set.of(id));
    }

    /** Helm carries the labels of a revision over to the next. */
    private void label(KubeClient client, HelmSecrets release, boolean isOurs) throws BackendException {
        Map<String, @Nullable String> labels = new HashMap<>();
        owner.labels().forEach((key, value) -> labels.put(key, isOurs ? value : null));
        labels.put(Owner.DIGEST, null);
        for (ObjectNode secret : release.all()) {
            if (isOurs || owner.owns(secret)) {
                secret.at("/metadata/labels")
                        .propertyStream()
                        .map(Map.Entry::getKey)
                        .filter(key -> key.equals(HelmRuns.LABEL) || key.startsWith(Workload.REWRITE_LABEL))
                        .forEach(key -> labels.put(key, null));
                shared.fence().check();
                client.label(
                        KubeKind.SECRET,
                        secret.at("/metadata/namespace").asText(),
                        secret.at("/metadata/name").asText(),
                        labels);
            }
        }
    }

    /** Enters a release into the ledger before anything is written, or refuses one that is somebody else's. */
    private void claim(
            KubeClient client, ReleaseLedger.At ledger, ReleaseSpec release, HelmSecrets found, boolean isLabelled)
            throws BackendException {
        String id = release.id();
        List<String> key = List.of(owner.cluster(), id);
        if (!found.isEmpty() && !(isLabelled && ledger.owns(id))) {
            ClusterPlan.Deployment deployment = ledger.wanted(id)
                    .filter(newest -> newest.releases().contains(release))
                    .orElseThrow(() -> new BackendUnavailableException("the configuration has changed"));
            Optional<String> refusal = new Adoption(owner, found, release, deployment).refusal();
            if (!isLabelled) {
                ledger.disown(id);
            }
            if (refusal.isPresent()) {
                shared.foreign().add(key);
                throw new BackendRefusedException(refusal.get());
            }
        }
        ledger.claim(List.of(id), _ -> !found.isEmpty());
        if (!ledger.owns(id)) {
            throw new BackendUnavailableException("the configuration has changed");
        }
        shared.foreign().remove(key);
        if (!isLabelled) {
            label(client, found, true);
            if (!found.isEmpty()) {
                ObjectNode last = found.all().getLast();
                last.withObject("/metadata/labels").remove(Owner.DIGEST);
                new HelmWorkloads(client, last, HelmRevision.read(last)).acceptImages(shared.fence());
            }
        }
    }

    private ReleaseStatus converge(KubeClient client, ReleaseLedger.At ledger, ReleaseSpec release, boolean isLabelled)
            throws BackendException {
        String running = "";
        try {
            HelmSecrets secrets = HelmSecrets.read(client, release.id());
            running = release.spelled(secrets.runningVersion());
            if (isBusyWith(release.id())) {
                return waiting(release, running);
            }
            claim(client, ledger, release, secrets, isLabelled);
            Optional<ReleaseStatus> found = inspect(client, release, secrets.all(), running);
            if (upgraded.remove(release)) {
                return afterUpgrade(release, found);
            }
            if (found.isPresent()
                    && (found.get().health() != Health.DRIFTED
                            || !shared.drift().repairs(owner.cluster()))) {
                if (found.get().isInstalled()) {
                    failures.remove(release);
                }
                return found.get();
            }
            Failure last = failures.get(release);
            if (job == null && (last == null || last.isDue())) {
                found.ifPresent(_ -> log.atWarn()
                        .addKeyValue("cluster", owner.cluster())
                        .addKeyValue("release", release.id())
                        .log("drift found, repairing it"));
                found.ifPresent(drifted -> shared.drift().noteCorrection(owner.cluster(), release, drifted.message()));
                HelmSecrets left = HelmSecrets.read(client, release.id()); // without the revision of a killed run
                keepStorage(client, release, left);
                start(release.id(), release, () -> helm.upgrade(client.connection(), owner, release, left));
            }
            return waiting(release, running);
        } catch (BackendException e) {
            if (e instanceof BackendUnavailableException silent && silent.isSilence()) {
                throw silent;
            }
            return ReleaseStatus.after(e, running);
        }
    }

    /** Another chart deletes the storage of the old one, which its effect has said. A failed revision may have made objects too. */
    private void keepStorage(KubeClient client, ReleaseSpec release, HelmSecrets found) throws BackendException {
        Map<StorageObject, Boolean> stays = new HashMap<>();
        for (ObjectNode secret : found.all()) {
            HelmRevision revision = HelmRevision.read(secret);
            revision.storage()
                    .forEach(object -> stays.put(
                            object, revision.chart().equals(release.chart().name())));
        }
        for (Map.Entry<StorageObject, Boolean> object : stays.entrySet()) {
            shared.fence().check();
            object.getKey().keep(client, owner, object.getValue());
        }
    }

    /** Empty if the release has yet to be installed or upgraded. */
    private Optional<ReleaseStatus> inspect(
            KubeClient client, ReleaseSpec release, List<ObjectNode> revisions, String running)
            throws BackendException {
        if (revisions.isEmpty()) {
            return Optional.of(new ReleaseStatus(Health.DRIFTED, "", "somebody else has uninstalled it"))
                    .filter(_ -> confirmed.contains(release));
        }
        ObjectNode secret = revisions.getLast();
        HelmRevision last = HelmRevision.read(secret);
        if (last.status().startsWith("pending")) {
            if (Instant.now().isBefore(last.created().plus(Helm.TIMEOUT.multipliedBy(2)))
                    && !helm.isDead(owner, release.id(), secret)) {
                return Optional.of(new ReleaseStatus(
                        Health.PROGRESSING, running, "another run of Helm has the release in " + last.status()));
            }
            // A run was killed. Helm refuses every upgrade while its revision is there.
            shared.fence().check();
            client.delete(
                    KubeKind.SECRET,
                    release.namespace(),
                    secret.at("/metadata/name").asText());
            return Optional.empty();
        }
        if (!last.status().equals("deployed")) {
            return Optional.empty();
        }
        if (!last.isOf(release)) {
            boolean isForeign = confirmed.contains(release)
                    || (HelmSecrets.label(secret, Owner.DIGEST).equals(release.digest())
                            && !last.differsOnlyInSecrets(release));
            String change = release.hasVersion(last.version()) ? "its values" : "it to " + last.version();
            return isForeign
                    ? Optional.of(new ReleaseStatus(Health.DRIFTED, running, "somebody else has changed " + change))
                    : Optional.empty();
        }
        String digest = HelmSecrets.label(secret, Owner.DIGEST);
        if (!digest.isEmpty() && !digest.equals(release.digest()) && !confirmed.contains(release)) {
            return Optional.empty(); // what the values do not show has changed: an empty map, or the choice about CRDs
        }
        confirmed.add(release);
        var workloads = new HelmWorkloads(client, secret, last);
        if (upgraded.contains(release)) {
            workloads.acceptImages(shared.fence());
        }
        return Optional.of(workloads.status(release.version()));
    }

    /** A release that has failed stays so while it is tried again. */
    private ReleaseStatus waiting(ReleaseSpec release, String running) {
        Failure last = failures.get(release);
        return last != null
                ? ReleaseStatus.after(last.cause(), running)
                : new ReleaseStatus(Health.PROGRESSING, running, String.valueOf(job));
    }

    private ReleaseStatus afterUpgrade(ReleaseSpec release, Optional<ReleaseStatus> status) throws BackendException {
        if (status.isEmpty() || status.get().health() == Health.DRIFTED) {
            var cause = new BackendRefusedException("Helm succeeded, but the release is not as wanted"
                    + status.map(found -> ": " + found.message()).orElse(""));
            failures.compute(release, (_, last) -> Failure.after(last, cause));
            throw cause;
        }
        failures.remove(release);
        // What Helm has just set says nothing of the load; a latching policy sees that the count was lost.
        return status.get().withReplicas(null);
    }

    @Override
    public boolean isBusy() {
        return job != null;
    }

    @Override
    public List<String> leftBehind() {
        return leftBehind;
    }

    @Override
    public void close() {
        Optional.ofNullable(job).ifPresent(HelmJob::stop);
        session.close();
    }
}
