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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deploys to one cluster with Helm. It reads releases through the API server, and runs Helm only to change them. */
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

    private List<String> leftBehind = List.of();

    /** A failed upgrade. Each one adds a revision to the release, so it is retried with backoff. */
    private record Failure(BackendException cause, int count, Instant retryAt) {}

    HelmDeployer(String cluster, Helm helm, Shared shared) {
        this.owner = shared.owner(cluster);
        this.helm = helm;
        this.shared = shared;
        this.session = new KubeSession(shared.access());
    }

    @Override
    public Observation converge(Destination destination, List<ReleaseSpec> releases) throws BackendException {
        KubeClient client = session.client(destination.apiServer(), destination.credentials());
        ReleaseLedger.At ledger = shared.ledger().at(owner.cluster(), destination);
        Set<String> labelled = HelmSecrets.labelled(client, owner);
        BackendException problem = null;
        for (String id : Sets.union(ledger.due(), ledger.toRelease())) {
            try {
                remove(client, ledger, id, labelled);
            } catch (BackendException e) {
                problem = e;
            }
        }
        leftBehind = ledger.leftBehind(labelled).stream()
                .map(id -> "release " + ReleaseSpec.title(id))
                .toList();
        failures.keySet().retainAll(releases);
        confirmed.retainAll(releases);
        Map<ReleaseSpec, ReleaseStatus> statuses = new HashMap<>();
        for (ReleaseSpec release : releases) {
            statuses.put(release, converge(client, ledger, release, labelled.contains(release.id())));
        }
        return new Observation(Observation.Connection.ONLINE, Instant.now(), problem, Map.copyOf(statuses));
    }

    /** @param labelled loses the id; a release whose labels somebody has taken off is theirs, and stays */
    private void remove(KubeClient client, ReleaseLedger.At ledger, String id, Set<String> labelled)
            throws BackendException {
        if (ledger.toRelease().contains(id)) {
            label(client, HelmSecrets.read(client, id), false);
        } else if (labelled.contains(id)) {
            helm.uninstall(client.connection(), id, () -> {
                shared.fence().check();
                if (!ledger.due().contains(id)) {
                    throw new BackendUnavailableException("the configuration has changed");
                }
            });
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
        }
    }

    private ReleaseStatus converge(KubeClient client, ReleaseLedger.At ledger, ReleaseSpec release, boolean isLabelled)
            throws BackendException {
        String running = "";
        try {
            HelmSecrets secrets = HelmSecrets.read(client, release.id());
            List<ObjectNode> revisions = secrets.all();
            running = secrets.runningVersion();
            claim(client, ledger, release, secrets, isLabelled);
            Optional<ReleaseStatus> found = inspect(client, release, revisions, running);
            if (found.isPresent()
                    && (found.get().health() != Health.DRIFTED
                            || !shared.settings().repairsDrift())) {
                return found.get();
            }
            found.ifPresent(_ -> log.atWarn()
                    .addKeyValue("cluster", owner.cluster())
                    .addKeyValue("release", release.id())
                    .log("drift found, repairing it"));
            // What Helm has just set says nothing of the load; a latching policy sees that the count was lost.
            return upgrade(client, release).withReplicas(null);
        } catch (BackendException e) {
            if (e instanceof BackendUnavailableException silent && silent.isSilence()) {
                throw silent;
            }
            return ReleaseStatus.after(e, running);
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
            if (Instant.now().isBefore(last.created().plus(Helm.TIMEOUT.multipliedBy(2)))) {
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
            String change = last.version().equals(release.version()) ? "its values" : "it to " + last.version();
            return isForeign
                    ? Optional.of(
                            new ReleaseStatus(Health.DRIFTED, last.version(), "somebody else has changed " + change))
                    : Optional.empty();
        }
        confirmed.add(release);
        List<ReleaseStatus> statuses = new ArrayList<>(List.of(new ReleaseStatus(Health.READY, last.version(), "")));
        for (Workload workload : last.workloads()) {
            statuses.add(workload.status(client, last.version()));
        }
        List<Integer> replicas = statuses.stream()
                .map(ReleaseStatus::replicas)
                .filter(Objects::nonNull)
                .toList();
        return statuses.stream()
                .map(status -> status.withReplicas(replicas.size() == 1 ? replicas.getFirst() : null))
                .max(Comparator.comparing((ReleaseStatus status) -> status.health() == Health.DRIFTED)
                        .thenComparing(ReleaseStatus::health));
    }

    private ReleaseStatus upgrade(KubeClient client, ReleaseSpec release) throws BackendException {
        Failure last = failures.get(release);
        if (last != null && Instant.now().isBefore(last.retryAt())) {
            throw last.cause();
        }
        Map<String, String> labels = new TreeMap<>(owner.labels());
        labels.put(Owner.DIGEST, release.digest());
        try {
            helm.upgrade(client.connection(), release, labels);
            Optional<ReleaseStatus> status = inspect(
                    client, release, HelmSecrets.read(client, release.id()).all(), release.version());
            if (status.isEmpty() || status.get().health() == Health.DRIFTED) {
                throw new BackendRefusedException("Helm succeeded, but the release is not as wanted"
                        + status.map(found -> ": " + found.message()).orElse(""));
            }
            failures.remove(release);
            return status.get();
        } catch (BackendException e) {
            int count = last == null ? 1 : last.count() + 1;
            failures.put(release, new Failure(e, count, Instant.now().plus(RETRIES.after(count))));
            throw e;
        }
    }

    @Override
    public List<String> leftBehind() {
        return leftBehind;
    }

    @Override
    public void close() {
        session.close();
    }
}
