package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.access.ownership.Owner;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.plugin.lifecycle.Catalog;
import dev.trimtab.plugin.lifecycle.LifecyclePlugin;
import dev.trimtab.workflow.runtime.Configurations;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A deployment with its policy and its clusters, read at one revision. Immutable. */
final class Deployment {

    private final VisibleTarget target;
    private final JsonNode entry;
    private final Policy policy;
    private final @Nullable String hold;
    private final Map<String, Cluster> clusters = new TreeMap<>();

    /** @throws FailureException with {@code NotFound} if the target has no such deployment */
    Deployment(VisibleTarget target, String name, Instant now) {
        if (!target.model().id().name().equals(LifecyclePlugin.ID.name())) {
            throw new Failure.NotFound("the target " + target.view().snapshot().target()
                            + " has no deployments: its model is not lifecycle")
                    .asException();
        }
        this.target = target;
        entry = entry("deployment", name);
        if (entry.isMissingNode()) {
            throw new Failure.NotFound("there is no deployment '" + name + "'").asException();
        }
        policy = new Policy(
                entry.has("rollout-policy")
                        ? entry("rollout-policy", entry.path("rollout-policy").asText())
                        : MissingNode.getInstance());
        hold = hold(entry, now);
        Map<String, JsonNode> groups = all("cluster-group");
        var catalog = new Catalog(list -> list.equals("cluster-group") ? groups : Map.of());
        all("cluster").forEach((key, cluster) -> {
            List<String> memberOf = catalog.groupsOf(cluster);
            if (memberOf.contains(entry.path("group").asText())
                    || key.equals(entry.path("cluster").asText())) {
                clusters.put(key, cluster(key, cluster, memberOf, now));
            }
        });
    }

    /** Refuses if a service owns a version that the rollout has to change. Otherwise it would fail after its last wave. */
    void requireNotOfServices(Ownership ownership, String next) {
        Stream<Path> own = version().equals(next) ? Stream.empty() : Stream.of(Path.of(named("deployment", name())));
        Stream.concat(own, clusters.keySet().stream().map(change()::own))
                .map(place -> place.child("version"))
                .filter(leaf -> ownership.owners(target, leaf).contains(Owner.SERVICE))
                .findFirst()
                .ifPresent(leaf -> {
                    throw new Failure.FailedPrecondition("a service owns " + leaf
                                    + ", so a rollout cannot change it; change the instance, or detach it")
                            .asException();
                });
    }

    private Cluster cluster(String name, JsonNode cluster, List<String> groups, Instant now) {
        JsonNode own = cluster.path("deployment")
                .valueStream()
                .filter(one -> one.path("name").asText().equals(name()))
                .findFirst()
                .orElse(MissingNode.getInstance());
        Path state = Path.of(named("cluster", name)).child("state");
        boolean isOnline =
                read(state.child("connection"), Content.STATE).asText().equals("online");
        JsonNode observed = read(state.child("observed"), Content.STATE);
        return new Cluster(
                name,
                groups,
                own,
                own.path("version").asText(version()),
                hold(cluster, now),
                isOnline,
                read(state.child(named("deployment", name())), Content.STATE),
                observed.isTextual() ? OffsetDateTime.parse(observed.asText()).toInstant() : Instant.EPOCH,
                isOnline ? "" : read(state.child("message"), Content.STATE).asText());
    }

    private static @Nullable String hold(JsonNode held, Instant now) {
        return held.path("hold")
                .valueStream()
                .filter(hold -> now.isBefore(
                        OffsetDateTime.parse(hold.path("expires").asText()).toInstant()))
                .map(hold -> "the hold '%s' by %s lasts until %s: %s"
                        .formatted(
                                hold.path("name").asText(),
                                hold.path("author").asText(),
                                hold.path("expires").asText(),
                                hold.path("reason").asText()))
                .findFirst()
                .orElse(null);
    }

    static PathElement named(String list, String name) {
        return new PathElement(list, Map.of("name", name));
    }

    /** An entry of a top-level list; a missing node if there is none. */
    JsonNode entry(String list, String name) {
        return read(Path.of(named(list, name)), Content.CONFIG);
    }

    private JsonNode read(Path path, Content content) {
        return target.find(path, content, false).stream()
                .findFirst()
                .map(match -> Configurations.json(target, match, content))
                .orElse(MissingNode.getInstance());
    }

    private Map<String, JsonNode> all(String list) {
        return target.find(Path.of(named(list, PathElement.ANY)), Content.CONFIG, false).stream()
                .map(match -> Configurations.json(target, match, Content.CONFIG))
                .collect(Collectors.toMap(one -> one.path("name").asText(), one -> one));
    }

    String name() {
        return entry.path("name").asText();
    }

    String version() {
        return entry.path("version").asText();
    }

    String bundle() {
        return entry.path("bundle").asText();
    }

    Policy policy() {
        return policy;
    }

    /** The hold on the whole deployment, in words; null for none. */
    @Nullable String hold() {
        return hold;
    }

    /** Sorted by name. */
    Collection<Cluster> clusters() {
        return clusters.values();
    }

    /** Those of the named clusters that the deployment still has. */
    Stream<Cluster> clusters(Collection<String> names) {
        return names.stream().map(clusters::get).filter(Objects::nonNull);
    }

    Optional<Cluster> cluster(String name) {
        return Optional.ofNullable(clusters.get(name));
    }

    /** Begins a change that is committed only on top of this revision. */
    VersionChange change() {
        return new VersionChange(
                target.view().snapshot().target().value(), target.revision().value(), name());
    }
}
