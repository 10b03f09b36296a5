package dev.trimtab.core.command;

import dev.trimtab.core.authz.Check;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.Meanings;
import dev.trimtab.engine.validation.Allocation;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** One operation of a command, with an absolute path. */
public sealed interface Operation {
    TargetId target();

    Path path();

    /** The written value; null if there is none. */
    default @Nullable Value value() {
        return null;
    }

    /** Returns this operation at another place. */
    default Operation at(TargetId target, Path path) {
        return switch (this) {
            case Delete _ -> new Delete(target, path);
            case Replace replace -> new Replace(target, path, replace.value());
            case Update update -> new Update(target, path, update.value());
            case Create create -> new Create(target, path, create.value());
            case Allocate allocate -> new Allocate(target, path, allocate.wanted());
            case Require require -> new Require(target, path, require.condition());
            case Values values -> new Values(target, path, values.value(), values.isRemoval());
            case Move move -> new Move(target, path, move.position());
        };
    }

    /** Removes the node and all below it; wildcards remove every match; an absent node is no error. */
    record Delete(TargetId target, Path path) implements Operation {}

    /** Makes the node exactly {@code value}: what the value leaves out is removed or falls back to its default. */
    record Replace(TargetId target, Path path, Value value) implements Operation {
        /** Creates a replace with a value in the JSON of RFC 7951. */
        public static Operation ofJson(TargetId target, Path path, String json) {
            return new Replace(target, path, new Value.Json(json.getBytes(StandardCharsets.UTF_8), true));
        }
    }

    /** Merges {@code value} into the node; what the value leaves out stays. */
    record Update(TargetId target, Path path, Value value) implements Operation {}

    /** Makes the node exactly {@code value}; a failure when it exists already. */
    record Create(TargetId target, Path path, Value value) implements Operation {}

    /**
     * Gives a leaf the next free value of its pool, unless it has a value from that pool. Creates what is missing above the leaf. The
     * value is chosen after all other operations of the command.
     */
    record Allocate(TargetId target, Path path, Allocation wanted) implements Operation {}

    /** Adds some values to a leaf-list, or removes them. Its other values stay, also those that only a device has. */
    record Values(TargetId target, Path path, Value value, boolean isRemoval) implements Operation {
        /** A single value needs no brackets. */
        public Values {
            if (value instanceof Value.Json(byte[] text, boolean strict)) {
                String json = new String(text, StandardCharsets.UTF_8).strip();
                value = json.startsWith("[")
                        ? value
                        : new Value.Json(("[" + json + "]").getBytes(StandardCharsets.UTF_8), strict);
            }
        }

        /** What becomes of a leaf-list. {@code named} has the values of this operation. */
        public List<Object> appliedTo(SchemaNode schema, List<Object> present, List<Object> named) {
            return isRemoval
                    ? Meanings.merged(schema, present, named, List.of())
                    : Meanings.merged(
                            schema,
                            present,
                            present,
                            Stream.concat(present.stream(), named.stream()).toList());
        }

        public String verb() {
            return isRemoval ? "remove" : "add";
        }
    }

    /** Gives an entry, or some values of a leaf-list, another position in what the user orders; a failure if they do not exist. */
    record Move(TargetId target, Path path, ListPosition position) implements Operation {}

    /**
     * Changes nothing; a failure unless the node exists, or a condition holds there.
     *
     * @param condition null if it only has to exist
     */
    record Require(TargetId target, Path path, @Nullable Condition condition) implements Operation {
        public Require(TargetId target, Path path) {
            this(target, path, null);
        }
    }

    /**
     * A precondition on a node.
     *
     * @param id tells it from other conditions, for idempotency keys
     */
    record Condition(long id, Check check) {}

    /** Looks at a place in the tree that a command is built on. Thread-safe and quick. */
    @FunctionalInterface
    interface Check {
        /**
         * Why the command is refused; empty if it is not.
         *
         * @param node null if nothing is there
         * @param annotations the tree's list of the annotations of all nodes below the root; null if it has none
         */
        Optional<Failure> failure(Instance at, @Nullable NormalizedNode node, @Nullable NormalizedNode annotations);
    }

    /** The operation that makes an edit. */
    static Operation of(TargetId target, Edit edit) {
        return edit instanceof Edit.Put put
                ? new Replace(target, put.path(), new Value.Json(put.json().getBytes(StandardCharsets.UTF_8), true))
                : new Delete(target, edit.path());
    }
}
