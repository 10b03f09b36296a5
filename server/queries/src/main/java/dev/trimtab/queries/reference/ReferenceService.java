package dev.trimtab.queries.reference;

import static java.util.Objects.requireNonNullElse;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.ConstraintIndexes;
import dev.trimtab.engine.validation.Links;
import dev.trimtab.engine.validation.Validator;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;

/**
 * Finds who refers to an object: the leaves that would refer to nothing if it were deleted. Thread-safe.
 *
 * <p>Looks them up in the indexes that validation keeps. Those of a target that nobody has changed since the server started are made first,
 * for which all of it is read once.
 */
public final class ReferenceService {
    private static final int KEPT_MAX = 10_000;

    private final Cache<TargetSnapshot, ConstraintIndexes> made =
            CacheBuilder.newBuilder().weakKeys().maximumSize(KEPT_MAX).build();

    /**
     * The references to nodes at or below a path; leaves that the reader may not see are left out.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code NotFound} if nothing is there, {@code UnknownNode} or {@code
     *     Malformed}
     */
    public References find(VisibleTarget target, Path path) {
        Instance object = object(target, path);
        if (object.schema().kind() == SchemaNode.Kind.ROOT) {
            return new References(List.of(), false);
        }
        TargetSnapshot snapshot = target.view().snapshot();
        Validator validator = snapshot.served().validator();
        NormalizedNode before = root(snapshot.intended());
        List<Violation> referring = validator.referring(
                indexes(snapshot, before), before, without(object, snapshot), target.visibility()::visible);
        List<References.Reference> found = referring.stream()
                .map(one -> new References.Reference(one.path(), requireNonNullElse(one.value(), "")))
                .toList();
        return new References(found, found.size() == Validator.VIOLATIONS_MAX);
    }

    /**
     * The references from other targets to nodes at or below a path. At most {@value Validator#VIOLATIONS_MAX} are found.
     *
     * @param all the targets as the same reader sees them
     */
    public Map<TargetId, List<References.Reference>> findElsewhere(
            VisibleTarget target, Path path, List<VisibleTarget> all) {
        Path place = object(target, path).path();
        TargetId id = target.view().snapshot().target();
        Map<TargetId, List<References.Reference>> found = new TreeMap<>();
        int left = Validator.VIOLATIONS_MAX;
        for (VisibleTarget other : all) {
            TargetSnapshot snapshot = other.view().snapshot();
            Links links = snapshot.served().validator().links();
            if (left > 0 && links.canReferTo(target.model().id().name(), place)) {
                List<References.Reference> own = links.to(
                                id, place, snapshot.root(), indexes(snapshot, snapshot.root()))
                        .filter(link -> other.visibility().visible(link.leaf()))
                        .limit(left)
                        .map(link -> new References.Reference(link.leaf(), link.value()))
                        .sorted(Comparator.comparing(
                                reference -> reference.path().toString()))
                        .toList();
                left -= own.size();
                found.put(snapshot.target(), own);
            }
        }
        return found;
    }

    /** A key stands for its entry. */
    private static Instance object(VisibleTarget target, Path path) {
        Instance at = target.resolve(path);
        target.require(at.path(), Content.CONFIG);
        return at.schema().isKey()
                ? PathResolver.resolve(target.model(), at.path().parent())
                : at;
    }

    private ConstraintIndexes indexes(TargetSnapshot snapshot, NormalizedNode root) {
        ConstraintIndexes known = made.getIfPresent(snapshot);
        if (known == null) {
            known = snapshot.served().validator().known(snapshot.indexes(), root);
            made.put(snapshot, known);
        }
        return known;
    }

    private static NormalizedNode without(Instance object, TargetSnapshot snapshot) {
        var draft = new TreeDraft(snapshot.intended().newModification());
        TreeEdits.delete(draft, object);
        return root(TreeEdits.after(draft.finish()));
    }

    private static NormalizedNode root(DataTreeSnapshot tree) {
        return tree.readNode(YangInstanceIdentifier.of()).orElseThrow();
    }
}
