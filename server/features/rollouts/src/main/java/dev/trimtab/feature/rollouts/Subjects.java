package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.Sets;
import com.google.common.util.concurrent.UncheckedExecutionException;
import dev.trimtab.api.platform.FeaturePorts;
import dev.trimtab.api.platform.TemplateVersions;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.feature.rollouts.health.HealthReader;
import dev.trimtab.feature.rollouts.health.Inquiries;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.workflow.runtime.Configurations;
import dev.trimtab.workflow.runtime.Instance;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what a rollout is about, and keeps what its instance has no room for. Thread-safe. */
final class Subjects {
    private static final int REVISIONS_CACHED = 200_000;

    final MemberLists lists;
    final SideRecords<Order> orders;
    final SideRecords<Schedule> schedules;
    final Supersessions supersessions;
    final Warnings warnings;
    final Verifications verifications;
    private final Kernel kernel;
    private final Backends backends;
    private final Supplier<Optional<TemplateVersions>> templates;
    private final LoadingCache<Long, Map<TargetId, Revision>> revisions;
    private volatile Set<String> cleaned = Set.of();

    Subjects(Kernel kernel, Backends backends, FeaturePorts features) {
        this.kernel = kernel;
        kernel.targets().needs().declareModel("lifecycle");
        this.backends = backends;
        supersessions = new Supersessions(kernel.store());
        warnings = new Warnings(kernel.reads(), backends);
        templates = features::templateVersions;
        verifications = new Verifications(new HealthReader.Sources(
                kernel, backends, new Inquiries(kernel, backends), features, RolloutAlarms.NAMES));
        lists = new MemberLists(kernel.store());
        orders = new SideRecords<>(kernel.store(), "order", Order.class);
        schedules = new SideRecords<>(kernel.store(), "schedule", Schedule.class);
        revisions = CacheBuilder.newBuilder()
                .concurrencyLevel(1)
                .maximumWeight(REVISIONS_CACHED)
                .<Long, Map<TargetId, Revision>>weigher((_, all) -> all.size() + 1)
                .build(CacheLoader.from(index -> kernel.store()
                        .transaction(index)
                        .map(CommittedTransaction::revisions)
                        .orElse(Map.of())));
    }

    /** The {@code reader} gives targets with the rights of whoever asks. */
    Subject of(String instance, Rollout rollout, Function<String, VisibleTarget> reader) {
        return rollout.goal().kind() == null
                ? new BundleVersion(
                        rollout,
                        new Deployment(
                                reader.apply(rollout.goal().target()),
                                rollout.goal().deployment(),
                                kernel.clock().instant()))
                : of(instance, order(instance), rollout, reader);
    }

    /** Only the instance that was started for an order gets it, so no other workflow can act as its author. */
    Order order(String instance) {
        return orders.find(instance)
                .orElseThrow(() -> new Failure.NotFound(
                                "this instance has no change to roll out; start it with --rollout, or below /api/v1/rollouts")
                        .asException());
    }

    /** Bases a rollout that has not started on the present values, so that no member is held for an edit that has been accepted. */
    void renew(String instance) {
        Order order = order(instance);
        if (order.template() == null) {
            Order renewed = order.startingNow(kernel.targets());
            orders.put(instance, renewed, false);
            supersessions.restart(instance, renewed);
        }
    }

    Rollout plan(Order order, Function<String, VisibleTarget> reader) {
        return order.waves() == null
                ? Planner.plan(Rollout.ofOrder(order), beforeStart(order, reader))
                : Rollout.ofOrder(order).at(order.waves(), 0, Map.of(), Map.of());
    }

    Subject beforeStart(Order order, Function<String, VisibleTarget> reader) {
        return of("", order, Rollout.ofOrder(order), reader);
    }

    private Subject of(String instance, Order order, Rollout rollout, Function<String, VisibleTarget> reader) {
        SortedMap<Long, Map<TargetId, Revision>> made = new TreeMap<>();
        rollout.commits().made().forEach(index -> made.put(index, revisions(index)));
        Set<String> updated = rollout.updated().stream()
                .map(order.places()::get)
                .filter(Objects::nonNull)
                .map(Order.Place::target)
                .collect(Collectors.toSet());
        JsonNode policy = policy(order.policyName())
                .orElse(order.policy() == null || order.policy().isNull() ? MissingNode.getInstance() : order.policy());
        var poll = new OnTargets.Poll(
                kernel,
                backends,
                instance,
                supersessions.of(instance),
                order,
                rollout,
                new Policy(policy).verifying(order.watchOrNone()).withWaves(),
                verifications,
                new Evidence(kernel, made, rollout.commits().undone(), updated, order.isOfPlaces()),
                reader);
        return order.template() == null
                ? new ConfigChange(poll)
                : new TemplateVersion(poll, templates(), order.template());
    }

    private Map<TargetId, Revision> revisions(long transaction) {
        try {
            return revisions.getUnchecked(transaction);
        } catch (UncheckedExecutionException e) {
            throw e.getCause() instanceof FailureException failure ? failure : e;
        }
    }

    TemplateVersions templates() {
        return templates.get().orElseThrow(() -> Planner.refusal("this server is built without services"));
    }

    /** An entry of {@code /system/rollouts/policy}. */
    Optional<JsonNode> policy(String name) {
        if (!name.matches("[a-z0-9-]{1,63}")) {
            return Optional.empty();
        }
        var system = new VisibleTarget(kernel.targets().require(TargetId.SYSTEM), Visibility.ALL);
        return Optional.of(Configurations.value(
                        system, Path.parse("/system/rollouts").child(Deployment.named("policy", name)), Content.CONFIG))
                .filter(JsonNode::isObject);
    }

    /** Removes the records of instances that are gone, and the values of those that have ended. */
    void cleanUp(List<Instance> all) {
        lists.retain(all.stream().flatMap(instance -> Stream.of(instance.state().context(), Progress.memo(instance))));
        Set<String> ids = all.stream().map(Instance::id).collect(Collectors.toSet());
        orders.retain(ids);
        schedules.retain(ids);
        supersessions.retain(ids);
        Set<String> ended = all.stream()
                .filter(instance -> instance.ended() != null)
                .map(Instance::id)
                .collect(Collectors.toSet());
        verifications.cleanUp(Sets.difference(ids, ended));
        for (String id : Sets.difference(ended, cleaned)) {
            supersessions.unwatch(id);
            orders.find(id).ifPresent(order -> orders.put(id, order.withoutValues(), false));
        }
        cleaned = ended;
    }

    ReadService reads() {
        return kernel.reads();
    }
}
