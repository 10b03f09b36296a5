package dev.trimtab.feature.services.render;

import dev.trimtab.core.candidate.Renderer;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.engine.schema.PathExpansion;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.engine.xpath.XSchema;
import dev.trimtab.engine.xpath.XTree;
import dev.trimtab.feature.services.template.Schemas;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;

/** The configurations of one moment, as expressions read them. Not thread-safe. */
final class Inputs {
    private final Function<TargetId, Optional<Renderer.Configuration>> configurations;
    private final Map<TargetId, XTree> trees = new HashMap<>();

    Inputs(Function<TargetId, Optional<Renderer.Configuration>> configurations) {
        this.configurations = configurations;
    }

    XNode root(TargetId target) {
        return trees.computeIfAbsent(
                        target,
                        _ -> configurations
                                .apply(target)
                                .map(one -> new XTree(one.served().validator().schema(), one.root()))
                                .orElseThrow(() -> Targets.notFound(target)))
                .root();
    }

    /** The entries of a list below the entries that {@code prefix} names. */
    List<XNode> entries(TargetId target, XSchema list, Prefix prefix) {
        List<XNode> found = List.of(root(target));
        Iterator<NodeIdentifierWithPredicates> keys = prefix.keys().iterator();
        for (XSchema step : Schemas.line(list)) {
            NodeIdentifierWithPredicates key = Schemas.isList(step) && keys.hasNext() ? keys.next() : null;
            found = found.stream()
                    .flatMap(at -> key == null ? at.children(step).stream() : Stream.ofNullable(at.entry(step, key)))
                    .toList();
        }
        return found;
    }

    /** The same for several prefixes, each entry once. */
    Set<XNode> entries(TargetId target, XSchema list, Set<Prefix> prefixes) {
        Set<XNode> found = new LinkedHashSet<>();
        prefixes.forEach(prefix -> found.addAll(entries(target, list, prefix)));
        return found;
    }

    static Path path(XNode node) {
        XNode parent = node.parent();
        if (parent == null) {
            return Path.ROOT;
        }
        SchemaNode schema = node.schema().node();
        return node.stored() instanceof MapEntryNode entry
                ? path(parent).child(PathExpansion.element(schema, entry.name()))
                : path(parent).child(PathResolver.pathName(schema));
    }
}
