package dev.trimtab.southbound.driver;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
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
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.hold.HostKeys;
import dev.trimtab.southbound.observe.HashedLeaves;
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
import dev.trimtab.southbound.state.StateReport;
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

    /** All previews. The trial asks the device itself what it would make of the operations. */
    public List<BackendPreview> all(Function<BackendChange, List<BackendPreview>> trial)
            throws BackendRefusedException, BackendUnavailableException {
        var logged = LoggedChange.uncommitted(change);
        TargetSnapshot after = Nodes.edited(present, logged.edits());
        TargetSnapshot base = state().sent()
                .confirmed()
                .filter(one ->
                        one.model().equals(present.model()) && one.revision().compareTo(present.revision()) < 0)
                .orElse(present);
        List<LoggedChange> waiting = base.revision().equals(present.revision())
                ? List.of()
                : state().history().after(base);
        var step = new Backlog.Step(
                change.revision(), 0, logged.edits().stream().map(Edit::path).toList());
        var goal = new Goal(
                after,
                new Backlog.Waiting(List.of(step), after, false, false, null),
                waiting.isEmpty(),
                Known.confirmed(base),
                present.time());
        Plan plan;
        try {
            plan = planner.plan(
                    goal, Stream.concat(waiting.stream(), Stream.of(logged)).toList(), state().claimsOn(present), true);
        } catch (BackendRefusedException e) {
            return List.of(new BackendPreview(
                    state().id().name(), "", BackendPreview.Outcome.REFUSED, String.valueOf(e.getMessage())));
        }
        List<BackendPreview> all = new ArrayList<>(trial.apply(plan.change()));
        add(queued(waiting, logged), all);
        plan.restoration().savings().stream()
                .filter(saving -> saving.change().transaction() == logged.transaction())
                .forEach(saving -> overwritten(saving, plan, all));
        add(
                Streams.concat(
                        merged(logged, after, plan),
                        undoneImport(logged),
                        hostKeys(logged),
                        unsaved(logged, plan),
                        restored(plan).filter(_ -> logged.lineage().isUndo()),
                        leftBehind(plan),
                        attributed(plan)),
                all);
        all.addAll(allVlans(plan));
        if (!state().policy().isExclusive()) {
            add(ownedLists(), all);
        }
        add(
                PriorState.returning(state().records().prior(), change, present).stream()
                        .filter(saved -> !planner.cannotReturn(saved.instance().path(), present))
                        .map(saved -> returns(
                                saved.instance().path(),
                                JsonWriter.text(saved.instance().schema(), saved.node()))),
                all);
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

    /** An import is never sent, and an undo takes the place of what it undoes. */
    private Stream<String> queued(List<LoggedChange> waiting, LoggedChange logged) {
        Set<Revision> undone = Stream.concat(waiting.stream(), Stream.of(logged))
                .map(one -> one.lineage().undone())
                .collect(Collectors.toSet());
        List<LoggedChange> ahead = waiting.stream()
                .filter(one -> !one.isImportAt(state().id())
                        && !undone.contains(one.revision())
                        && waiting.stream()
                                .noneMatch(other ->
                                        other.revision().equals(one.lineage().undone())))
                .toList();
        return ahead.stream()
                .limit(1)
                .map(first -> "! this waits behind transaction " + first.transaction()
                        + (ahead.size() > 1 ? " and " + (ahead.size() - 1) + " more" : "")
                        + ", which the device has not taken. They are sent together; see 'trimtab targets "
                        + present.target() + "'");
    }

    private void overwritten(Replay.Saving saving, Plan plan, List<BackendPreview> all) {
        if (saving.nodes().isEmpty()) {
            all.add(
                    BackendPreview.unknown(
                            state().id(),
                            "the device cannot be read, so what this overwrites is unknown; an undo will leave what it adds. "
                                    + (state().policy().correctsDrift()
                                            ? "The configured entries that it changes are written whole"
                                            : "If an entry that it changes is gone there, it returns with only the changed values")));
            return;
        }
        List<Node> conflicts = plan.conflicts(saving).toList();
        Stream<String> others = saving.nodes().orElseThrow().stream().flatMap(node -> switch (node.kind()) {
            case ABSENT ->
                Stream.of("! " + node.path() + " is missing on the device")
                        .filter(_ -> !change.lineage().merged().contains(node.path())
                                && conflicts.stream().noneMatch(named -> Nodes.isWithin(node.path(), named.path())));
            case ORDER ->
                Stream.of("! " + node.path() + " has another order on the device")
                        .filter(_ -> !conflicts.contains(node)
                                && plan.restoration().drifted().contains(node.path()));
            case VALUE, ENTRY, UNKNOWN -> Stream.empty();
        });
        int count = all.size();
        add(Stream.concat(conflicts.stream().map(node -> line(node, plan)), others), all);
        if (all.size() > count) {
            BackendPreview lines = all.removeLast();
            all.add(new BackendPreview(
                    lines.backend(),
                    "",
                    lines.outcome(),
                    lines.text(),
                    conflicts.stream()
                            .limit(LINES_MAX)
                            .map(node -> conflict(node, plan))
                            .toList()));
        }
    }

    private BackendPreview.Conflict conflict(Node node, Plan plan) {
        Path path = node.path();
        if (node.kind() == Kind.ORDER) {
            return new BackendPreview.Conflict(
                    path,
                    order(
                            path,
                            node.text()
                                    .lines()
                                    .map(Path::parse)
                                    .filter(entry -> !Nodes.at(plan.to(), entry).isEmpty())),
                    order(path, present),
                    order(path, plan.to()));
        }
        return new BackendPreview.Conflict(
                path,
                node.kind() == Kind.ABSENT ? null : node.kind() == Kind.UNKNOWN ? Mask.JSON : shown(path, node.text()),
                Nodes.json(present, path).map(json -> shown(path, json)).orElse(null),
                Nodes.json(plan.to(), path).map(json -> shown(path, json)).orElse(null));
    }

    private String order(Path list, TargetSnapshot configuration) {
        return order(
                list,
                Nodes.at(configuration, list).stream()
                        .map(entry -> entry.instance().path()));
    }

    /** The keys of a list's first entries, as JSON. */
    private String order(Path list, Stream<Path> entries) {
        ArrayNode keys = JsonNodeFactory.instance.arrayNode();
        entries.limit(LINES_MAX)
                .forEach(entry -> keys.add(
                        String.join(" ", entry.elements().getLast().keys().values())));
        return shown(list, keys.toString());
    }

    private String line(Node node, Plan plan) {
        BackendPreview.Conflict values = conflict(node, plan);
        return "! " + node.path()
                + switch (node.kind()) {
                    case ABSENT ->
                        " is missing on the device"
                                + (Nodes.isEntity(PathResolver.logged(present.model(), node.path()))
                                        ? "; it is written whole"
                                        : "");
                    case ORDER ->
                        " has another order on the device"
                                + (plan.restoration().restored().stream()
                                                .anyMatch(back -> back.path().equals(node.path()))
                                        ? ""
                                        : "; it gets the configured one")
                                + ": " + values.device() + " becomes " + values.next();
                    case UNKNOWN ->
                        !node.text().isEmpty()
                                ? " has another value on the device. An undo restores that, unless the device stores it as a hash"
                                : values.configured() == null
                                        ? " cannot be saved, so an undo will leave it as it is"
                                        : " was changed on the device, and cannot be saved";
                    default ->
                        (Mask.JSON.equals(values.device())
                                        ? " has another secret value on the device"
                                        : " is " + values.device() + " on the device"
                                                + (values.configured() == null ? "" : ", not " + values.configured()))
                                + (values.next() == null
                                        ? "; it is deleted"
                                        : Mask.JSON.equals(values.next())
                                                ? "; it is overwritten"
                                                : "; it becomes " + values.next());
                };
    }

    /** The leaf-lists in which the device keeps values that the configuration lacks, or the other way round. */
    private Stream<String> merged(LoggedChange logged, TargetSnapshot after, Plan plan) {
        return logged.lineage().merged().stream()
                .filter(list -> !logged.isImportAt(state().id())
                        && Nodes.instance(after.model(), list)
                                .filter(at -> !UserOrder.isSame(
                                        after.read(at.id()).orElse(null),
                                        plan.to().read(at.id()).orElse(null)))
                                .isPresent())
                .map(list -> {
                    boolean isCorrected = state().policy().correctsDrift()
                            && plan.restoration().drifted().contains(list)
                            && !Nodes.at(present, list).isEmpty();
                    return (isCorrected ? "! " : "~ ") + list + " becomes "
                            + shown(list, Nodes.json(plan.to(), list).orElse("[]"))
                            + " on the device, which keeps the edits of others"
                            + (isCorrected
                                    ? ". Those are drift, and its next check corrects them unless you run 'trimtab drift "
                                            + present.target() + " --adopt'"
                                    : "");
                })
                .sorted();
    }

    /** In OpenConfig, a trunk without {@code trunk-vlans} allows all VLANs. So the first and the last value decide about all others. */
    private List<BackendPreview> allVlans(Plan plan) {
        return change.lineage().merged().stream()
                .filter(list -> !change.lineage().isUndo()
                        && list.elements().getLast().name().equals("trunk-vlans"))
                .flatMap(list -> {
                    String before = Nodes.json(plan.from().getFirst(), list).orElse(null);
                    String next = Nodes.json(plan.to(), list).orElse(null);
                    return (before == null) == (next == null)
                            ? Stream.empty()
                            : Stream.of(new BackendPreview(
                                    state().id().name(),
                                    "",
                                    BackendPreview.Outcome.CHANGE,
                                    "! " + list
                                            + ": a trunk without this list allows all VLANs, so the port then allows "
                                            + (next == null ? "all of them" : "only " + next) + "\n",
                                    List.of(new BackendPreview.Conflict(
                                            list,
                                            before,
                                            Nodes.json(present, list).orElse(null),
                                            next))));
                })
                .toList();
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

    /** The undo of an import deletes nothing. After a repeated import it brings back values that the device does not have. */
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

    private static Stream<String> hostKeys(LoggedChange logged) {
        return logged.edits().stream()
                .filter(edit -> edit instanceof Edit.Put && edit.before() != null && HostKeys.mayBeAt(edit.path()))
                .limit(1)
                .map(
                        edit -> "! " + edit.path()
                                + " may be the device's SSH host key. Once the device uses the new one, each login fails until you pin it");
    }

    private Stream<String> unsaved(LoggedChange logged, Plan plan) {
        Revision undone = logged.lineage().undone();
        return !plan.removed().isEmpty()
                        && !undone.equals(Revision.NONE)
                        && state().history().mayBeUnsaved(undone)
                ? Stream.of("! this undoes a change from before the upgrade, and deletes "
                        + StateReport.listed(plan.removed())
                        + ". If release 0.5.0 or older has sent that change, what the device had there was not saved")
                : Stream.empty();
    }

    private Stream<String> restored(Plan plan) {

        return plan.restoration().restored().stream().map(node -> {
            if (node.kind() == Kind.UNKNOWN) {
                return "! " + node.path() + " gets the earlier configured value, since the device's own was not saved";
            }
            if (node.kind() == Kind.ORDER) {
                return "~ " + node.path() + " gets the order that it had on the device";
            }
            if (node.kind() == Kind.ABSENT) {
                return plan.change().updates().stream()
                                .anyMatch(rest -> rest.path().equals(node.path()))
                        ? "! " + node.path() + " was missing on the device; the values of others in it stay"
                        : "- " + node.path() + " was missing on the device, and is left out";
            }
            return node.kind() == Kind.ENTRY || Nodes.json(present, node.path()).equals(Optional.of(node.text()))
                    ? "= " + node.path() + " stays on the device"
                    : returns(node.path(), node.text());
        });
    }

    private String shown(Path path, String json) {
        HashedLeaves hashed = planner.reads().hashed(state().policy());
        return Nodes.instance(present.model(), path)
                        .filter(at -> at.schema().hasSecrets() || at.schema().isInSecretList() || hashed.contains(at))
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
                        new OwnedList(
                                present.model(),
                                list.getKey(),
                                device,
                                planner.reads().areExact()),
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
