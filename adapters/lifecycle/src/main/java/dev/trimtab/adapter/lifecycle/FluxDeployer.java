package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.collect.Sets;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeKind;
import dev.trimtab.adapter.kubernetes.KubeSession;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Follows one cluster whose files the {@link ConfigRepo} commits. Where there are credentials, it writes the Secrets and reads the status. */
final class FluxDeployer implements Deployer {
    /** On a Secret: the resource version at which the HelmRelease's status was about earlier values. */
    private static final String OLD_STATUS = "trimtab.dev/old-status";

    private final Owner owner;
    private final ConfigRepo repo;
    private final Shared shared;
    private final KubeSession session;
    private final FluxObjects objects;
    private final Map<String, Attempt> attempts = new HashMap<>();
    private List<String> leftBehind = List.of();

    /** Trimtab's digest of a release's values, with Flux's digest and conditions after it has tried them. */
    private record Attempt(String values, String configDigest, String conditions) {}

    FluxDeployer(String cluster, ConfigRepo repo, Shared shared) {
        this.owner = shared.owner(cluster);
        this.repo = repo;
        this.shared = shared;
        this.session = new KubeSession(shared.access());
        this.objects = new FluxObjects(owner, shared.drift().repairs());
    }

    @Override
    public Observation converge(Destination destination, List<ReleaseSpec> releases) throws BackendException {
        ReleaseLedger.At ledger = shared.ledger().at(owner.cluster(), destination);
        Set<String> due = ledger.due();
        Set<String> suspended = Sets.difference(ledger.toRelease(), ids(releases));
        Optional<BackendException> unpushed = repo.unpushed(owner.cluster(), releases, due, !suspended.isEmpty());
        Set<String> gone = unpushed.isEmpty() ? Sets.union(due, suspended) : Set.of();
        listLeftBehind(ledger);
        Map<ReleaseSpec, ReleaseStatus> statuses = new HashMap<>();
        Map<String, BackendException> withheld = repo.withheld(owner.cluster());
        releases.stream()
                .filter(release -> withheld.containsKey(release.id()))
                .forEach(release -> statuses.put(
                        release, ReleaseStatus.after(Objects.requireNonNull(withheld.get(release.id())), "")));
        BackendException problem = unpushed.orElse(null);
        if (destination.hasApiServer()) {
            try {
                read(
                        destination.client(session),
                        ledger,
                        releases.stream()
                                .filter(release -> !withheld.containsKey(release.id()))
                                .toList(),
                        statuses,
                        unpushed.isEmpty() ? Sets.union(gone, ids(releases)) : Set.of());
            } catch (BackendException e) {
                return Observation.failed(unpushed.orElse(e));
            }
        }
        ledger.removed(gone);
        listLeftBehind(ledger);
        for (ReleaseSpec release : releases) {
            try {
                release.chart().requireAllowed(shared.access());
            } catch (BackendRefusedException e) {
                statuses.put(release, ReleaseStatus.after(e, ""));
            }
        }
        if (!destination.hasApiServer()) {
            releases.forEach(release -> statuses.putIfAbsent(
                    release, unpushed.isEmpty() ? committed(release) : new ReleaseStatus(Health.UNKNOWN, "", "")));
            return new Observation(Observation.Connection.UNKNOWN, null, problem, statuses);
        }
        if (problem instanceof BackendRefusedException refusal) {
            statuses.replaceAll((_, status) -> status.health() == Health.PROGRESSING
                    ? ReleaseStatus.after(refusal, status.runningVersion())
                    : status);
        }
        return new Observation(Observation.Connection.ONLINE, Instant.now(), problem, statuses);
    }

    private static ReleaseStatus committed(ReleaseSpec release) {
        return release.values().secrets().isEmpty() ? ReleaseStatus.UNREADABLE : ReleaseStatus.SECRETS_NOT_SENT;
    }

