package dev.trimtab.adapter.kit;

import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * A target at one moment, in parts that can be compared without reading them: the entries of its top-level lists, its other top-level
 * nodes, and the backend's {@link Backend#stateParts}. Immutable.
 */
record TargetParts(
        ServedModel served, @Nullable NormalizedNode root, Map<Path, Match> configured, Map<Path, String> state) {
    static TargetParts empty(ServedModel served) {
        return new TargetParts(served, null, Map.of(), Map.of());
    }

    /** Whether a pattern names the root, or a whole top-level node. */
    static boolean canCover(Path pattern) {
        return pattern.elements().size() <= 1
                && !pattern.hasWildcard()
                && pattern.elements().stream()
                        .allMatch(element -> element.keys().isEmpty());
    }

    /** The parts at and below {@code top} at a later moment; see {@link #canCover}. */
    @SuppressWarnings("ReferenceEquality") // trees share what did not change
    TargetParts next(Path top, @Nullable NormalizedNode nextRoot, Map<Path, String> nextState) {
        String wanted = top.isRoot() ? "" : top.elements().getFirst().name().replaceFirst(".*:", "");
        Predicate<String> isCovered = name -> wanted.isEmpty() || name.equals(wanted);
        Map<Path, String> covered = new HashMap<>(nextState);
        covered.keySet()
                .removeIf(part -> !isCovered.test(part.elements().getFirst().name()));
        return new TargetParts(served, nextRoot, nextRoot == root ? configured : split(nextRoot, isCovered), covered);
    }

    private Map<Path, Match> split(@Nullable NormalizedNode tree, Predicate<String> isCovered) {
        Map<Path, Match> parts = new HashMap<>();
        for (SchemaNode member : served.model().root().children()) {
            Path path = Path.ROOT.child(PathResolver.pathName(member));
            if (isCovered.test(member.name())) {
                PathResolver.expand(served.model(), path, tree, Existence.STORED, false)
                        .forEach(match -> parts.put(match.instance().path(), match));
            }
        }
        return parts;
    }

    /** The parts that may differ from those of another moment. */
    @SuppressWarnings("ReferenceEquality")
    Set<Path> changedSince(TargetParts before) {
        Set<Path> changed = new LinkedHashSet<>();
        if (configured != before.configured) {
            addDifferent(before.configured, configured, (one, other) -> one.node() == other.node(), changed);
        }
        addDifferent(before.state, state, String::equals, changed);
        return changed;
    }

    private static <V> void addDifferent(
            Map<Path, V> before, Map<Path, V> now, BiPredicate<V, V> isSame, Set<Path> changed) {
        now.forEach((path, value) -> {
            V old = before.get(path);
            if (old == null || !isSame.test(old, value)) {
                changed.add(path);
            }
        });
        before.keySet().stream().filter(path -> !now.containsKey(path)).forEach(changed::add);
    }

    /** The configuration and the state of one part. */
    List<Match> content(Path part) {
        List<Match> content = new ArrayList<>();
        Optional.ofNullable(configured.get(part)).ifPresent(content::add);
        Optional.ofNullable(state.get(part))
                .ifPresent(
                        json -> content.addAll(TargetView.of(served, null, json).matches(Path.ROOT, Content.STATE)));
        return content;
    }
}
