package dev.trimtab.engine.tree;

import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;

/**
 * A leaf-list without which every value is allowed, so that its first value and its last decide about all others. OpenConfig's list of a
 * trunk's VLANs is the one that is known. Source: ADR 159.
 *
 * @param mode the leaf beside it that says whether the port is a trunk
 */
public record OptionalRestriction(Instance list, Instance mode) {
    public static final String NO_LIST = "a trunk without a list carries all VLANs";

    /** For a port that is configured as a trunk, and is none at its device. */
    public static final Objection ENDED = new Objection(
            "the port is no longer a trunk",
            "To make it one again, import the port, and then replace its VLAN settings");

    private static final String LIST = "trunk-vlans";
    private static final String MODE = "interface-mode";
    private static final String TRUNK = "TRUNK";

    /** Empty for any other node. */
    public static Optional<OptionalRestriction> at(LoadedModel model, Instance node) {
        SchemaNode parent = node.schema().parent();
        return parent != null
                        && node.schema().kind() == SchemaNode.Kind.LEAF_LIST
                        && node.schema().name().equals(LIST)
                        && node.schema().type().hasRanges()
                        && parent.child(MODE) != null
                ? Optional.of(new OptionalRestriction(
                        node, PathResolver.logged(model, node.path().parent().child(MODE))))
                : Optional.empty();
    }

    /** Whether the list means anything in a tree. */
    public boolean isInEffect(DataTreeSnapshot tree) {
        return tree.readNode(mode.id())
                .filter(leaf -> Meanings.of(mode.schema(), leaf.body()).equals(TRUNK))
                .isPresent();
    }

    /** Whether a tree allows every value. */
    public boolean allowsAll(DataTreeSnapshot tree) {
        return isInEffect(tree) && tree.readNode(list.id()).isEmpty();
    }

    /** Whether one tree has a trunk where a later one has neither that nor its list. */
    public boolean hasEnded(DataTreeSnapshot before, DataTreeSnapshot after) {
        return isInEffect(before)
                && !isInEffect(after)
                && after.readNode(list.id()).isEmpty();
    }

    /** Why adding or removing single values would do the opposite of what is meant; empty if it would not. */
    public Optional<Objection> objection(List<?> before, List<?> after) {
        if (before.isEmpty()) {
            return Optional.of(new Objection(
                    NO_LIST,
                    after.isEmpty()
                            ? "To take one away, set the whole list to the others, such as [\"1..29\", \"31..4094\"]"
                            : "A first value would cut off all others. If you mean that, set the whole list"));
        }
        return after.isEmpty()
                ? Optional.of(
                        new Objection(
                                "a trunk that loses the last VLAN of its list carries all VLANs",
                                "If you mean that, delete the whole list. Otherwise set the list to another VLAN, or disable the port"))
                : Optional.empty();
    }

    /** The reason is the same for each port. */
    public record Objection(String reason, String advice) {
        public String at(Path list) {
            return list + " cannot be edited by value: " + reason + ". " + advice;
        }
    }

    /** Says what it means that the list comes or goes; {@code after} is its JSON, or null. */
    public static String effect(@Nullable String after) {
        return NO_LIST + ", so the port then carries " + (after == null ? "all of them" : "only " + after);
    }
}
