package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Sets;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeKind;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Deploys to one cluster through its Fleet manager. */
final class FleetDeployer implements Deployer {
    private final Owner owner;
    private final FleetManager manager;
    private final Shared shared;
    private final OldFleetFailures oldFailures = new OldFleetFailures();

    private List<String> leftBehind = List.of();

    FleetDeployer(String cluster, FleetManager manager, Shared shared) {
        this.owner = shared.owner(cluster);
        this.manager = manager;
        this.shared = shared;
    }

    @Override
    public Observation converge(Destination destination, List<ReleaseSpec> releases) throws BackendException {
        return manager.call(client -> new Pass(client).run(shared.ledger().at(owner.cluster(), destination), releases));
    }

    /** The objects of the cluster, as they were at the start of one pass. */
    private final class Pass {
        private final KubeClient client;
        private final String workspace = manager.namespace();
        private final boolean repairs = shared.drift().repairs(owner.cluster());
        private final FleetObjects objects =
                new FleetObjects(owner, workspace, shared.drift().repairs());
        private final OwnedObjects helmOps;
        private final OwnedObjects gitRepos;
        private final OwnedObjects secrets;
        private final Set<String> firstRevisions = new HashSet<>();

        Pass(KubeClient client) throws BackendException {
            this.client = client;
            helmOps = new OwnedObjects(
                    client, FleetObjects.HELM_OP, workspace, owner.selector(), repairs, shared.fence());
            gitRepos = new OwnedObjects(
                    client, FleetObjects.GIT_REPO, workspace, owner.selector(), repairs, shared.fence());
            secrets = new OwnedObjects(client, KubeKind.SECRET, workspace, owner.selector(), repairs, shared.fence());
        }

        Observation run(ReleaseLedger.At ledger, List<ReleaseSpec> releases) throws BackendException {
            Set<String> present = Sets.union(helmOps.rest(), gitRepos.rest());
            ledger.claim(releases.stream().map(ReleaseSpec::id).toList(), id -> present.contains(owner.name(id)));
            Optional<ObjectNode> cluster = client.get(FleetObjects.CLUSTER, workspace, owner.cluster());
            String namespace =
                    cluster.map(found -> found.at("/status/namespace").asText()).orElse("");
            List<ObjectNode> deployments =
                    namespace.isEmpty() ? List.of() : client.list(FleetObjects.BUNDLE_DEPLOYMENT, namespace, "");
            Map<ReleaseSpec, ReleaseStatus> statuses = new HashMap<>();
            Instant seen = cluster.map(FleetDeployer::lastSeen).orElse(Instant.MIN);
            oldFailures.retain(releases);
            for (ReleaseSpec release : releases) {
                if (ledger.owns(release.id())) { // otherwise the configuration has changed meanwhile
                    statuses.put(release, converge(release, deployments, seen));
                }
            }
            ledger.sawFirstRevision(firstRevisions);
            for (String id : ledger.toRelease()) {
                if (releases.stream().noneMatch(release -> release.is(id))) {
                    pause(id, deployments);
                    ledger.removed(Set.of(id));
                }
            }
            remove(ledger, releases);
            return observation(cluster, statuses);
        }

        /** Deleting the HelmOp would uninstall the release. Fleet still needs the Secret, which Kubernetes deletes with the HelmOp. */
        private void pause(String id, List<ObjectNode> deployments) throws BackendException {
            String name = owner.name(id);
            OwnedObjects kind = helmOps.find(name).isPresent() ? helmOps : gitRepos;
            kind.amend(name, object -> object.withObjectProperty("spec").put("paused", true));
            ObjectNode source = kind.find(name).orElse(null);
            if (source == null || FleetStatus.isNeverAccepted(source, deployments)) {
                deleteRest(id);
                return;
            }
            ObjectNode reference = source.deepCopy()
                    .retain("apiVersion", "kind")
                    .put("name", name)
                    .put("uid", source.at("/metadata/uid").asText());
            for (String secret : secretNames(id)) {
                secrets.amend(
                        secret,
                        object -> object.withArray("/metadata/ownerReferences").add(reference));
            }
        }

        private void remove(ReleaseLedger.At ledger, List<ReleaseSpec> releases) throws BackendException {
            Set<String> due = new HashSet<>(ledger.due());
            releases.forEach(release -> due.remove(release.id()));
            for (String id : due) {
                deleteRest(id);
            }
            ledger.removed(due);
            Set<String> rest = new TreeSet<>(Sets.union(helmOps.rest(), gitRepos.rest()));
            if (!rest.isEmpty()) {
                ledger.ids().forEach(id -> rest.remove(owner.name(id)));
            }
            leftBehind = rest.stream()
                    .map(name -> (helmOps.rest().contains(name) ? "HelmOp " : "GitRepo ") + workspace + "/" + name
                            + " (deleting it uninstalls its release, with the volume claims)")
                    .toList();
        }

        private void deleteRest(String id) throws BackendException {
            helmOps.delete(List.of(owner.name(id)));
            gitRepos.delete(List.of(owner.name(id)));
            secrets.delete(secretNames(id));
        }

