package dev.trimtab.timeline.edit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.contract.Dtos;
import dev.trimtab.contract.common.ApiEditDto;
import dev.trimtab.contract.common.ApiEditGroupDto;
import dev.trimtab.contract.common.ApiTargetChangeDto;
import dev.trimtab.model.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The edits of many targets, grouped where they differ only in the keys of their paths.
 *
 * @param groups the largest first; null if there is more to show than edits: a migration, or a change of owners
 * @param summary the whole change in one sentence; null without groups
 */
public record EditGroups(
        @Nullable List<ApiEditGroupDto> groups, @Nullable String summary) {
    public static final EditGroups NONE = new EditGroups(null, null);
    private static final int UNGROUPED_MAX = 10;

    /** {@link #NONE} for a few targets. */
    public static EditGroups ofMany(List<ApiTargetChangeDto> targets, EditSentences sentences) {
        return targets.size() > UNGROUPED_MAX ? of(targets, sentences) : NONE;
    }

    /** {@link #NONE} unless several targets change, and the groups are much shorter than the edits. */
    public static EditGroups ifShorter(List<ApiTargetChangeDto> targets, EditSentences sentences) {
        EditGroups all = targets.size() > 1 ? of(targets, sentences) : NONE;
        int edits = targets.stream()
                .mapToInt(target -> target.editsOrEmpty().size())
                .sum();
        return all.groups != null && 2 * all.groups.size() <= edits ? all : NONE;
    }

    /** A container that comes or goes with its only member is grouped with the edits of that member. */
    private static ApiEditDto innermost(ApiEditDto edit) {
        JsonNode side = edit.before() == null ? edit.after() : edit.after() == null ? edit.before() : null;
        if (side == null || edit.path().endsWith("]")) {
            return edit;
        }
        JsonNode value = EditGroup.parsed(side);
        if (!value.isObject() || value.size() != 1) {
            return edit;
        }
        Map.Entry<String, JsonNode> only = value.properties().iterator().next();
        String name = only.getKey().substring(only.getKey().indexOf(':') + 1);
        var inner = new ApiEditDto(Path.parse(edit.path()).child(name).toString()).withService(edit.service());
        JsonNode raw = Dtos.raw(only.getValue().toString());
        return innermost(edit.before() == null ? inner.withAfter(raw) : inner.withBefore(raw));
    }

    public static EditGroups of(List<ApiTargetChangeDto> targets, EditSentences sentences) {
        if (targets.stream()
                .anyMatch(target ->
                        target.migrated() != null || target.editsOrEmpty().isEmpty())) {
            return NONE;
        }
        List<EditGroup> sorted = sorted(targets, sentences);
        return new EditGroups(
                sorted.stream()
                        .map(group -> group.dto().withSummary(sentences.of(group)))
                        .toList(),
                sorted.isEmpty() ? null : sentences.title(sorted));
    }

    /** Groups the edits, the largest group first. */
    static List<EditGroup> sorted(List<ApiTargetChangeDto> targets, EditSentences sentences) {
        Map<List<Object>, EditGroup> groups = new LinkedHashMap<>();
        int row = 0;
        for (ApiTargetChangeDto target : targets) {
            for (ApiEditDto edit : target.editsOrEmpty()) {
                for (ApiEditDto part : edit.entries() == null ? List.of(innermost(edit)) : edit.entriesOrEmpty()) {
                    var one = new EditGroup(target.target(), part.withService(edit.service()), row, sentences);
                    groups.merge(one.kind(), one, EditGroup::add);
                }
                row++;
            }
        }
        return groups.values().stream()
                .sorted(Comparator.comparingInt(EditGroup::count).reversed())
                .toList();
    }
}
