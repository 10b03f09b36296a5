package dev.trimtab.southbound.driver;

import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.observe.OwnedList;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.plan.Backlog;
import dev.trimtab.southbound.plan.DevicePlanner;
import dev.trimtab.southbound.plan.Goal;
import dev.trimtab.southbound.plan.Known;
import dev.trimtab.southbound.plan.Plan;
import dev.trimtab.southbound.plan.PriorState;
import dev.trimtab.southbound.plan.Replay;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten.Kind;
import dev.trimtab.southbound.records.Overwritten.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the change of a dry run, and says what it does at a device beyond its difference. */
public record DevicePreview(DevicePlanner planner, TargetChange change, TargetSnapshot present) {
    private static final int LINES_MAX = 200;

    /** @param trial asks the device itself what it would make of the operations */
    public List<BackendPreview> all(Function<BackendChange, List<BackendPreview>> trial) throws BackendRefusedException, BackendUnavailableException {
        var logged = LoggedChange.uncommitted(change);
        TargetSnapshot after = Nodes.edited(present, logged.edits());
        var step = new Backlog.Step(
                change.revision(), 0, logged.edits().stream().map(Edit::path).toList());
        var goal = new Goal(
                after,
                new Backlog.Waiting(List.of(step), after, false, false, null),
                true,
                Known.confirmed(present),
                present.time());
        Plan plan;
        try {
            plan = planner
                    .plan(goal, List.of(logged), state().claimsOn(present),  true);
        } catch (BackendRefusedException e) {
            return List.of(new BackendPreview(
                    state().id().name(), "", BackendPreview.Outcome.REFUSED, String.valueOf(e.getMessage())));
        }
        List<BackendPreview> all = new ArrayList<>(trial.apply(plan.change()));
        for (Replay.Saving saving : plan.restoration().savings()) {
            saving.nodes()
                    .ifPresentOrElse(
                            nodes -> add(nodes.stream().flatMap(node -> overwritten(node, plan)), all),
                            () -> all.add(
                                    BackendPreview.unknown(
                                            state().id(),
                                            "the device cannot be read, so what this overwrites is unknown; an undo will leave what it adds")));
        }
        add(Streams.concat(undoneImport(logged), restored(plan), leftBehind(plan), attributed(plan)), all);
        if (!state().policy().isExclusive()) {
            add(ownedLists(), all);
            add(
                    PriorState.returning(state().records().prior(), change, present).stream()
                            .map(saved -> returns(
                                    saved.instance().path(),
                                    JsonWriter.text(saved.instance().schema(), saved.node()))),
                    all);
        }
        return all;
    }

    private DeliveryState state() {
        return planner.state();
    }

    private void add(Stream<String> found, List<BackendPreview> all) {
        List<String> lines = found.toList();
        if (!lines.isEmpty()) {
            String more = lines.size() > LINES_MAX ? "and " + (lines.size() - LINES_MAX) + " more\n" : "";
            all.add(new BackendPreview(
                    state().id().name(),
                    "",
                    BackendPreview.Outcome.CHANGE,
                    lines.stream().limit(LINES_MAX).collect(Collectors.joining("\n", "", "\n" + more))));
        }
    }

    private Stream<String> overwritten(Node node, Plan plan) {
        String believed = value(present, node.path())
                .map(json -> ", not " + shown(node.path(), json))
                .orElse("");
        Optional<String> next = value(plan.to(), node.path());
        return switch (node.kind()) {
            case VALUE ->
                Stream.of("! " + node.path() + " is " + shown(node.path(), node.text()) + " on the device" + believed
                                + next.map(json -> "; it becomes " + shown(node.path(), json))
                                        .orElse("; it is deleted"))
                        .filter(_ -> !next.equals(Optional.of(node.text())));
            case ABSENT -> Stream.of("! " + node.path() + " is missing on the device");
            case UNKNOWN -> Stream.of("! " + node.path() + " cannot be saved, so an undo will leave it as it is");
            case ORDER ->
                Stream.of("! " + node.path() + " has another order on the device")
                        .filter(_ -> UserOrder.isOther(
                                Nodes.at(present, node.path()),
                                node.text().lines().toList()));
            case ENTRY -> Stream.empty();
        };
    }

    private static Optional<String> value(TargetSnapshot configuration, Path path) {
        return Nodes.at(configuration, path).stream()
                .filter(one -> Nodes.isValue(one.instance().schema()))
                .findFirst()
                .map(one -> JsonWriter.text(one.instance().schema(), one.node()));
    }

