package dev.trimtab.feature.services;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Streams;
import dev.trimtab.api.sequence.BrokenInvariant;
import dev.trimtab.api.sequence.Step;
import dev.trimtab.api.sequence.Steps;
import dev.trimtab.api.sequence.Values;
import dev.trimtab.api.sequence.Verbs;
import dev.trimtab.api.sequence.World;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Instances, templates, migrations and upgrades. An instance can always be deleted, and leaves nothing behind. */
public final class ServiceSteps implements Steps {
    private World world;

    /** The defaults that have come into entries of services, which only a device's report can do: no scenario writes one. */
    private final SetMultimap<TargetId, NodeKey> reported = HashMultimap.create();

    private final Map<TargetId, Set<NodeKey>> lastNodes = new HashMap<>();

    @Override
    @Initializer
    public void addTo(World given, Verbs verbs) {
        world = given;
        verbs.draw(
                        "set $instance $order",
                        "set $instance $order",
                        "merge $instance $order",
                        "merge $edit",
                        "merge $edit",
                        "delete $instance")
                .draw("pending set $instance $order", "pending delete $instance", "pending merge $edit")
                .draw(
                        "set $instance/service/mode suspended",
                        "set $instance/service/mode detached",
                        "delete $instance/service/mode")
                .draw("set $instance/service/adopt true", "delete $instance/service/adopt");
        verbs.verb("service", this::define).draw("service $definition");
        verbs.verb("migrate", this::migrate).draw("migrate $migration");
        verbs.verb("migrate-alone", step -> world.commit(version(step))).draw("migrate-alone $migration");
        verbs.verb("upgrade", _ -> world.upgrade())
                .verb("redeploy", this::redeploy)
                .draw("upgrade", "redeploy $service");
        verbs.verb("probe", this::probe).draw("probe $probe $order");
    }

    private static Path definition(String service) {
        return Path.parse("/system/services/service[name=" + service + "]");
    }

