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
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.OptionalRestriction;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.driver.BackendPreview.Conflict;
import dev.trimtab.southbound.driver.PreviewLine.Content;
import dev.trimtab.southbound.hold.HostKeys;
import dev.trimtab.southbound.observe.HashedLeaves;
import dev.trimtab.southbound.observe.OwnedList;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.plan.DeliveryPlan;
import dev.trimtab.southbound.plan.DevicePlanner;
import dev.trimtab.southbound.plan.RestrictionEffects;
import dev.trimtab.southbound.plan.Unrestorable;
import dev.trimtab.southbound.plan.route.Backlog;
import dev.trimtab.southbound.plan.route.Goal;
import dev.trimtab.southbound.plan.route.Known;
import dev.trimtab.southbound.plan.undo.Replay;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten.Kind;
import dev.trimtab.southbound.records.Overwritten.Node;
import dev.trimtab.southbound.state.StateReport;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Plans the change of one dry run, and says what it does at a device beyond its difference. Not thread-safe. */
public final class DevicePreview {
    private static final int LINES_MAX = 200;
    private static final Content UNSAID = Content.of(PreviewLine.Kind.UNSAID);
    private static final Content NOTHING = Content.of(PreviewLine.Kind.NOTHING);
    private static final Content UNCHANGED = Content.of(PreviewLine.Kind.UNCHANGED);
    private static final Content OTHER = Content.of(PreviewLine.Kind.OTHER);

    private final DevicePlanner planner;
    private final TargetChange change;
    private final TargetSnapshot present;
    private final List<PreviewLine> lines = new ArrayList<>();

    public DevicePreview(DevicePlanner planner, TargetChange change, TargetSnapshot present) {
        this.planner = planner;
        this.change = change;
        this.present = present;
    }

    /** The data from which {@link #all} has made its texts. */
    public List<PreviewLine> lines() {
        return List.copyOf(lines);
    }

    /** The configuration from which the device has yet to come to the present one. */
    private TargetSnapshot base() {
        return state().sent()
                .confirmed()
                .filter(one ->
                        one.model().equals(present.model()) && one.revision().compareTo(present.revision()) < 0)
                .orElse(present);
    }

    private List<LoggedChange> waiting() {
        return base().revision().equals(present.revision())
                ? List.of()
                : state().history().after(base());
    }

    private DeliveryPlan plan(LoggedChange logged, TargetSnapshot after, List<LoggedChange> waiting)
            throws BackendRefusedException, BackendUnavailableException {
        var step = new Backlog.Step(
                change.revision(), 0, logged.edits().stream().map(Edit::path).toList());
        var goal = new Goal(
                after,
                new Backlog.Waiting(List.of(step), after, false, false, null),
                waiting.isEmpty(),
                state().sent().unconfirmed().isEmpty()
                        ? Known.confirmed(base())
                        : Known.confirmed(base()).failed(),
                present.time());
        return planner.plan(
                goal, Stream.concat(waiting.stream(), Stream.of(logged)).toList(), state().claimsOn(present), true);
    }

    /** The plan for the change, after those that wait. */
    DeliveryPlan plan() throws BackendRefusedException, BackendUnavailableException {
        var logged = LoggedChange.uncommitted(change);
        return plan(logged, Nodes.edited(present, logged.edits()), waiting());
    }

    /** The places at which no undo by the server could give back what the device has. */
    public List<Path> unrestorable() throws BackendRefusedException, BackendUnavailableException {
        var logged = LoggedChange.uncommitted(change);
        return Unrestorable.arePossible(logged, present, planner)
                ? plan().restoration().savings().stream()
                        .filter(saving -> saving.change().transaction() == logged.transaction())
                        .flatMap(saving -> Unrestorable.in(logged, saving.nodes()).stream())
                        .toList()
                : List.of();
    }

