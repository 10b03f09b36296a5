package dev.trimtab.engine.schema;

import dev.trimtab.model.Path;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;

/**
 * An {@code action} of a container or list entry, or an {@code rpc}, which is an action of the root: RFC 7950 sections 7.14 and 7.15.
 *
 * <p>Input and output are containers with the name and the path of the action, as XPath sees them (section 6.4.1). Their parent does not
 * count them among its children. All their nodes are {@link SchemaNode#config}, so that defaults and constraints apply.
 */
public record SchemaAction(SchemaNode input, SchemaNode output) {
    /** The name of the action that gives the secrets which a system has made for its node. */
    public static final String OUTPUTS = "outputs";

    /** Whether it is the action {@link #OUTPUTS} of a list's entries. */
    public boolean givesOutputs() {
        return input.name().equals(OUTPUTS) && node().kind() == SchemaNode.Kind.LIST;
    }

    /** The name in paths: with its module only where the plain name is not enough. */
    public String name() {
        return path().elements().getLast().name();
    }

    /** Without keys. */
    public Path path() {
        return input.path();
    }

    public String description() {
        return input.description();
    }

    /** The node that it is on. */
    public SchemaNode node() {
        return Objects.requireNonNull(input.parent());
    }

    /** The first of some paths that names this action, however it spells the modules. */
    public Optional<Path> among(Collection<Path> paths) {
        return paths.stream()
                .filter(path -> at(input.root(), path).equals(Optional.of(this)))
                .findFirst();
    }

    /** The action at a path from {@code root}, whatever its keys; empty if there is none. */
    public static Optional<SchemaAction> at(SchemaNode root, Path path) {
        return path.isRoot()
                ? Optional.empty()
                : root.descendant(path.parent())
                        .flatMap(node -> node.action(path.elements().getLast().name()));
    }
}