    /** {@code service NAME TEMPLATE} */
    private void define(Step step) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("template", world.scenario().template(step.word(2)))
                .put("role", "administrator");
        world.targetsWithDevices()
                .forEach(target -> json.withArrayProperty("shared-target").add(target.value()));
        world.commit(new Operation.Replace(TargetId.SYSTEM, definition(step.word(1)), Step.value(json)));
    }

    private void redeploy(Step step) {
        world.commit(new Operation.Update(
                TargetId.SYSTEM, definition(step.word(1)), Step.value(JsonNodeFactory.instance.objectNode())));
    }

    /** {@code migrate TARGET VERSION} changes the templates too. */
    private void migrate(Step step) {
        String model = "model: " + world.snapshot(step.target()).model().id().name() + ", version: ";
        List<Operation> operations = new ArrayList<>();
        operations.add(version(step));
        for (JsonNode service : world.system("services").path("service")) {
            String template = service.path("template").asText().replaceAll(model + "[0-9.]+", model + step.word(2));
            operations.add(text(definition(service.path("name").asText()).child("template"), template));
        }
        world.commit(operations.toArray(Operation[]::new));
    }

    private static Operation version(Step step) {
        return text(TargetCatalog.entry(step.target()).child("version"), step.word(2));
    }

    private static Operation text(Path leaf, String text) {
        return new Operation.Replace(TargetId.SYSTEM, leaf, new Value.Text(text));
    }

    /** Creates and deletes an instance, unless it adopts: it would take the values of people with it. */
    private void probe(Step step) {
        if (step.json().at("/service/adopt").asBoolean()) {
            return;
        }
        world.settle();
        List<Map<NodeKey, String>> before = everything();
        world.platform()
                .kernel()
                .transactions()
                .commit(new Command(
                        World.ANN, List.of(new Operation.Create(step.target(), step.path(), step.value()))));
        world.settle();
        world.commit(new Operation.Delete(step.target(), step.path()));
        world.settle();
        Streams.forEachPair(
                before.stream(),
                everything().stream(),
                (old, now) -> BrokenInvariant.unless(
                        old.equals(now),
                        "creating and deleting an instance restores everything",
                        Maps.difference(old, now)));
    }

    private List<Map<NodeKey, String>> everything() {
        return Stream.concat(
                        world.targets().stream().map(world::snapshot).map(Values::of),
                        world.targetsWithDevices().stream().map(this::onDevice))
                .toList();
    }

    /** A leaf-list in which a person has a value is sent as a whole, so the values of others in it do not count. */
    private Map<NodeKey, String> onDevice(TargetId target) {
        Map<NodeKey, String> intended = Values.of(world.snapshot(target));
        var lists = world.ofPeople(world.snapshot(target)).keySet().stream()
                .filter(node -> node.value().isPresent())
                .map(NodeKey::path)
                .toList();
        return Map.copyOf(Maps.filterKeys(
                world.device(target).values(), node -> intended.containsKey(node) || !lists.contains(node.path())));
    }

    @Override
    public void check(Step step, List<Transaction> committed) {
        if (!committed.isEmpty()) {
            Set<RenderInput> instances = new TreeSet<>();
            for (TargetId target : world.targets()) {
                noteReportedDefaults(world.snapshot(target));
                checkOwnedLists(world.snapshot(target));
                instances.addAll(
                        world.claims(world.snapshot(target)).instances().keySet());
            }
            instances.forEach(this::checkDeletion);
        }
    }

    private void checkOwnedLists(TargetSnapshot snapshot) {
        Claims claims = world.claims(snapshot);
        for (NodeKey node : Values.of(snapshot).keySet()) {
            BrokenInvariant.unless(
                    claims.owners(node.list())
                            .allMatch(owner -> claims.on(node)
                                    .anyMatch(claim -> claim.by()
                                            .instance()
                                            .equals(owner.by().instance()))),
                    "an owned list has only what its owner wants",
                    node);
        }
    }

    private void noteReportedDefaults(TargetSnapshot snapshot) {
        Claims claims = world.claims(snapshot);
        Map<NodeKey, String> values = Values.of(snapshot);
        Set<NodeKey> known = Objects.requireNonNullElse(lastNodes.put(snapshot.target(), values.keySet()), Set.of());
        reported.get(snapshot.target()).retainAll(values.keySet());
        values.forEach((node, value) -> {
            NodeKey holder = holder(node, values.keySet());
            if (isDefault(snapshot, node, value)
                    && !known.contains(node)
                    && known.contains(holder)
                    && claims.winner(holder) != null) {
                reported.put(snapshot.target(), node);
            }
        });
    }

    private static boolean isDefault(TargetSnapshot snapshot, NodeKey node, String value) {
        return Values.schema(snapshot.model(), node).defaults().equals(List.of(value));
    }

    /** The nearest entry or presence container above a node. */
    private static NodeKey holder(NodeKey node, Set<NodeKey> all) {
        return Stream.iterate(node.path().parent(), path -> !path.isRoot(), Path::parent)
                .map(NodeKey::of)
                .filter(all::contains)
                .findFirst()
                .orElse(NodeKey.of(Path.ROOT));
    }

    /** A preview knows no locks and no approvals. */
    private void checkDeletion(RenderInput instance) {
        Preview preview = world.platform()
                .kernel()
                .transactions()
                .previews()
                .preview(new Command(World.ANN, List.of(new Operation.Delete(instance.target(), instance.path()))));
        boolean isHeld = false;
        for (TargetId target : world.targets()) {
            TargetSnapshot before = world.snapshot(target);
            Claims claims = world.claims(before);
            List<NodeKey> own = claims.all().stream()
                    .filter(claim -> claim.by().instance().equals(instance))
                    .map(Claim::node)
                    .toList();
            Predicate<NodeKey> hasWritten = hasWrittenValue(before);
            isHeld |= own.stream().anyMatch(hasWritten);
            if (preview.broken().isEmpty()) {
                TargetSnapshot after = preview.targets()
                        .getOrDefault(target, Optional.of(before))
                        .orElseThrow();
                Set<NodeKey> left = Values.of(after).keySet();
                own.stream()
                        .filter(node ->
                                left.contains(node) && world.claims(after).winner(node) == null)
                        .forEach(node -> BrokenInvariant.unless(
                                hasWritten.test(node),
                                "a deleted instance leaves nothing behind",
                                instance + " leaves " + node));
            }
        }
        BrokenInvariant.unless(
                preview.broken().isEmpty() || isHeld, "an instance can be deleted", instance + ": " + preview.broken());
    }

    /** Tests whether a person has really written something at or below a node. */
    private Predicate<NodeKey> hasWrittenValue(TargetSnapshot snapshot) {
        Claims claims = world.claims(snapshot);
        Set<NodeKey> all = Values.of(snapshot).keySet();
        Predicate<NodeKey> isAdopted = node -> claims.userOwned().contains(node) && claims.isRenderedOnly(node);
        List<NodeKey> written = world.ofPeople(snapshot).entrySet().stream()
                .filter(one -> !reported.containsEntry(snapshot.target(), one.getKey()))
                .filter(one -> !(isDefault(snapshot, one.getKey(), one.getValue())
                        && isAdopted.test(holder(one.getKey(), all))))
                .map(Map.Entry::getKey)
                .toList();
        return node -> written.stream()
                .anyMatch(one -> one.equals(node)
                        || (node.value().isEmpty() && node.path().contains(one.path())));
    }
}