    /** All previews. The trial asks the device itself what it would make of the operations. */
    public List<BackendPreview> all(Function<BackendChange, List<BackendPreview>> trial)
            throws BackendRefusedException, BackendUnavailableException {
        var logged = LoggedChange.uncommitted(change);
        TargetSnapshot after = Nodes.edited(present, logged.edits());
        List<LoggedChange> waiting = waiting();
        DeliveryPlan plan;
        try {
            plan = plan(logged, after, waiting);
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
                        hiddenLists(logged, plan),
                        undoneImport(logged),
                        hostKeys(logged),
                        unsaved(logged, plan),
                        plan.restoration().restored().stream()
                                .filter(node -> logged.lineage().isUndo() && !isUnmoved(node, plan))
                                .map(node -> restored(node, plan)),
                        leftBehind(plan),
                        attributed(plan)),
                all);
        all.addAll(restrictions(logged, plan));
        if (!state().policy().isExclusive()) {
            add(ownedLists(), all);
        }
        add(
                planner.returning(change, present)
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
        add(found.toList(), List.of(), all);
    }

    private void add(List<String> texts, List<Conflict> conflicts, List<BackendPreview> all) {
        if (!texts.isEmpty()) {
            String more = texts.size() > LINES_MAX ? "and " + (texts.size() - LINES_MAX) + " more\n" : "";
            String text = texts.stream().limit(LINES_MAX).collect(Collectors.joining("\n", "", "\n" + more));
            all.add(new BackendPreview(state().id().name(), "", BackendPreview.Outcome.CHANGE, text, conflicts));
        }
    }

    /**
     * Adds a line to the preview, and returns its text. The words follow the path, and are formatted with the values before and after, as
     * the user may see them.
     */
    private String tell(PreviewLine line, BinaryOperator<String> words) {
        lines.add(line);
        return line.mark() + " " + line.place()
                + words.apply(
                        shown(line.place(), line.before().json()),
                        shown(line.place(), line.after().json()));
    }

    private String tell(char mark, Path place, Content before, Content after, String words) {
        return tell(new PreviewLine(mark, place, before, after), (_, _) -> words);
    }

    /** Returns the changes that wait before the previewed one. An import is never sent, and an undo cancels the change that it undoes. */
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

    private void overwritten(Replay.Saving saving, DeliveryPlan plan, List<BackendPreview> all) {
        if (saving.nodes().isEmpty()) {
            all.add(
                    BackendPreview.unknown(
                            state().id(),
                            "the device cannot be read, so what this overwrites is unknown; an undo will leave what it adds. If an entry that it changes is gone there, it returns with only the changed values"));
            return;
        }
        if (plan.isUnread() && state().policy().readsBack()) {
            all.add(BackendPreview.unknown(
                    state().id(),
                    "the device cannot be read, so this undo overwrites what others may have set at the same paths since."
                            + " If an entry that it changes is gone there, it returns with only the restored values"));
            add(
                    plan.unreadPlaces().stream()
                            .map(place -> tell('!', place, OTHER, UNSAID, " is written without a read")),
                    all);
        }
        List<Node> conflicts = plan.conflicts(saving).toList();
        Stream<String> missing = saving.nodes().orElseThrow().stream()
                .filter(node -> node.kind() == Kind.ABSENT)
                .map(Node::path)
                .filter(path -> !change.lineage().merged().contains(path)
                        && plan.hasSeen(path)
                        && !plan.onlyReturns(path)
                        && conflicts.stream().noneMatch(named -> Nodes.isWithin(path, named.path())))
                .map(path -> tell('!', path, NOTHING, UNSAID, " is missing on the device"));
        Stream<String> orders = plan.restoration().drifted().stream()
                .distinct()
                .filter(list -> UserOrder.isList(PathResolver.logged(present.model(), list))
                        && !Nodes.at(plan.to(), list).isEmpty()
                        && conflicts.stream().noneMatch(named -> named.path().equals(list)))
                .map(list -> tell('!', list, OTHER, UNCHANGED, " has another order on the device"));
        add(
                Streams.concat(conflicts.stream().map(node -> line(node, plan)), missing, orders)
                        .toList(),
                conflicts.stream()
                        .limit(LINES_MAX)
                        .map(node -> conflict(node, plan))
                        .toList(),
                all);
    }

