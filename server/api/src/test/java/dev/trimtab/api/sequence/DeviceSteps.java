package dev.trimtab.api.sequence;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.engine.json.ValueReader;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.diff.Nodes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** What others do at devices, and imports. When all is quiet, a device has what is intended, and what others put there. */
final class DeviceSteps implements Steps {
    private World world;

    /** All that others have ever put on each device. */
    private final SetMultimap<TargetId, NodeKey> foreign = HashMultimap.create();

    /** The part of it that nobody has taken over since. */
    private final SetMultimap<TargetId, NodeKey> kept = HashMultimap.create();

    private final Map<NodeKey, String> theirs = new HashMap<>();

    @Override
    public void addTo(World given, Verbs verbs) {
        world = given;
        verbs.verb("console", this::console).draw("console $foreign", "console $foreign ; set $instance $order");
        verbs.verb(
                        "import",
                        step -> world.platform()
                                .backendService()
                                .importing(World.ANN, step.target(), "", false, change -> {
                                    world.commit(change.operations().toArray(Operation[]::new));
                                    return change;
                                }))
                .draw("import $device", "set $instance $order ; import $device");
        verbs.verb("expect-device", this::expect);
    }

    /** Others keep off the leaf-lists of people, and change no intended value: that would be drift. */
    private void console(Step step) {
        Device device = world.device(step.target());
        Instance at = PathResolver.resolve(device.model(), step.path());
        NormalizedNode node =
                ValueReader.readAnnotated(device.model(), at, step.value()).node();
        Set<NodeKey> added = Values.of(at, node).keySet();
        Map<NodeKey, String> present = Values.of(world.snapshot(step.target()));
        if (added.stream().noneMatch(ofPeople(step.target()))
                && added.stream().noneMatch(one -> hasOtherCase(device.model(), one, present.keySet()))
                && Maps.difference(present, Values.of(at, node))
                        .entriesDiffering()
                        .isEmpty()) {
            Set<NodeKey> intended = present.keySet();
            device.add(at, node);
            theirs.putAll(Values.of(at, node));
            foreign.putAll(step.target(), Sets.difference(added, intended));
            kept.putAll(step.target(), Sets.difference(added, intended));
        }
    }

    /** Tests whether a value is in a leaf-list in which people have one. */
    private Predicate<NodeKey> ofPeople(TargetId target) {
        Set<Path> lists = world.ofPeople(world.snapshot(target)).keySet().stream()
                .filter(node -> node.value().isPresent())
                .map(NodeKey::path)
                .collect(Collectors.toSet());
        return node -> lists.contains(node.path());
    }

    /** {@code expect-device TARGET PATH VALUE} */
    private void expect(Step step) {
        Device device = world.device(step.target());
        Instance at = PathResolver.resolve(device.model(), step.path());
        Map<NodeKey, String> found = Maps.filterKeys(device.values(), node -> Nodes.isWithin(node.path(), at.path()));
        Map<NodeKey, String> wanted = Values.of(
                at, ValueReader.readAnnotated(device.model(), at, step.value()).node());
        BrokenInvariant.unless(
                found.equals(wanted)
                        && orders(device.model(), found.keySet()).equals(orders(device.model(), wanted.keySet())),
                step.line(),
                found);
    }

    @Override
    public void settle() {
        for (TargetId target : world.targetsWithDevices()) {
            try {
                World.awaitUntil("the device " + target, () -> isQuiet(target));
            } catch (ConditionTimeoutException _) {
                throw new BrokenInvariant(
                        "a device comes to rest",
                        state(target).text("sync") + " " + state(target).text("last-error"));
            }
        }
    }

    private boolean isQuiet(TargetId target) {
        DataNode state = state(target);
        BrokenInvariant.unless(
                !state.text("sync").equals("refused"), "a device is sent what it takes", state.text("last-error"));
        return Set.of("in-sync", "drifted", "not-verified").contains(state.text("sync"))
                && state.text("applied-revision")
                        .equals(world.snapshot(target).revision().toString());
    }