        /** Up to 0.5.0, the Secret had the HelmOp's name. */
        private List<String> secretNames(String id) {
            return List.of(objects.secretName(id), owner.name(id));
        }

        private ReleaseStatus converge(ReleaseSpec release, List<ObjectNode> deployments, Instant seen)
                throws BackendUnavailableException {

            try {
                release.chart().requireAllowed(shared.access());
                Values values = release.values();
                requirePlainHttpInLogin(release.chart());
                String key = valuesKey(release, values);
                ObjectNode wantedSecret = objects.secret(release, values, key).orElse(null);
                OwnedObjects.Held secret = wantedSecret == null ? null : secrets.put(wantedSecret);
                String secretVersion = secret == null
                        ? ""
                        : secret.object().at("/metadata/resourceVersion").asText();
                JsonNode present =
                        helmOps.find(owner.name(release.id())).orElseGet(JsonNodeFactory.instance::objectNode);
                OwnedObjects.Held held = release.chart().isGit()
                        ? OldFleetFailures.put(gitRepos, objects.gitRepo(release), deployments)
                        : OldFleetFailures.put(
                                helmOps,
                                objects.helmOp(release, key, secretVersion, present, deployments),
                                deployments);
                if (FleetStatus.isFirstRevision(held.object(), deployments)) {
                    firstRevisions.add(release.id());
                }
                deleteRest(release.id()); // what the release needed before
                if ((secret != null && secret.isDrifted()) || held.isDrifted()) {
                    return new ReleaseStatus(
                            Health.DRIFTED,
                            "",
                            "somebody else has changed '" + owner.name(release.id()) + "' on the Fleet manager");
                }
                return oldFailures.status(release, held.object(), deployments, seen);
            } catch (BackendException e) {
                if (e instanceof BackendUnavailableException silent && silent.isSilence()) {
                    throw silent;
                }
                return ReleaseStatus.after(e, "");
            }
        }

        /**
         * Other secret values get another key, and so another deployment ID. Under the same ID, the agent tries them once and forgets
         * a failure. It also cannot take an old copy of the Secret for the new one. The key is random, as a digest would betray them.
         */
        private String valuesKey(ReleaseSpec release, Values values) {
            return secrets.find(objects.secretName(release.id())).stream()
                    .flatMap(held -> held.path("data").propertyStream())
                    .map(Map.Entry::getKey)
                    .filter(key -> objects.secret(release, values, key)
                            .filter(secrets::wasPut)
                            .isPresent())
                    .findFirst()
                    .orElseGet(() -> "values-" + UUID.randomUUID() + ".yaml");
        }

        /** A HelmOp has one Secret for its registry. One with a login is the user's, and the adapter does not change it. */
        private void requirePlainHttpInLogin(ChartRef chart) throws BackendException {
            if (chart.isPlainHttp()
                    && !chart.credentials().isEmpty()
                    && client.get(KubeKind.SECRET, workspace, chart.credentials())
                            .filter(login -> login.path("data").has(FleetObjects.PLAIN_HTTP_KEY))
                            .isEmpty()) {
                throw new BackendRefusedException(
                        "for a registry without TLS, the Secret " + workspace + "/" + chart.credentials()
                                + " needs the key " + FleetObjects.PLAIN_HTTP_KEY + " with the value true");
            }
        }
    }

    /** Fleet keeps the last status of a cluster that is offline, so only the agent's check-in makes it count. */
    private Observation observation(Optional<ObjectNode> cluster, Map<ReleaseSpec, ReleaseStatus> statuses) {
        Instant seen = cluster.map(FleetDeployer::lastSeen).orElse(null);
        Instant until = seen == null ? Instant.MIN : seen.plus(shared.settings().fleetOfflineAfter());
        if (statuses.isEmpty() || until.isAfter(Instant.now())) {
            boolean isOnline = until.isAfter(Instant.now());
            manager.wakeAt(owner.cluster(), isOnline ? until : Instant.MAX);
            return new Observation(
                    isOnline ? Observation.Connection.ONLINE : Observation.Connection.OFFLINE,
                    seen,
                    null,
                    Map.copyOf(statuses));
        }
        statuses.replaceAll((_, status) -> status.health() == Health.FAILED
                ? status
                : new ReleaseStatus(Health.UNKNOWN, status.runningVersion(), ""));
        if (cluster.isEmpty()) {
            var problem = new BackendRefusedException(
                    "Fleet has no cluster '" + owner.cluster() + "' in the namespace " + manager.namespace());
            return new Observation(Observation.Connection.UNKNOWN, null, problem, statuses);
        }
        String reason =
                seen == null ? "its Fleet agent has never checked in" : "its Fleet agent last checked in at " + seen;
        return new Observation(
                Observation.Connection.OFFLINE,
                seen,
                new BackendUnavailableException(reason, new TimeoutException()),
                statuses);
    }

    private static @Nullable Instant lastSeen(JsonNode cluster) {
        return FleetStatus.time(cluster.at("/status/agent/lastSeen"));
    }

    @Override
    public List<String> leftBehind() {
        return leftBehind;
    }

    @Override
    public boolean isWatched() {
        return manager.isWatching();
    }

    @Override
    public void close() {}
}
