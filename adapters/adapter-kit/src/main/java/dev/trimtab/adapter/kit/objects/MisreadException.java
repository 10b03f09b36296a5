package dev.trimtab.adapter.kit.objects;

import dev.trimtab.model.Path;

/** A translation reads a node as something that it is not, and would lose values. That is a defect of the adapter. */
final class MisreadException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    MisreadException(Path path, String reason) {
        super("the adapter reads " + path + " wrongly, which " + reason);
    }
}