    private PreviewLine overwriting(Node node, DeliveryPlan plan) {
        Path path = node.path();
        Content before = switch (node.kind()) {
            case ORDER ->
                order(entries(node).filter(entry -> !Nodes.at(plan.to(), entry).isEmpty()));
            case ABSENT -> NOTHING;
            case UNKNOWN -> OTHER;
            case VALUE, ENTRY -> value(node.text());
        };
        return new PreviewLine('!', path, before, content(node, plan.to()));
    }

    private Conflict conflict(Node node, DeliveryPlan plan) {
        Path path = node.path();
        PreviewLine line = overwriting(node, plan);
        boolean hasValue = node.kind() == Kind.ORDER
                || Nodes.isValue(PathResolver.logged(present.model(), path).schema());
        return new Conflict(
                path,
                line.before().equals(OTHER) ? Mask.JSON : shown(path, line.before()),
                hasValue ? shown(path, content(node, present)) : null,
                hasValue ? shown(path, line.after()) : null);
    }

    /** What a configuration has in the place of a saved node. */
    private static Content content(Node node, TargetSnapshot configuration) {
        Stream<Match> found = Nodes.at(configuration, node.path()).stream();
        return node.kind() == Kind.ORDER
                ? order(found.map(entry -> entry.instance().path()))
                : Content.of(found.findFirst()
                        .map(one -> JsonWriter.text(one.instance().schema(), one.node())));
    }

    private static Content value(String json) {
        return new Content(PreviewLine.Kind.VALUE, json);
    }

    private static Stream<Path> entries(Node order) {
        return order.text().lines().map(Path::parse);
    }

    /** The keys of a list's first entries. */
    private static Content order(Stream<Path> entries) {
        ArrayNode keys = JsonNodeFactory.instance.arrayNode();
        entries.limit(LINES_MAX)
                .forEach(entry -> keys.add(
                        String.join(" ", entry.elements().getLast().keys().values())));
        return new Content(PreviewLine.Kind.ORDER, keys.toString());
    }

    private String line(Node node, DeliveryPlan plan) {
        PreviewLine line = overwriting(node, plan);
        Path path = node.path();
        String configured =
                Nodes.json(present, path).map(json -> shown(path, json)).orElse(null);
        return tell(line, (before, after) -> switch (node.kind()) {
            case ABSENT ->
                " is missing on the device"
                        + (Nodes.isEntity(PathResolver.logged(present.model(), path)) ? "; it is written whole" : "");
            case ORDER ->
                " has another order on the device"
                        + (plan.restoration().restored().stream()
                                        .anyMatch(back -> back.path().equals(path))
                                ? ""
                                : "; it gets the configured one")
                        + ": " + before + " becomes " + after;
            case UNKNOWN ->
                Nodes.isEntity(PathResolver.logged(present.model(), path))
                                && line.after().equals(NOTHING)
                        ? " has values of others on the device, and is deleted with them"
                        : !node.text().isEmpty()
                                ? " has another value on the device. An undo restores that, unless the device stores it as a hash"
                                : configured == null
                                        ? " cannot be saved, so an undo will leave it as it is"
                                        : " was changed on the device, and cannot be saved";
            case VALUE, ENTRY ->
                (Mask.JSON.equals(before)
                                ? " has another secret value on the device"
                                : " is " + before + " on the device"
                                        + (configured == null ? "" : ", not " + configured))
                        + (line.after().equals(NOTHING)
                                ? "; it is deleted"
                                : Mask.JSON.equals(after) ? "; it is overwritten" : "; it becomes " + after);
        });
    }