    private void listLeftBehind(ReleaseLedger.At ledger) {
        leftBehind = ledger.leftBehind(repo.others(owner.cluster())).stream()
                .map(id -> "file of the release " + ReleaseSpec.title(id))
                .toList();
    }

    private static Set<String> ids(List<ReleaseSpec> releases) {
        return releases.stream().map(ReleaseSpec::id).collect(Collectors.toSet());
    }

    /** @param settled the releases whose files are as they should be, so that a Secret which they do not need can go */
    private void read(
            KubeClient client,
            ReleaseLedger.At ledger,
            List<ReleaseSpec> releases,
            Map<ReleaseSpec, ReleaseStatus> statuses,
            Set<String> settled)
            throws BackendException {
        var secrets = new OwnedObjects(
                client, KubeKind.SECRET, FluxObjects.NAMESPACE, owner.selector(), true, shared.fence());
        Map<String, JsonNode> held = new HashMap<>();
        client.list(FluxObjects.HELM_RELEASE, FluxObjects.NAMESPACE, owner.selector())
                .forEach(object -> held.put(object.at("/metadata/name").asText(), object));
        for (ReleaseSpec release : releases) {
            String name = owner.name(release.id());
            JsonNode helmRelease = held.getOrDefault(name, MissingNode.getInstance());
            JsonNode source = helmRelease.isMissingNode()
                    ? helmRelease
                    : client.get(FluxObjects.sourceKind(release.chart()), FluxObjects.NAMESPACE, name)
                            .map(JsonNode.class::cast)
                            .orElse(MissingNode.getInstance());
            ReleaseStatus status = FluxStatus.of(
                    release,
                    new FluxStatus.Pair(objects.source(release), source),
                    new FluxStatus.Pair(objects.helmRelease(release), helmRelease));
            statuses.put(
                    release,
                    release.values().secrets().isEmpty() ? status : withSecret(release, secrets, helmRelease, status));
        }
        ledger.sawFirstRevision(Sets.filter(
                ids(releases),
                id -> FluxStatus.hasFirstRevision(held.getOrDefault(owner.name(id), MissingNode.getInstance()))));
        attempts.keySet().retainAll(ids(releases));
        secrets.delete(settled.stream().map(owner::name).toList());
    }

    /** Writes the Secret. A new one leaves the HelmRelease as it is, so its status counts only once Flux has tried other values. */
    private ReleaseStatus withSecret(
            ReleaseSpec release, OwnedObjects secrets, JsonNode helmRelease, ReleaseStatus status)
            throws BackendException {
        var now = new Attempt(
                Owner.digest(release.values().all().toString()),
                helmRelease.at("/status/lastAttemptedConfigDigest").asText(),
                helmRelease.at("/status/conditions").toString());
        Attempt known = attempts.getOrDefault(release.id(), now);
        boolean expectsAttempt = status.health() == Health.FAILED
                || !(known.values().isEmpty() || known.values().equals(now.values()));
        String version = helmRelease.at("/metadata/resourceVersion").asText();
        OwnedObjects.Held secret =
                secrets.put(objects.secret(release), expectsAttempt ? Map.of(OLD_STATUS, version) : Map.of());
        boolean isNew = secret.isNew()
                || version.equals(secret.object()
                        .at("/metadata/annotations")
                        .path(OLD_STATUS)
                        .textValue());
        Attempt last = attempts.computeIfAbsent(
                release.id(), _ -> isNew ? new Attempt("", now.configDigest(), now.conditions()) : now);
        boolean isOld = !last.values().equals(now.values())
                && last.configDigest().equals(now.configDigest())
                && (status.health() != Health.FAILED || last.conditions().equals(now.conditions()));
        if (isOld) {
            return status.health() == Health.PROGRESSING
                    ? status
                    : new ReleaseStatus(
                            Health.PROGRESSING, status.runningVersion(), "Flux has not read the secret values yet");
        }
        if (last.values().equals(now.values()) || !last.configDigest().equals(now.configDigest())) {
            attempts.put(release.id(), now);
        }
        return status;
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
