package dev.trimtab.feature.telemetry.dial;

import dev.trimtab.connections.proxy.ProxiedUri;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.LeafValues;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;

/**
 * The Prometheus that a target names for one of its sites.
 *
 * @param url as its users wrote it
 * @param proxy the name of the site's proxy; empty for none
 */
record SitePrometheus(TargetId target, String url, String proxy, List<String> noProxy) {
    /** Empty if the leaf has no value. The nearest node above it with a {@code proxy} gives the proxy and {@code no-proxy}. */
    static Optional<SitePrometheus> at(RulePattern leaf, TargetView view) {
        var all = new VisibleTarget(view, Visibility.ALL);
        return LeafValues.of(leaf, all).stream()
                .findFirst()
                .map(url -> of(url.text(), leaf.path().parent(), all));
    }

    private static SitePrometheus of(String url, Path node, VisibleTarget all) {
        TargetId target = all.view().snapshot().target();
        List<LeafValues.Found> proxy = LeafValues.of(new RulePattern(node.child("proxy")), all);
        if (!proxy.isEmpty()) {
            return new SitePrometheus(target, url, proxy.getFirst().text(), texts(node.child("no-proxy"), all));
        }
        return node.isRoot() ? new SitePrometheus(target, url, "", List.of()) : of(url, node.parent(), all);
    }

    private static List<String> texts(Path leafList, VisibleTarget all) {
        return new RulePattern(leafList)
                .node(all.model()).filter(node -> node.kind() == SchemaNode.Kind.LEAF_LIST).stream()
                        .flatMap(_ -> all.find(leafList, Content.CONFIG, false).stream())
                        .flatMap(match -> ((LeafSetNode<?>) match.node()).body().stream())
                        .map(entry -> entry.body().toString())
                        .sorted()
                        .toList();
    }

    /** The URL with its proxy; empty unless it is plain HTTP or HTTPS. */
    Optional<URI> address() {
        try {
            URI address = URI.create(url.replaceFirst("/+$", ""));
            return ProxiedUri.atSite(address).toString().matches("https?://[^@?#]{1,1024}")
                            && (proxy.isEmpty() || ProxiedUri.isName(proxy))
                    ? Optional.of(ProxiedUri.of(address, proxy, noProxy))
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** An invalid URL may have a password. */
    @Override
    public String toString() {
        return address().map(URI::toString).orElse("an invalid URL");
    }
}
