package dev.trimtab.queries.list;

import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.Places;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;

/** A {@link RowQuestion} bound to the schema of one model. */
final class ModelQuestion {
    /** The innermost list on the question's path; the root if there is none. */
    private final Instance list;
    /** The containers from there to the end of the path. */
    private final List<String> below = new ArrayList<>();

    private final Optional<Filter> filter;
    private final Map<String, LeafPath> tested = new LinkedHashMap<>();
    private final Map<String, LeafPath> columns = new LinkedHashMap<>();
    private final List<LeafPath> comparedState;
    /** Whether the state decides which rows there are. If not, only configured entries are rows. */
    private final boolean needsState;

    /** The paths of the state that decides which rows there are. */
    private final List<Path> deciding;

    private final Content content;
    private final boolean addsReported;
    private final boolean showsDefaults;

    /** The entries of one list that the reader sees. */
    private record Entries(VisibleList sight, List<DataContainerNode> nodes) {}

    /** @throws dev.trimtab.engine.failure.FailureException if the question does not fit the model */
    ModelQuestion(LoadedModel model, Path path, String filterText, List<String> fields, RowQuestion.Use use) {
        boolean isOfRule = use == RowQuestion.Use.OF_RULE;
        this.addsReported = use == RowQuestion.Use.WITH_REPORTED;
        this.showsDefaults = use != RowQuestion.Use.WITHOUT_DEFAULTS;
        list = list(model, path);
        filter = filterText.isEmpty()
                ? Optional.empty()
                : Optional.of(new FilterParser(
                                list, filterText, name -> tested.computeIfAbsent(name, _ -> leaf(name, isOfRule)))
                        .filter());
        (fields.isEmpty() ? tested.keySet() : fields).forEach(field -> addColumn(field, isOfRule));
        comparedState = filter.stream()
                .flatMap(ModelQuestion::compared)
                .filter(LeafPath::isState)
                .toList();
        needsState = !(list.path().isRoot() || list.schema().config())
                || tested.values().stream().anyMatch(LeafPath::isState);
        deciding = list.path().isRoot() || list.schema().config()
                ? tested.values().stream()
                        .filter(LeafPath::isState)
                        .map(leaf -> leaf.below(list.path()))
                        .toList()
                : List.of(list.path());
        content = needsState || columns.values().stream().anyMatch(LeafPath::isState) ? Content.ALL : Content.CONFIG;
    }

    private Instance list(LoadedModel model, Path path) {
        Instance found = Instance.root(model);
        SchemaNode node = model.root();
        Path way = Path.ROOT;
        for (PathElement element : path.elements()) {
            way = way.child(element);
            node = node.child(element.name());
            if (node == null) {
                throw RowQuestion.malformed("there is no node " + way);
            }
            if (node.kind() == Kind.LIST
                    && !node.keys().isEmpty()
                    && node.keys().containsAll(element.keys().keySet())) {
                found = new Instance(way, node, found.id());
                below.clear();
            } else if (node.kind() == Kind.CONTAINER && element.keys().isEmpty()) {
                below.add(element.name());
            } else {
                throw RowQuestion.malformed(way
                        + (node.kind() == Kind.LEAF || node.kind() == Kind.LEAF_LIST
                                ? " is a leaf; end the path above it, and name the leaf in the filter or the fields"
                                : node.keys().isEmpty() ? " has no keys" : " has the keys " + node.keys()));
            }
        }
        return found;
    }

    /** A field without the sign that makes it optional. */
    static String nameOf(String field) {
        return field.endsWith("?") ? field.substring(0, field.length() - 1) : field;
    }

    /** A rule has no column for a leaf that has been marked. */
    private void addColumn(String field, boolean isOfRule) {
        String name = nameOf(field);
        try {
            if (!isOfRule || !leaf(name, true).leaf().isSecret()) {
                columns.put(name, leaf(name, false));
            }
        } catch (FailureException e) {
            if (name.equals(field)) {
                throw e;
            }
        }
    }

    private LeafPath leaf(String name, boolean testsSecrets) {
        return LeafPath.of(list, below.isEmpty() ? name : String.join("/", below) + "/" + name, testsSecrets);
    }

    /** The leaves whose values the filter compares. One that is only tested for presence may be absent everywhere. */
    private static Stream<LeafPath> compared(Filter filter) {
        return switch (filter) {
            case Filter.And both -> Stream.concat(compared(both.left()), compared(both.right()));
            case Filter.Or either -> Stream.concat(compared(either.left()), compared(either.right()));
            case Filter.Not not -> compared(not.negated());
            case Filter.Compares compares -> Stream.of(compares.leaf());
            case Filter.Contains contains -> Stream.of(contains.leaf());
            case Filter.Present _ -> Stream.empty();
        };
    }

    List<Path> decidingState() {
        return deciding;
    }

    /** The paths of all state that the answer shows or depends on. */
    List<Path> state() {
        return Stream.concat(
                        deciding.stream(),
                        columns.values().stream().filter(LeafPath::isState).map(leaf -> leaf.below(list.path())))
                .distinct()
                .toList();
    }

    /** The schema paths of the configuration that the answer depends on. */
    List<Path> configNodes() {
        return Stream.concat(
                        needsState || list.path().isRoot() ? Stream.empty() : Stream.of(list.schema()),
                        Stream.concat(tested.values().stream(), columns.values().stream())
                                .map(LeafPath::leaf)
                                .filter(leaf -> leaf.config() && !(needsState && leaf.isKey())))
                .map(SchemaNode::path)
                .distinct()
                .toList();
    }

