package dev.trimtab.engine.json;

import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;

/** Hides the entries whose keys are secrets that the reader may not see. */
record WithoutSecretEntries(Visibility byRights, SchemaNode root) implements Visibility {

    @Override
    public boolean visible(Path path) {
        return byRights.visible(path)
                && SecretKeys.hiddenEntry(root, path, byRights::reveals).isEmpty();
    }

    @Override
    public boolean seesAllOf(Path path) {
        return byRights.seesAllOf(path)
                && (root.descendant(Annotations.governed(path))
                                .filter(node -> !node.hasSecretLists() && !node.isInSecretList())
                                .isPresent()
                        || (visible(path) && byRights.withWriteOnly().reveals(path)));
    }

    @Override
    public boolean reveals(Path leaf) {
        return byRights.reveals(leaf);
    }

    @Override
    public Visibility revealing() {
        return byRights.revealing();
    }

    /** A walk leaves such entries out by itself. */
    @Override
    public boolean isUniform() {
        return byRights.isUniform();
    }

    @Override
    public Visibility withWriteOnly() {
        return byRights.withWriteOnly().in(root);
    }

    @Override
    public Visibility withSecretEntries() {
        return byRights;
    }
}
