package dev.trimtab.feature.telemetry.link;

import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.Setting;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@code /system/telemetry/link}.
 *
 * @param server empty if only some sites have a log server
 */
record Link(
        String name,
        String title,
        String model,
        RulePattern path,
        @Setting(Setting.SELF) LinkTemplate template,
        String server,
        @Nullable RulePattern serverFrom,
        List<Site> sites) {

    record Site(TargetId target, RulePattern path, String server) {}

    record Section(List<Link> links) {}

    /** The root, list or container in a model; empty if the link is not for this model. */
    Optional<SchemaNode> node(LoadedModel other) {
        return path.node(other)
                .filter(node -> other.id().name().equals(model)
                        && node.kind() != SchemaNode.Kind.LEAF
                        && node.kind() != SchemaNode.Kind.LEAF_LIST);
    }

    /** The server of the most specific site that has the object, or else the common one. */
    String server(TargetId target, Path object) {
        return sites.stream()
                .filter(site -> site.target().equals(target) && site.path().covers(object))
                .min(Comparator.comparing(Site::path, RulePattern.BY_WEIGHT))
                .map(Site::server)
                .orElse(server);
    }

    Stream<RulePattern> leaves() {
        return Stream.concat(template.leaves(), Stream.ofNullable(serverFrom));
    }

    /** Whether each object of the link has one instance of a leaf, which is not secret. */
    boolean canUse(RulePattern leaf, LoadedModel other) {
        return leaf.in(other)
                .filter(node -> !node.isSecret() && !node.isInSecretList())
                .filter(node -> lists(node).allMatch(list -> new RulePattern(list.path()).covers(path.path())))
                .isPresent();
    }

    /** The lists at and above a node. */
    static Stream<SchemaNode> lists(SchemaNode node) {
        return Stream.iterate(node, Objects::nonNull, SchemaNode::parent)
                .filter(one -> one.kind() == SchemaNode.Kind.LIST);
    }
}