    List<String> columns() {
        return List.copyOf(columns.keySet());
    }

    /** The entries in which the filter tests one of these nodes. Such a leaf is not absent, so its entry is no match. */
    private Set<Path> undecided(LoadedModel model, Set<Path> unreadable) {
        int depth = list.path().elements().size();
        return unreadable.stream()
                .filter(node -> node.elements().size() >= depth
                        && model.root().descendant(node).filter(this::isTested).isPresent())
                .map(node -> new Path(node.elements().subList(0, depth)))
                .collect(Collectors.toSet());
    }

    private boolean isTested(SchemaNode node) {
        return tested.values().stream()
                .anyMatch(leaf -> !leaf.isState() && leaf.steps().contains(node));
    }

    RowQuestion.Result ask(VisibleTarget target, Set<Path> unreadable) {
        if (!deciding.stream().allMatch(target.view()::knows)) {
            return RowQuestion.Result.unknown("the state is not known");
        }
        List<Entries> all;
        try {
            all = entries(target);
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.Malformed key) {
                return RowQuestion.Result.unknown(key.message());
            }
            throw e;
        }
        if (all.isEmpty() && !target.visibility().seesAllOf(list.path())) {
            return RowQuestion.Result.unknown("you may read no entry there");
        }
        List<RowQuestion.Row> rows = new ArrayList<>();
        Set<Path> undecided = undecided(target.model(), unreadable);
        for (Entries some : all) {
            VisibleList sight = some.sight();
            for (DataContainerNode entry : some.nodes()) {
                if (!sight.seesEverything() && !isReadable(tested, sight, entry)) {
                    return RowQuestion.Result.unknown("you may not read all leaves of the filter");
                }
                if (filter.map(one -> one.matches(sight, entry)).orElse(true)
                        && isRow(target, sight, entry)
                        && (undecided.isEmpty() || !undecided.contains(sight.path(entry)))) {
                    rows.add(new Found(showsDefaults ? sight : stored(sight), entry));
                }
            }
        }
        return unreported(all).map(RowQuestion.Result::unknown).orElse(new RowQuestion.Result(rows, ""));
    }

    private static boolean isReadable(Map<String, LeafPath> leaves, VisibleList sight, DataContainerNode entry) {
        return leaves.values().stream().allMatch(leaf -> leaf.isReadable(sight, entry));
    }

    /** A column of state adds no rows, unless that is asked for. */
    private boolean isRow(VisibleTarget target, VisibleList sight, DataContainerNode entry) {
        return needsState
                || addsReported
                || content == Content.CONFIG
                || !(entry instanceof MapEntryNode keyed)
                || target.view()
                        .snapshot()
                        .read(sight.list().id().node(keyed.name()))
                        .isPresent();
    }

    private List<Entries> entries(VisibleTarget target) {
        if (list.path().isRoot()) {
            var root = (DataContainerNode) target.view().around(list.id(), content);
            return List.of(new Entries(VisibleList.of(target, list, true), List.of(root)));
        }
        List<Entries> all = new ArrayList<>();
        for (Match match : target.find(list.path(), content, false)) {
            Instance at = match.instance();
            Instance whole =
                    at.isEntry() ? new Instance(at.path(), at.schema(), at.id().coerceParent()) : at;
            var sight = VisibleList.of(target, whole, true);
            all.add(new Entries(
                    sight,
                    sight.seen(
                            at.isEntry()
                                    ? List.of((DataContainerNode) match.node())
                                    : List.copyOf(Places.entries(match.node())))));
        }
        all.removeIf(some -> some.nodes().isEmpty());
        return all;
    }

    /** A backend may report only a part of its state. Then neither the default of a leaf nor its absence is evidence. */
    private Optional<String> unreported(List<Entries> all) {
        return comparedState.stream()
                .filter(leaf -> !(all.isEmpty() && list.schema().config())
                        && all.stream().noneMatch(some -> reports(some, leaf)))
                .findFirst()
                .map(leaf -> "no value of " + leaf.leaf().path() + " is reported");
    }

    private static boolean reports(Entries some, LeafPath leaf) {
        VisibleList stored = stored(some.sight());
        return some.nodes().stream().anyMatch(entry -> leaf.any(stored, entry, _ -> true));
    }

    private static VisibleList stored(VisibleList sight) {
        return new VisibleList(sight.list(), sight.visibility(), Existence.STORED);
    }

    private final class Found implements RowQuestion.Row {
        private final VisibleList sight;
        private final DataContainerNode entry;

        Found(VisibleList sight, DataContainerNode entry) {
            this.sight = sight;
            this.entry = entry;
        }

        @Override
        public String path() {
            Path path = sight.path(entry);
            for (String container : below) {
                path = path.child(container);
            }
            return path.toString();
        }

        @Override
        public Optional<String> orderedList() {
            return list.schema().orderedByUser()
                    ? Optional.of(sight.path(entry)
                            .parent()
                            .child(list.path().elements().getLast().name())
                            .toString())
                    : Optional.empty();
        }

        @Override
        public Map<String, String> values() {
            Map<String, String> values = new LinkedHashMap<>();
            columns.forEach((name, leaf) -> values.compute(name, (_, _) -> leaf.text(sight, entry)));
            return values;
        }

        @Override
        public @Nullable String value(String column) {
            LeafPath leaf = columns.get(column);
            return leaf == null ? null : leaf.text(sight, entry);
        }
    }
}
