package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeKind;
import dev.trimtab.adapter.kubernetes.KubeSession;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deploys to one cluster with Helm. It reads releases through the API server, and runs Helm only to change them. */
final class HelmDeployer implements Deployer {
    private static final Logger log = LoggerFactory.getLogger(HelmDeployer.class);
    private static final String REVISIONS = "owner=helm,status!=superseded,";
    private static final Duration RETRY_MAX = Duration.ofMinutes(5);

    private final Owner owner;
    private final Helm helm;
    private final Shared shared;
    private final KubeSession session;
    private final Map<ReleaseSpec, Failure> failures = new HashMap<>();
    /** What was seen installed. Every later difference is drift, also a rollback to a revision of ours. */
    private final Set<ReleaseSpec> confirmed = new HashSet<>();

    /** A failed upgrade. Each one adds a revision to the release, so it is retried with backoff. */
    private record Failure(BackendException cause, Duration pause, Instant retryAt) {}

    HelmDeployer(String cluster, Helm helm, Shared shared) {
        this.owner = shared.owner(cluster);
        this.helm = helm;
        this.shared = shared;
        this.session = new KubeSession(shared.access());
    }

    @Override
    public Observation converge(Destination destination, List<ReleaseSpec> releases) throws BackendException {
        KubeClient client = session.client(destination.apiServer(), destination.credentials());
        Map<String, List<ObjectNode>> ours = client.list(KubeKind.SECRET, "", REVISIONS + owner.selector()).stream()
                .collect(Collectors.groupingBy(secret -> namespace(secret) + "." + label(secret, "name")));
        BackendException problem = null;
        Set<String> wanted = releases.stream().map(ReleaseSpec::id).collect(Collectors.toSet());
        for (Map.Entry<String, List<ObjectNode>> release : ours.entrySet()) {
            ObjectNode secret = release.getValue().getFirst();
            try {
                if (!wanted.contains(release.getKey())) {
                    helm.uninstall(client.connection(), namespace(secret), label(secret, "name"));
                }
            } catch (BackendException e) {
                problem = e;
            }
        }
        failures.keySet().retainAll(releases);
        confirmed.retainAll(releases);
        Map<ReleaseSpec, ReleaseStatus> statuses = new HashMap<>();
        for (ReleaseSpec release : releases) {
            statuses.put(release, converge(client, release, ours.containsKey(release.id())));
        }
        return new Observation(Observation.Connection.ONLINE, Instant.now(), problem, Map.copyOf(statuses));
    }

    private ReleaseStatus converge(KubeClient client, ReleaseSpec release, boolean isOurs) throws BackendException {
        String running = "";
        try {
            List<ObjectNode> revisions = revisions(client, release);
            running = running(revisions);
            if (!revisions.isEmpty() && !isOurs) {
                throw new BackendRefusedException(
                        "somebody else has installed this release; to hand it over, run helm upgrade with --labels "
                                + owner.selector());
            }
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
                    || (label(secret, Owner.DIGEST).equals(digest(release)) && !last.differsOnlyInSecrets(release));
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
        labels.put(Owner.DIGEST, digest(release));
        try {
            helm.upgrade(client.connection(), release, labels);
            Optional<ReleaseStatus> status = inspect(client, release, revisions(client, release), release.version());
            if (status.isEmpty() || status.get().health() == Health.DRIFTED) {
                throw new BackendRefusedException("Helm succeeded, but the release is not as wanted"
                        + status.map(found -> ": " + found.message()).orElse(""));
            }
            failures.remove(release);
            return status.get();
        } catch (BackendException e) {
            Duration pause = last == null
                    ? Duration.ofSeconds(2)
                    : Collections.min(List.of(last.pause().multipliedBy(2), RETRY_MAX));
            failures.put(release, new Failure(e, pause, Instant.now().plus(pause)));
            throw e;
        }
    }

    /** The oldest first. */
    private static List<ObjectNode> revisions(KubeClient client, ReleaseSpec release) throws BackendException {
        return client
                .list(KubeKind.SECRET, release.namespace(), REVISIONS + "status!=uninstalled,name=" + release.name())
                .stream()
                .sorted(Comparator.comparingInt(
                        secret -> secret.at("/metadata/labels/version").asInt()))
                .toList();
    }

    private static String running(List<ObjectNode> revisions) throws BackendRefusedException {
        for (ObjectNode secret : revisions.reversed()) {
            if (label(secret, "status").equals("deployed")) {
                return HelmRevision.read(secret).version();
            }
        }
        return "";
    }

    /** Without secret values: it is an argument of Helm.  */
    private static String digest(ReleaseSpec release) {
        return Owner.digest(release.chart().name() + " " + release.version() + " "
                + release.values().masked());
    }

    private static String namespace(JsonNode secret) {
        return secret.at("/metadata/namespace").asText();
    }

    private static String label(JsonNode secret, String name) {
        return secret.at("/metadata/labels").path(name).asText();
    }

    @Override
    public void close() {
        session.close();
    }
}
