package dev.trimtab.feature.rollouts.health;

import com.google.common.collect.Sets;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.Meanings;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.diff.LeafListValues;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.state.FreshState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** OpenConfig repeats each leaf of {@code config} in {@code state}, with the value in effect. This compares the two, for one reading of one target. */
final class StateTwins {
    /** If a change has touched more entries, all entries of their lists are read at once. */
    private static final int SINGLE_READS_MAX = 5;

    private final List<Twin> open = new ArrayList<>();
    private final List<Path> notInEffect = new ArrayList<>();
    private boolean hasSeenState;

    /** A changed leaf or leaf-list. A value is null where the configuration has none. */
    private record Twin(
            Instance config,
            Instance state,
            @Nullable NormalizedNode before,
            @Nullable NormalizedNode after) {
        boolean isInEffect(NormalizedNode shown) {
            SchemaNode schema = config.schema();
            if (schema.kind() == SchemaNode.Kind.LEAF_LIST) { // others may have values in it too
                Set<String> values = LeafListValues.meanings(state.schema(), shown);
                return values.containsAll(Sets.difference(meanings(after), meanings(before)))
                        && ((after == null && !schema.defaults().isEmpty())
                                || Collections.disjoint(values, Sets.difference(meanings(before), meanings(after))));
            }
            if (after != null) {
                return isShown(after, shown);
            }
            // Without a default in the model, the device may choose the deleted value by itself.
            NormalizedNode deleted = Objects.requireNonNull(before);
            return schema.defaults().isEmpty() || Nodes.isDefault(schema, deleted) || !isShown(deleted, shown);
        }

        private Set<String> meanings(@Nullable NormalizedNode list) {
            return list == null ? Set.of() : LeafListValues.meanings(config.schema(), list);
        }

        /** A deviation may give the twins different types. */
        private boolean isShown(NormalizedNode value, NormalizedNode shown) {
            return value.body().getClass() == shown.body().getClass()
                    ? Meanings.isShownAs(config.schema(), value, shown)
                    : Meanings.of(config.schema(), value.body()).equals(Meanings.of(state.schema(), shown.body()));
        }
    }

    StateTwins(TargetSnapshot present, List<Edit> all) {
        List<Edit> edits = all.stream()
                .filter(edit -> Nodes.instance(present.model(), Changes.top(edit.path()))
                        .filter(top ->
                                top.path().isRoot() || top.schema().module().startsWith("openconfig-"))
                        .isPresent())
                .toList();
        if (edits.isEmpty()) {
            return;
        }
        List<Edit> earlier = edits.stream()
                .flatMap(edit -> Stream.ofNullable(edit.before())
                        .filter(json -> !json.isEmpty() && Nodes.isKnown(present.model(), edit.path()))
                        .<Edit>map(json -> new Edit.Put(edit.path(), json, null)))
                .toList();
        Map<Path, Match> before = leaves(Nodes.written(Nodes.empty(present), earlier), edits);
        Map<Path, Match> after = leaves(present, edits);
        after.forEach((path, leaf) -> add(present, leaf.instance(), node(before.remove(path)), leaf.node()));
        before.forEach((path, leaf) -> {
            if (Nodes.entityAround(present.model(), path)
                    .map(entry -> present.read(entry.id()).isPresent())
                    .orElse(true)) {
                add(present, leaf.instance(), leaf.node(), null);
            }
        });
    }

    private static @Nullable NormalizedNode node(@Nullable Match leaf) {
        return leaf == null ? null : leaf.node();
    }

    private static Map<Path, Match> leaves(TargetSnapshot configuration, List<Edit> edits) {
        return edits.stream()
                .flatMap(edit -> Nodes.at(configuration, edit.path()).stream())
                .flatMap(node -> leaves(configuration, node))
                .collect(Collectors.toMap(
                        leaf -> leaf.instance().path(), Function.identity(), (one, _) -> one, LinkedHashMap::new));
    }

    private static Stream<Match> leaves(TargetSnapshot configuration, Match node) {
        return Nodes.isValue(node.instance().schema())
                ? Stream.of(node)
                : Nodes.below(configuration, node.instance()).stream().flatMap(child -> leaves(configuration, child));
    }

    /** A device shows a password as a hash, if at all. */
    private void add(
            TargetSnapshot present, Instance leaf, @Nullable NormalizedNode before, @Nullable NormalizedNode after) {
        SchemaNode schema = leaf.schema();
        if (Objects.requireNonNull(schema.parent()).name().equals("config")
                && !schema.isSecret()
                && !Objects.equals(before, after)) {
            Path twin = leaf.path()
                    .parent()
                    .parent()
                    .child("state")
                    .child(leaf.path().elements().getLast());
            Nodes.instance(present.model(), twin)
                    .filter(state -> !state.schema().config() && state.schema().kind() == schema.kind())
                    .ifPresent(state -> open.add(new Twin(leaf, state, before, after)));
        }
    }

    /** The nodes to read for the twins that no reading has shown yet. A list that is read anyway stands for all in it. */
    List<Path> nodes(List<Path> lists) {
        List<Path> own = open.stream()
                .map(twin -> twin.state.path().parent())
                .distinct()
                .filter(node -> lists.stream().noneMatch(list -> Changes.covers(list, node)))
                .toList();
        return own.size() <= SINGLE_READS_MAX
                ? own
                : own.stream().map(Changes::withoutKeys).distinct().toList();
    }

    void compare(FreshState reading) {
        TargetView view = reading.view();
        if (view == null) {
            return;
        }
        open.removeIf(twin -> {
            if (reading.unread().stream().anyMatch(node -> Changes.covers(node, twin.state.path()))) {
                return false;
            }
            hasSeenState |=
                    view.read(twin.state.id().getAncestor(1), Content.STATE).isPresent();
            Optional<NormalizedNode> shown = view.read(twin.state.id(), Content.STATE);
            shown.filter(value -> !twin.isInEffect(value)).ifPresent(_ -> notInEffect.add(twin.config.path()));
            return shown.isPresent();
        });
    }

    boolean areOpen() {
        return !open.isEmpty();
    }

    /** Whether it is not even known if the device shows the twins. */
    boolean areUnread() {
        return areOpen() && !hasSeenState;
    }

    /** The changed leaves whose twins show another value. */
    List<Path> notInEffect() {
        return notInEffect;
    }
}
