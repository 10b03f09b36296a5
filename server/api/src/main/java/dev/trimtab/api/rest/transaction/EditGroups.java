package dev.trimtab.api.rest.transaction;

import dev.trimtab.contract.common.ApiEditDto;
import dev.trimtab.contract.common.ApiEditGroupDto;
import dev.trimtab.contract.common.ApiTargetChangeDto;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Groups the edits of many targets that differ only in the keys of their paths. */
final class EditGroups {
    private static final int UNGROUPED_MAX = 10;

    private EditGroups() {}

    /** Null also for a few targets. */
    static @Nullable List<ApiEditGroupDto> ofMany(List<ApiTargetChangeDto> targets) {
        return targets.size() > UNGROUPED_MAX ? of(targets) : null;
    }

    /** The largest group first. Null if there is more to show than edits: a migration, or a change of owners. */
    static @Nullable List<ApiEditGroupDto> of(List<ApiTargetChangeDto> targets) {
        Map<ApiEditDto, Group> groups = new LinkedHashMap<>();
        for (ApiTargetChangeDto target : targets) {
            if (target.migrated() != null || target.editsOrEmpty().isEmpty()) {
                return null;
            }
            for (ApiEditDto edit : target.editsOrEmpty()) {
                Path path = Path.parse(edit.path());
                var kind = new ApiEditDto(withoutKeys(path), edit.before(), edit.after(), null, edit.service());
                groups.computeIfAbsent(kind, _ -> new Group(edit, path)).add(target.target(), path);
            }
        }
        return groups.values().stream()
                .map(Group::dto)
                .sorted(Comparator.comparingInt(ApiEditGroupDto::count).reversed())
                .toList();
    }

    private static String withoutKeys(Path path) {
        return path.elements().stream().map(PathElement::name).collect(Collectors.joining("/"));
    }

    private static final class Group {
        private final ApiEditDto first;
        private final List<PathElement> pattern;
        private final Set<String> targets = new LinkedHashSet<>();
        private int count;

        Group(ApiEditDto first, Path path) {
            this.first = first;
            this.pattern = new ArrayList<>(path.elements());
        }

        /** A key in which the edits differ becomes a wildcard. */
        void add(String target, Path path) {
            count++;
            targets.add(target);
            for (int i = 0; i < pattern.size(); i++) {
                Map<String, String> keys = new TreeMap<>(pattern.get(i).keys());
                path.elements()
                        .get(i)
                        .keys()
                        .forEach((name, value) ->
                                keys.merge(name, value, (one, other) -> one.equals(other) ? one : PathElement.ANY));
                pattern.set(i, new PathElement(pattern.get(i).name(), keys));
            }
        }

        ApiEditGroupDto dto() {
            var edit =
                    new ApiEditDto(new Path(pattern).toString(), first.before(), first.after(), null, first.service());
            return new ApiEditGroupDto(edit, count, List.copyOf(targets));
        }
    }
}
