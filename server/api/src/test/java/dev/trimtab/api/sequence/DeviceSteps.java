package dev.trimtab.api.sequence;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.engine.json.ValueReader;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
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
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** What others do at devices, and imports. When all is quiet, a device has what is intended, and what others put there. */
final class DeviceSteps implements Steps {
    private World world;

    /** All that others have ever put on each device. */
    private final SetMultimap<TargetId, NodeKey> foreign = HashMultimap.create();

    /** The part of it that nobody has taken over since. */
    private final SetMultimap<TargetId, NodeKey> kept = HashMultimap.create();

    /** The nodes that others have created, and that were not imported since. */
    private final SetMultimap<TargetId, Path> createdByOthers = HashMultimap.create();

    private final Map<NodeKey, String> theirs = new HashMap<>();
    private final Map<TargetId, Seen> seen = new HashMap<>();

    /** A device after a step; {@code before} is null unless the step made exactly one revision. */
    private record Seen(
            Map<NodeKey, String> values,
            Map<NodeKey, String> intended,
            @Nullable Seen before,
            Revision revision) {}

    @Override
    public void addTo(World given, Verbs verbs) {
        world = given;
        verbs.verb("console", this::console).draw("console $foreign", "console $foreign ; set $instance $order");
        verbs.verb(
                        "import",
                        step -> world.platform()
                                .backendService()
                                .imports()
                                .importing(World.ANN, step.target(), "", List.of(), false, change -> {
                                    world.commit(new Command(World.ANN, change.operations())
                                            .withLineages(change.lineages()));
                                    createdByOthers.removeAll(step.target());
                                    return change;
                                }))
                .draw("import $device", "set $instance $order ; import $device");
        verbs.verb("look", step -> world.platform().backendService().drift().compare(World.ANN, step.target()))
                .draw("look $device", "console $foreign ; import $device ; undo 1");
        verbs.verb("expect-device", this::expect);
    }

    /** Others keep off the leaf-lists of people, and change no intended value: that would be drift. They add nothing to the server's own entries, whose delete would then need consent. */
    private void console(Step step) {
        Device device = world.device(step.target());
        Instance at = PathResolver.resolve(device.model(), step.path());
        NormalizedNode node =
                ValueReader.readAnnotated(device.model(), at, step.value()).node();
        Set<NodeKey> added = Values.of(at, node).keySet();
        Map<NodeKey, String> present = Values.of(world.snapshot(step.target()));
        boolean isInOwnEntry = Sets.difference(added, present.keySet()).stream()
                .flatMap(one -> Stream.iterate(one.path(), path -> !path.isRoot(), Path::parent))
                .anyMatch(path -> present.containsKey(NodeKey.of(path))
                        && Nodes.isEntity(PathResolver.resolve(device.model(), path))
                        && !createdByOthers.containsEntry(step.target(), path));
        if (!isInOwnEntry
                && added.stream().noneMatch(ofPeople(step.target()))
                && added.stream().noneMatch(one -> hasOtherCase(device.model(), one, present.keySet()))
                && Maps.difference(present, Values.of(at, node))
                        .entriesDiffering()
                        .isEmpty()) {
            Set<NodeKey> intended = present.keySet();
            device.add(at, node);
            Sets.difference(added, intended).stream()
                    .flatMap(one -> Stream.iterate(one.path(), path -> !path.isRoot(), Path::parent))
                    .filter(path -> !present.containsKey(NodeKey.of(path)))
                    .forEach(path -> createdByOthers.put(step.target(), path));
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
        for (TargetId target : world.targetsWithDevices()) {
            checkRules(step, target, committed);
            check(target);
        }
    }

    /** A look, an import and its undo change nothing. The undo of the last change gives back what the device had. */
    private void checkRules(Step step, TargetId target, List<Transaction> committed) {
        Map<NodeKey, String> now = world.device(target).values();
        List<TargetChange> changes = committed.stream()
                .flatMap(one -> Stream.ofNullable(one.targets().get(target)))
                .toList();
        Seen last = seen.getOrDefault(target, new Seen(now, Map.of(), null, Revision.NONE));
        Map<NodeKey, String> intended = Values.of(world.snapshot(target));
        Lineage lineage = changes.size() == 1 ? changes.getFirst().lineage() : Lineage.NONE;
        boolean undoesLast = lineage.isUndo()
                && last.before != null
                && lineage.undone().equals(last.revision)
                && last.before.intended.equals(intended);
        if ((step.verb().equals("look") && changes.isEmpty())
                || (lineage.importedFrom() != null && !lineage.isUndo())) {
            BrokenInvariant.unless(
                    now.equals(last.values), "looking changes nothing", Maps.difference(last.values, now));
        } else if (undoesLast) {
            Map<NodeKey, String> had = Objects.requireNonNull(last.before).values;
            BrokenInvariant.unless(now.equals(had), "an undo gives back what was there", Maps.difference(had, now));
        }
        seen.put(
                target,
                changes.size() == 1
                        ? new Seen(now, intended, last, changes.getFirst().revision())
                        : new Seen(now, intended, null, Revision.NONE));
    }

    private void check(TargetId target) {
        LoadedModel model = world.device(target).model();
        Map<NodeKey, String> actual = world.device(target).values();
        // An import takes the defaults that the device reports, and does not send them back.
        Map<NodeKey, String> intended = Maps.filterEntries(
                Values.of(world.snapshot(target)),
                one -> actual.containsKey(one.getKey())
                        || !Values.schema(model, one.getKey())
                                .defaults()
                                .contains(one.getKey().value().orElse(one.getValue())));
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
