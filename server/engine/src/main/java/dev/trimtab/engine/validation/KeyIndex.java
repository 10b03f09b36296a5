package dev.trimtab.engine.validation;

import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.engine.xpath.XSchema;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Which instances of one node stand under which keys: what is kept of it is in {@link ConstraintIndexes}. Equal only to itself. */
final class KeyIndex extends Task {
    private final Keys keys;
    private final @Nullable Sharing sharing;
    private int slot;

    /** What an instance is found by; keys have {@code equals} and share what they can with the tree. */
    @FunctionalInterface
    interface Keys {
        Collection<?> of(XNode node);
    }

    /** Reports what is wrong with instances that share a key. */
    @FunctionalInterface
    interface Sharing {
        /** Reports one of them. */
        void check(XNode node, XNode other, Report report);
    }

    private KeyIndex(
            XSchema context, List<Reading> readings, Keys keys, @Nullable Sharing sharing, @Nullable RuleName name) {
        super(context, readings, false, name);
        this.keys = keys;
        this.sharing = sharing;
    }

    /** An index of the instances of {@code context}. */
    static KeyIndex of(XSchema context, List<Reading> readings, Keys keys) {
        return new KeyIndex(context, readings, keys, null, null);
    }

    /** An index whose keys are meant to have one instance each. */
    static KeyIndex ofUnique(XSchema context, List<Reading> readings, Keys keys, Sharing sharing, RuleName name) {
        return new KeyIndex(context, readings, keys, sharing, name);
    }

    /** Its number among the indexes of the model; given while the model is compiled. */
    int slot() {
        return slot;
    }

    void setSlot(int theSlot) {
        this.slot = theSlot;
    }

    Collection<?> keys(XNode node) {
        return keys.of(node);
    }

    /** What to say of instances that share a key; null where they may. */
    @Nullable Sharing sharing() {
        return sharing;
    }
}