    /** The nodes with an attribute that the change writes in, or whose ordered list it changes. */
    private Stream<String> attributed(Plan plan) {
        return plan.reads().foreign().stream()
                .filter(node -> plan.reads().attributed().contains(node.path())
                        && plan.places().stream().anyMatch(place -> Nodes.overlap(place, node.path())))
                .map(node -> "! " + node.path() + ": " + node.message() + "; it is left as it is"
                        + (plan.places().contains(Nodes.list(node.path()))
                                        && !Nodes.list(node.path()).equals(node.path())
                                ? ", and new entries come after it"
                                : ""));
    }

    /** It deletes nothing. After a repeated import it brings back values that the device does not have. */
    private Stream<String> undoneImport(LoggedChange logged) {
        if (!logged.isImportAt(state().id()) || !logged.lineage().isUndo()) {
            return Stream.empty();
        }
        String then = switch (state().policy().drift().policy()) {
            case CORRECT -> "the next drift check overwrites it";
            case ADOPT -> "it is overwritten";
            default -> "that stays as drift until you correct it";
        };
        String released = "nothing is deleted on the device, since this undoes an import"
                + (state().policy().isExclusive() ? ". The device is exclusive, so it is then held" : "");
        return Stream.concat(
                Stream.of(released),
                logged.edits().stream()
                        .filter(Edit.Put.class::isInstance)
                        .map(edit -> "! " + edit.path() + ": where the device differs, " + then));
    }

    private Stream<String> restored(Plan plan) {
        var hashed = planner.reads().hashed(state().policy());
        return plan.restoration().restored().stream()
                .filter(node -> node.kind() != Kind.ORDER
                        && !hashed.contains(PathResolver.logged(present.model(), node.path())))
                .map(node -> {
                    if (node.kind() == Kind.ABSENT) {
                        return "- " + node.path() + " was missing on the device, and is left out";
                    }
                    return node.kind() == Kind.ENTRY
                                    || value(present, node.path()).equals(Optional.of(node.text()))
                            ? "= " + node.path() + " stays on the device"
                            : returns(node.path(), node.text());
                });
    }

    private String shown(Path path, String json) {
        return present.model()
                        .root()
                        .descendant(path)
                        .filter(node -> node.hasMarks() || node.isInSecretList())
                        .isPresent()
                ? Mask.JSON
                : json;
    }

    private String returns(Path path, String json) {
        return "+ " + path + " " + shown(path, json) + " returns";
    }

    /** An entry that stays falls back to its defaults, which can bring a port up. */
    private Stream<String> leftBehind(Plan plan) {
        Predicate<Path> isRequested = change.rendered().negate();
        Stream<String> entries = Maps.filterKeys(plan.leftBehind(), isRequested::test).entrySet().stream()
                .map(left ->
                        "! " + left.getKey() + " afterwards: " + left.getValue().words());
        Stream<String> defaults = plan.removed().stream()
                .filter(isRequested)
                .filter(path -> ChangedPaths.isWithin(path, plan.leftBehind().keySet()))
                .flatMap(path -> Nodes.at(present, path).stream())
                .filter(leaf -> !leaf.instance().schema().defaults().isEmpty()
                        && !Nodes.isDefault(leaf.instance().schema(), leaf.node()))
                .map(leaf -> "! " + leaf.instance().path() + " falls back to its default, "
                        + String.join(", ", leaf.instance().schema().defaults()));
        return Stream.concat(entries, defaults);
    }

    /** One line for each entry or leaf-list that a service removes, with what the device has now. */
    private Stream<String> ownedLists() throws BackendRefusedException, BackendUnavailableException {
        Map<Path, Set<String>> owned =
                Maps.filterValues(change.ownedLists(), members -> !members.equals(TargetChange.RELEASED));
        PresentTree device = planner.reads().at(List.copyOf(owned.keySet()), present);
        return owned.entrySet().stream()
                .flatMap(list -> lines(
                        new OwnedList(present.model(), list.getKey(), device, planner.reads().areExact()),
                        member -> list.getValue().contains(member.name())))
                .sorted();
    }

    private Stream<String> lines(OwnedList list, Predicate<NodeKey> stays) {
        return Stream.concat(
                list.deletes(stays).stream().map(edit -> "- " + edit.path() + " " + shown(edit.path(), edit.before())),
                list.unreadable().stream()
                        .filter(entry -> !stays.test(NodeKey.of(entry)))
                        .map(entry -> "! " + entry + " cannot be removed: it has nodes that the model does not know"));
    }
}
