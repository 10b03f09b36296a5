package dev.trimtab.queries.past;

import com.google.common.collect.Streams;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.tree.VisibleEdits;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.UserMapNode;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/**
 * The edits from one configuration of a target to another.
 *
 * @param edits the fewest
 */
public record Difference(VisibleTarget from, VisibleTarget to, List<Edit> edits) {
    public Difference {
        edits = List.copyOf(edits);
    }

    /**
     * The edits from one target to another. What is hidden at either is hidden in the difference. Secrets that the reader may not see count as
     * equal, since anybody who may write one target could otherwise test a guess of the other's.
     */
    public static Difference ofTwoTargets(VisibleTarget from, VisibleTarget to) {
        if (!from.model().equals(to.model())) {
            return new Difference(from, to, ofTwoModels(from, to));
        }
        var both = new Visibility() {
            @Override
            public boolean visible(Path path) {
                return from.visibility().visible(path) && to.visibility().visible(path);
            }

            @Override
            public boolean reveals(Path leaf) {
                return from.visibility().reveals(leaf) && to.visibility().reveals(leaf);
            }
        };
        List<Edit> edits = VisibleEdits.of(to.model(), TreeEdits.edits(to.model(), root(from), root(to)), both);
        return new Difference(
                from,
                to,
                edits.stream()
                        .filter(edit ->
                                !(edit instanceof Edit.Put put && put.json().equals(put.before())))
                        .toList());
    }

    /** Whether a side has secrets that the reader may not see. It does not tell whether they differ. */
    public boolean hasMaskedSecrets() {
        return Stream.of(from, to).anyMatch(side -> {
            Instance top = Instance.root(side.model());
            Visibility reader = side.visibility();
            return !SecretLeaves.hiddenEntries(top, root(side), reader).isEmpty()
                    || SecretLeaves.in(top, root(side)).stream()
                            .map(secret -> secret.instance().path())
                            .anyMatch(path -> reader.visible(path) && !reader.reveals(path));
        });
    }

    /** The edits between two configurations of one target. */
    public static Difference of(VisibleTarget from, VisibleTarget to) {
        List<Edit> edits = from.model().equals(to.model())
                ? VisibleEdits.told(to.model(), TreeEdits.edits(to.model(), root(from), root(to)), to.visibility())
                : ofTwoModels(from, to);
        return new Difference(from, to, edits);
    }

    private static NormalizedNode root(VisibleTarget target) {
        return target.view().snapshot().read(YangInstanceIdentifier.of()).orElseThrow();
    }

    private static List<Edit> ofTwoModels(VisibleTarget from, VisibleTarget to) {
        List<Edit> edits = new ArrayList<>();
        compare(from, values(from), to, values(to), edits);
        edits.sort(Comparator.comparing(Edit.Put.class::isInstance));
        return edits;
    }

    /** The nodes of two models are not the same, so they are matched by their paths. */
    private static void compare(
            VisibleTarget from, Map<Path, String> before, VisibleTarget to, Map<Path, String> after, List<Edit> edits) {
        before.forEach((path, json) -> {
            if (!after.containsKey(path)) {
                edits.add(new Edit.Delete(path, json));
            }
        });
        after.forEach((path, json) -> {
            String earlier = before.get(path);
            if (json.equals(earlier)) {
                return;
            }
            Map<Path, String> old = earlier == null ? null : inside(from, path);
            Map<Path, String> next = old == null ? null : inside(to, path);
            if (old != null && next != null && !hasOtherOrder(to, path, old.keySet(), next.keySet())) {
                compare(from, old, to, next, edits);
            } else {
                edits.add(new Edit.Put(path, json, earlier));
            }
        });
    }

    /** Whether a node is an ordered list whose entries have not only come or gone at its end. */
    private static boolean hasOtherOrder(VisibleTarget target, Path node, Set<Path> before, Set<Path> after) {
        Instance at = PathResolver.logged(target.model(), node);
        return at.schema().orderedByUser()
                && !at.isEntry()
                && Streams.zip(before.stream(), after.stream(), Path::equals).anyMatch(isSame -> !isSame);
    }

    /** Returns the children of a container or an entry, or the entries of an ordered list. For any other node it returns null. */
    private static @Nullable Map<Path, String> inside(VisibleTarget target, Path path) {
        Instance at = PathResolver.logged(target.model(), path);
        NormalizedNode node = target.view().snapshot().read(at.id()).orElse(null);
        NormalizedNode empty = switch (node) {
            case DataContainerNode _ -> TreeEdits.decode(target.model(), at, "{}");
            case UserMapNode list ->
                ImmutableNodes.newUserMapBuilder()
                        .withNodeIdentifier(list.name())
                        .build();
            case null, default -> null;
        };
        return empty == null ? null : values(target, TreeEdits.edits(at, empty, node));
    }

    private static Map<Path, String> values(VisibleTarget target) {
        LoadedModel model = target.model();
        NormalizedNode empty = model.newTree()
                .takeSnapshot()
                .readNode(YangInstanceIdentifier.of())
                .orElseThrow();
        return values(target, TreeEdits.edits(model, empty, root(target)));
    }

    private static Map<Path, String> values(VisibleTarget target, List<Edit> puts) {
        Map<Path, String> values = new LinkedHashMap<>();
        for (Edit edit : VisibleEdits.of(target.model(), puts, target.visibility())) {
            if (edit instanceof Edit.Put put) {
                values.put(put.path(), put.json());
            }
        }
        return values;
    }
}
