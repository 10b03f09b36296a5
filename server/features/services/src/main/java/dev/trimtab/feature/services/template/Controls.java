package dev.trimtab.feature.services.template;

import static java.util.Objects.requireNonNull;

import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.engine.xpath.XSchema;
import dev.trimtab.model.Path;
import java.util.Optional;

/** The leaves that {@code uses svc:instance} gives a list. */
public record Controls(XSchema mode, XSchema adopt) {

    public static Optional<Controls> of(XSchema instances) {
        return leaf(instances, "service/mode")
                .flatMap(mode -> leaf(instances, "service/adopt").map(adopt -> new Controls(mode, adopt)));
    }

    private static Optional<XSchema> leaf(XSchema instances, String names) {
        return Schemas.below(instances, names).filter(found -> found.kind() == SchemaNode.Kind.LEAF);
    }

    /** The path of an instance's leaf {@code mode}. */
    public static Path modeAt(Path instance) {
        return instance.child("service").child("mode");
    }

    /** {@code active}, {@code suspended} or {@code detached}. */
    public String modeOf(XNode instance) {
        return text(instance, mode).orElse("active");
    }

    public boolean adopts(XNode instance) {
        return text(instance, adopt).filter("true"::equals).isPresent();
    }

    private static Optional<String> text(XNode instance, XSchema leaf) {
        return Optional.ofNullable(instance.firstChild(requireNonNull(leaf.parent())))
                .map(container -> container.firstChild(leaf))
                .map(XNode::text);
    }
}
