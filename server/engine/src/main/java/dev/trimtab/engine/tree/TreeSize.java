package dev.trimtab.engine.tree;

import com.google.common.base.VerifyException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodeContainer;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidate;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidateNode;

/** Estimates the bytes of heap that a tree takes. The estimate depends on the data alone, so it is the same on every node. */
public final class TreeSize {
    private static final long CONTAINER_BYTES = 160;
    private static final long LEAF_BYTES = 32;
    private static final long TEXT_BYTES = 40;
    /** The garbage collector gives a large array whole regions, and may leave most of the last one empty. */
    private static final long LARGE_TEXT_BYTES = 128 << 10;

    private static final long REGION_BYTES = 1 << 20;

    private TreeSize() {}

    /** The size of a node with all that is below it; 0 for null. */
    public static long of(@Nullable NormalizedNode node) {
        if (node instanceof NormalizedNodeContainer<?> container) {
            long bytes = CONTAINER_BYTES;
            for (NormalizedNode child : container.body()) {
                bytes += of(child);
            }
            return bytes;
        }
        return node == null ? 0 : LEAF_BYTES + ofValue(node.body());
    }

    private static long ofValue(Object value) {
        return switch (value) {
            case String text -> ofText(isLatin1(text) ? text.length() : 2L * text.length());
            case byte[] binary -> ofText(binary.length);
            default -> 0;
        };
    }

    private static boolean isLatin1(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xFF) {
                return false;
            }
        }
        return true;
    }

    private static long ofText(long bytes) {
        return TEXT_BYTES + bytes + (bytes > LARGE_TEXT_BYTES ? Math.min(bytes, REGION_BYTES) : 0);
    }

    /** The size of what differs between two trees, counted in both. */
    @SuppressWarnings("ReferenceEquality") // trees share what has not changed
    public static long ofDifference(@Nullable NormalizedNode one, @Nullable NormalizedNode other) {
        if (one == other) {
            return 0;
        }
        if (!(one instanceof NormalizedNodeContainer<?> left && other instanceof NormalizedNodeContainer<?> right)) {
            return Objects.equals(one, other) ? 0 : of(one) + of(other);
        }
        long bytes = 0;
        for (NormalizedNode child : left.body()) {
            bytes += ofDifference(
                    child, NormalizedNodes.getDirectChild(other, child.name()).orElse(null));
        }
        for (NormalizedNode child : right.body()) {
            bytes += NormalizedNodes.getDirectChild(one, child.name()).isPresent() ? 0 : of(child);
        }
        return bytes;
    }

    /** The size of the tree that JSON stands for, roughly. */
    public static long ofJson(String json) {
        return ofText(json.length())
                + 2 * CONTAINER_BYTES * json.chars().filter(c -> c == '{').count();
    }

    /** The size after a change less the size before it. It visits only what has changed. */
    public static long growth(DataTreeCandidate candidate) {
        return growth(candidate.getRootNode());
    }

    private static long growth(DataTreeCandidateNode node) {
        return switch (node.modificationType()) {
            case UNMODIFIED -> 0;
            case SUBTREE_MODIFIED -> growthBelow(node);
            case WRITE, DELETE, APPEARED, DISAPPEARED -> of(node.dataAfter()) - of(node.dataBefore());
        };
    }

    private static long growthBelow(DataTreeCandidateNode node) {
        try {
            long bytes = 0;
            for (DataTreeCandidateNode child : node.childNodes()) {
                bytes += growth(child);
            }
            return bytes;
        } catch (VerifyException _) {
            // yangtools 14.0.23 cannot list a container that was deleted in vain and then written to.
            return of(node.dataAfter()) - of(node.dataBefore());
        }
    }
}
