package dev.trimtab.core.authz;

import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;

/**
 * Hides the values of write-only leaves.
 *
 * @param root of the target's model
 */
record WithoutWriteOnly(Visibility byRights, SchemaNode root) implements Visibility {

    @Override
    public boolean visible(Path instancePath) {
        return byRights.visible(instancePath);
    }

    @Override
    public boolean seesAllOf(Path path) {
        return byRights.seesAllOf(path);
    }

    @Override
    public boolean reveals(Path leaf) {
        return byRights.reveals(leaf)
                && root.descendant(leaf).filter(SchemaNode::hasWriteOnly).isEmpty();
    }

    @Override
    public boolean isUniform() {
        return byRights.isUniform();
    }

    @Override
    public Visibility withWriteOnly() {
        return byRights;
    }
}
