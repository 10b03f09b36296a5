package dev.trimtab.timeline.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dev.trimtab.contract.common.ApiEditDto;
import dev.trimtab.contract.common.ApiEditGroupDto;
import dev.trimtab.engine.json.StrictJson;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Edits that differ only in their targets and keys. For one thread. */
final class EditGroup {
    private static final int FEW_VALUES = 5;

    private final ApiEditDto first;
    private final List<PathElement> pattern;
    private final @Nullable Delta delta;
    private final Set<String> targets = new LinkedHashSet<>();
    private final List<Integer> rows = new ArrayList<>();
    private boolean hasEqualValues = true;

    /** The few values that a leaf-list gains and loses. */
    record Delta(Set<JsonNode> added, Set<JsonNode> removed) {
        /** Returns null for other nodes, for many values, and if the values that stay get another order. */
        static @Nullable Delta of(@Nullable JsonNode before, @Nullable JsonNode after, BooleanSupplier isOrdered) {
            if (!isLeafList(before) || !isLeafList(after)) {
                return null;
            }
            Set<JsonNode> old = values(before);
            Set<JsonNode> next = values(after);
            var delta = new Delta(
                    Sets.difference(next, old).immutableCopy(),
                    Sets.difference(old, next).immutableCopy());
            int size = delta.added.size() + delta.removed.size();
            return size > 0
                            && size <= FEW_VALUES
                            && (Iterables.elementsEqual(Sets.intersection(old, next), Sets.intersection(next, old))
                                    || !isOrdered.getAsBoolean())
                    ? delta
                    : null;
        }

        /** {@code [null]} is a leaf of the type {@code empty}. */
        private static boolean isLeafList(@Nullable JsonNode value) {
            return value == null
                    || (value.isArray() && value.valueStream().allMatch(one -> one.isValueNode() && !one.isNull()));
        }

        private static Set<JsonNode> values(@Nullable JsonNode list) {
            return list == null ? Set.of() : ImmutableSet.copyOf(list);
        }
    }

    /** A group of one edit, which is at {@code row} among those of all targets. */
    EditGroup(String target, ApiEditDto edit, int row, EditSentences models) {
        first = edit;
        pattern = new ArrayList<>(Path.parse(edit.path()).elements());
        delta = Delta.of(before(), after(), () -> models.isOrdered(target, pattern()));
        targets.add(target);
        rows.add(row);
    }

    /** Equal for the edits of one group. */
    List<Object> kind() {
        return List.of(node(), delta == null ? values() : delta, first.serviceOr(false));
    }

    private JsonNode values() {
        return first.toJson().without("path");
    }

    /** The names in its path. */
    List<String> node() {
        return pattern.stream().map(PathElement::name).toList();
    }

    /** A key in which the edits differ becomes a wildcard. */
    EditGroup add(EditGroup other) {
        targets.addAll(other.targets);
        rows.addAll(other.rows);
        hasEqualValues &= delta == null || values().equals(other.values());
        for (int i = 0; i < pattern.size(); i++) {
            Map<String, String> keys = new TreeMap<>(pattern.get(i).keys());
            other.pattern
                    .get(i)
                    .keys()
                    .forEach((name, value) ->
                            keys.merge(name, value, (one, two) -> one.equals(two) ? one : PathElement.ANY));
            pattern.set(i, new PathElement(pattern.get(i).name(), keys));
        }
        return this;
    }

    int count() {
        return rows.size();
    }

    Set<String> targets() {
        return targets;
    }

    Path pattern() {
        return new Path(pattern);
    }

    /** Such as " before deny-all"; empty unless the edits place entries in an ordered list. */
    String position() {
        return first.insert() == null ? "" : first.point() == null ? " at the end" : " before " + first.point();
    }

    @Nullable Delta delta() {
        return delta;
    }

    @Nullable JsonNode before() {
        return first.before() == null ? null : parsed(first.before());
    }

    @Nullable JsonNode after() {
        return first.after() == null ? null : parsed(first.after());
    }

    /** The values of an edit are raw JSON text. */
    static JsonNode parsed(JsonNode raw) {
        return StrictJson.read(raw.toString().getBytes(StandardCharsets.UTF_8));
    }

    ApiEditGroupDto dto() {
        ApiEditDto edit = ApiEditDto.of(first.toJson().put("path", pattern().toString()));
        var dto = new ApiEditGroupDto(
                        hasEqualValues ? edit : edit.withBefore(null).withAfter(null), count(), List.copyOf(targets))
                .withRows(rows);
        return delta == null
                ? dto
                : dto.withAdded(JsonNodeFactory.instance.arrayNode().addAll(delta.added()))
                        .withRemoved(JsonNodeFactory.instance.arrayNode().addAll(delta.removed()));
    }
}