    private DataNode state(TargetId target) {
        return DataNode.root(world.platform().kernel().targets().require(TargetId.SYSTEM), Content.STATE)
                .at("system", "targets")
                .entries("target", "name")
                .getOrDefault(target.value(), DataNode.MISSING)
                .at("state");
    }

    @Override
    public void check(Step step, List<Transaction> committed) {
        world.targetsWithDevices().forEach(this::check);
    }

    private void check(TargetId target) {
        LoadedModel model = world.device(target).model();
        Map<NodeKey, String> intended = Values.of(world.snapshot(target));
        Map<NodeKey, String> actual = world.device(target).values();
        // What a service covers stays theirs.
        Set<NodeKey> written = world.ofPeople(world.snapshot(target)).keySet();
        Claims claims = world.claims(world.snapshot(target));
        kept.get(target)
                .removeIf(ofPeople(target)
                        .or(written::contains)
                        .or(node -> hasOtherCase(model, node, written))
                        .or(node -> claims.overridden().contains(node)
                                || claims.outdated().contains(node)));

        intended.forEach((node, value) -> BrokenInvariant.unless(
                value.equals(actual.get(node)), "a device has what is intended", node + " is " + actual.get(node)));
        BrokenInvariant.unless(
                orders(model, intended.keySet())
                        .equals(orders(model, Sets.intersection(actual.keySet(), intended.keySet()))),
                "a device has the intended order",
                actual.keySet());
        for (NodeKey node : Sets.difference(kept.get(target), intended.keySet())) {
            BrokenInvariant.unless(
                    Objects.equals(theirs.get(node), actual.get(node))
                            || hasOtherCase(model, node, intended.keySet())
                            || sharesItsCase(model, node, intended.keySet())
                            || claims.listsAround(node.path())
                                    .anyMatch(list -> Nodes.isWithin(node.path(), list.path()))
                            || !world.device(target).mayHave(node),
                    "a device keeps what others put there",
                    node);
        }

        Set<NodeKey> extra = Sets.difference(actual.keySet(), intended.keySet());
        for (NodeKey node : extra) {
            boolean isInUse = extra.stream()
                    .filter(around -> around.equals(node)
                            || (around.value().isEmpty() && around.path().contains(node.path())))
                    .anyMatch(around -> extra.stream()
                            .anyMatch(other -> foreign.containsEntry(target, other)
                                    && (other.equals(around)
                                            || (around.value().isEmpty()
                                                    && around.path().contains(other.path())))));
            BrokenInvariant.unless(isInUse, "a device loses what is no longer intended", node);
        }
    }

    private static boolean hasOtherCase(LoadedModel model, NodeKey node, Set<NodeKey> nodes) {
        return Nodes.otherCases(model, PathResolver.resolve(model, node.path())).stream()
                .anyMatch(other -> nodes.stream().map(NodeKey::path).anyMatch(other.path()::contains));
    }

    /** A case that was displaced returns as a whole, when services have left its choice. */
    private static boolean sharesItsCase(LoadedModel model, NodeKey node, Set<NodeKey> nodes) {
        return Stream.iterate(node.path(), path -> !path.isRoot(), Path::parent)
                .filter(path ->
                        !PathResolver.resolve(model, path).schema().choices().isEmpty())
                .anyMatch(path -> nodes.stream().map(NodeKey::path).anyMatch(path::contains));
    }

    /** The members of each ordered list and leaf-list. */
    private static Map<SchemaNode, Map<String, List<NodeKey>>> orders(LoadedModel model, Set<NodeKey> nodes) {
        return nodes.stream()
                .filter(node -> Values.schema(model, node).orderedByUser())
                .collect(Collectors.groupingBy(
                        node -> Values.schema(model, node), Collectors.groupingBy(NodeKey::parent)));
    }
}