    /** The leaf-lists in which the device keeps values that the configuration lacks, or the other way round. */
    private Stream<String> merged(LoggedChange logged, TargetSnapshot after, DeliveryPlan plan) {
        return logged.lineage().merged().stream()
                .filter(list -> !logged.isImportAt(state().id())
                        && Nodes.instance(after.model(), list)
                                .filter(at -> !UserOrder.isSame(
                                        after.read(at.id()).orElse(null),
                                        plan.to().read(at.id()).orElse(null)))
                                .isPresent())
                .map(list -> {
                    if (plan.isUnread() && !plan.writes(list)) {
                        return tell('=', list, UNSAID, UNCHANGED, " stays on the device");
                    }
                    boolean isCorrected = state().policy().correctsDrift()
                            && plan.restoration().drifted().contains(list)
                            && !Nodes.at(present, list).isEmpty();
                    var line = new PreviewLine(
                            isCorrected ? '!' : '~',
                            list,
                            UNSAID,
                            value(Nodes.json(plan.to(), list).orElse("[]")));
                    return tell(
                            line,
                            (_, values) -> " becomes " + values
                                    + " on the device" + (plan.isUnread() ? "" : ", which keeps the edits of others")
                                    + (isCorrected
                                            ? ". Those are drift, and its next check corrects them unless you run 'trimtab drift "
                                                    + present.target() + " --adopt'"
                                            : ""));
                })
                .sorted();
    }

    /** Returns warnings about shared leaf-lists that the device does not show. Otherwise a service adds and removes only its own values. */
    private Stream<String> hiddenLists(LoggedChange logged, DeliveryPlan plan) {
        return logged.edits().stream()
                .map(Edit::path)
                .filter(change.rendered().and(state().memory()::hasDoubtsAbout).and(plan::writes))
                .flatMap(path -> Nodes.at(plan.to(), path).stream())
                .filter(list -> list.instance().schema().kind() == SchemaNode.Kind.LEAF_LIST)
                .map(list -> tell(
                        new PreviewLine(
                                '!',
                                list.instance().path(),
                                UNSAID,
                                value(JsonWriter.text(list.instance().schema(), list.node()))),
                        (_, values) -> " is not shown by the device, so it is written whole: " + values));
    }

    /**
     * Returns the lines about an {@code OptionalRestriction} that a service or an undo creates or deletes. A user's edit that would do so
     * is refused instead.
     */
    private List<BackendPreview> restrictions(LoggedChange logged, DeliveryPlan plan) {
        return RestrictionEffects.of(logged, plan).stream()
                .map(one -> new BackendPreview(
                        state().id().name(),
                        "",
                        BackendPreview.Outcome.CHANGE,
                        "! " + one.list() + ": " + OptionalRestriction.effect(one.after()) + "\n",
                        List.of(new Conflict(
                                one.list(),
                                one.before(),
                                Nodes.json(present, one.list()).orElse(null),
                                one.after()))))
                .toList();
    }

    /** The nodes with an attribute that the change writes in, or whose ordered list it changes. */
    private Stream<String> attributed(DeliveryPlan plan) {
        return plan.reads().foreign().stream()
                .filter(node -> plan.reads().attributed().contains(node.path())
                        && plan.places().stream().anyMatch(place -> Nodes.overlap(place, node.path())))
                .map(node -> "! " + node.path() + ": " + node.message() + "; it is left as it is"
                        + (plan.places().contains(Nodes.list(node.path()))
                                        && !Nodes.list(node.path()).equals(node.path())
                                ? ", and new entries come after it"
                                : ""));
    }

    /**
     * Returns the lines for the undo of an import, which deletes nothing. After a repeated import it brings back values that the device
     * does not have.
     */
    private Stream<String> undoneImport(LoggedChange logged) {
        if (!logged.isImportAt(state().id()) || !logged.lineage().isUndo()) {
            return Stream.empty();
        }
        String then = switch (state().policy().drift().policy()) {
            case CORRECT -> "the next drift check overwrites it";
            case ADOPT -> "it is overwritten";
            default -> "that stays as drift until you correct it";
        };
        List<Edit.Put> returning = logged.edits().stream()
                .filter(Edit.Put.class::isInstance)
                .map(Edit.Put.class::cast)
                .filter(put -> !state().policy().adoptsDrift()
                        || logged.lineage().merged().stream().noneMatch(list -> Nodes.isWithin(list, put.path())))
                .toList();
        String released = (state().policy().adoptsDrift() && !returning.isEmpty()
                        ? "this undoes an import: the nodes that it has added stay on the device, and the values that it has replaced are written again"
                        : "nothing is deleted on the device, since this undoes an import")
                + (state().policy().isExclusive() ? ". The device is exclusive, so it is then held" : "");
        return Stream.concat(
                Stream.of(released),
                returning.stream()
                        .map(put -> state().policy().adoptsDrift()
                                        && UserOrder.isList(PathResolver.logged(present.model(), put.path()))
                                ? tell(
                                        '!',
                                        put.path(),
                                        OTHER,
                                        UNSAID,
                                        ": an ordered list is not sent, so the next drift check adopts it again")
                                : tell(
                                        '!',
                                        put.path(),
                                        OTHER,
                                        state().policy().adoptsDrift() ? value(put.json()) : UNSAID,
                                        ": where the device differs, " + then)));
    }

    private static Stream<String> hostKeys(LoggedChange logged) {
        return logged.edits().stream()
                .filter(edit -> edit instanceof Edit.Put && edit.before() != null && HostKeys.mayBeAt(edit.path()))
                .limit(1)
                .map(
                        edit -> "! " + edit.path()
                                + " may be the device's SSH host key. Once the device uses the new one, each login fails until you pin it");
    }

    private Stream<String> unsaved(LoggedChange logged, DeliveryPlan plan) {
        Revision undone = logged.lineage().undone();
        return !plan.removed().isEmpty()
                        && !undone.equals(Revision.NONE)
                        && state().history().mayBeUnsaved(undone)
                ? Stream.of("! this undoes a change from before the upgrade, and deletes "
                        + StateReport.listed(plan.removed())
                        + ". If release 0.5.0 or older has sent that change, what the device had there was not saved")
                : Stream.empty();
    }

    /** Whether an undo leaves a list's order as it is. Without a read, it moves no entry. */
    private static boolean isUnmoved(Node node, DeliveryPlan plan) {
        return node.kind() == Kind.ORDER && !plan.places().contains(node.path()) && plan.isUnread();
    }

    private String restored(Node node, DeliveryPlan plan) {
        Path path = node.path();
        return switch (node.kind()) {
            case UNKNOWN ->
                tell(
                        '!',
                        path,
                        UNSAID,
                        content(node, plan.to()),
                        " gets the earlier configured value, since the device's own was not saved");
            case ORDER -> tell('~', path, UNSAID, order(entries(node)), " gets the order that it had on the device");
            case ABSENT ->
                plan.change().updates().stream()
                        .filter(rest -> rest.path().equals(path))
                        .findFirst()
                        .map(rest -> value(new String(rest.json(), StandardCharsets.UTF_8)))
                        .map(rest -> tell(
                                '!', path, UNSAID, rest, " was missing on the device; the values of others in it stay"))
                        .orElseGet(() -> missing(path, plan));
            case ENTRY -> tell('=', path, UNSAID, Content.of(PreviewLine.Kind.ENTRY), " stays on the device");
            case VALUE ->
                Nodes.json(present, path).equals(Optional.of(node.text()))
                        ? tell(
                                '=',
                                path,
                                UNSAID,
                                plan.writes(path) ? content(node, plan.to()) : UNCHANGED,
                                " stays on the device")
                        : returns(path, Nodes.json(plan.to(), path).orElse(node.text()));
        };
    }

    private String missing(Path path, DeliveryPlan plan) {
        boolean mayStay = plan.assumedAbsent().contains(path)
                && (plan.isUnread() || plan.reads().hasShown(PathResolver.logged(present.model(), path)));
        return mayStay
                ? tell('=', path, UNSAID, UNCHANGED, " was missing on the device; what it has there now stays")
                : tell('-', path, UNSAID, NOTHING, " was missing on the device, and is left out");
    }

    private @Nullable String shown(Path path, Content content) {
        return content.equals(NOTHING) ? null : shown(path, content.json());
    }

    private String shown(Path path, String json) {
        HashedLeaves hashed = planner.reads().hashed(state().policy());
        return Nodes.instance(present.model(), path)
                        .filter(at -> at.schema().hasSecrets()
                                || at.schema().isInSecretList()
                                || hashed.contains(at)
                                || SecretLeaves.areHeldIn(present.model(), at, json))
                        .isPresent()
                ? Mask.JSON
                : json;
    }

    private String returns(Path path, String json) {
        return tell(new PreviewLine('+', path, UNSAID, value(json)), (_, after) -> " " + after + " returns");
    }

    /** Returns the lines about deleted entries that stay. Such an entry falls back to its defaults, which can bring a port up. */
    private Stream<String> leftBehind(DeliveryPlan plan) {
        Predicate<Path> isRequested = change.rendered().negate();
        Stream<String> entries = Maps.filterKeys(plan.leftBehind(), isRequested::test).entrySet().stream()
                .map(left -> tell(
                        '!',
                        left.getKey(),
                        UNSAID,
                        Content.of(
                                switch (left.getValue()) {
                                    case SHARED, OF_OTHERS, NOT_SHOWN -> PreviewLine.Kind.REST;
                                    case UNRESTORED, ATTRIBUTE, KEPT -> PreviewLine.Kind.UNCHANGED;
                                }),
                        " afterwards: " + left.getValue().words()));
        Stream<String> defaults = plan.removed().stream()
                .filter(isRequested)
                .filter(path -> ChangedPaths.isWithin(path, plan.leftBehind().keySet()))
                .flatMap(path -> Nodes.at(present, path).stream())
                .filter(leaf -> !leaf.instance().schema().defaults().isEmpty()
                        && !Nodes.isDefault(leaf.instance().schema(), leaf.node()))
                .map(leaf -> tell(
                        '!',
                        leaf.instance().path(),
                        UNSAID,
                        NOTHING,
                        " falls back to its default, "
                                + String.join(", ", leaf.instance().schema().defaults())));
        return Stream.concat(entries, defaults);
    }

    /** One line for each entry or leaf-list that a service removes, with what the device has now. */
    private Stream<String> ownedLists() throws BackendRefusedException, BackendUnavailableException {
        Map<Path, Set<String>> owned =
                Maps.filterValues(change.ownedLists(), members -> !members.equals(TargetChange.RELEASED));
        PresentTree device = planner.reads().at(List.copyOf(owned.keySet()), present);
        return owned.entrySet().stream()
                .flatMap(list -> removed(
                        new OwnedList(
                                present.model(),
                                list.getKey(),
                                device,
                                planner.reads().areExact()),
                        member -> list.getValue().contains(member.name())))
                .sorted();
    }

    private Stream<String> removed(OwnedList list, Predicate<NodeKey> stays) {
        return Stream.concat(
                list.deletes(stays).stream()
                        .map(edit -> tell(
                                new PreviewLine('-', edit.path(), value(edit.before()), NOTHING),
                                (before, _) -> " " + before)),
                list.unreadable().stream()
                        .filter(entry -> !stays.test(NodeKey.of(entry)))
                        .map(entry -> "! " + entry + " cannot be removed: it has nodes that the model does not know"));
    }
}
