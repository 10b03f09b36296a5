package dev.trimtab.feature.alarms.site;

import dev.trimtab.connections.proxy.ProxiedUri;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One site of a target with the model {@code aether}, in any version, with what is reported of it. */
record Site(TargetId target, Path path, DataNode config, DataNode state) {
    static final String MODEL = "aether";

    static List<Site> all(Targets targets) {
        return targets.ofModel(MODEL).stream()
                .flatMap(view -> of(view).stream())
                .toList();
    }

    static List<Site> of(TargetView view) {
        if (!view.model().id().name().equals(MODEL)) {
            return List.of();
        }
        TargetId target = view.snapshot().target();
        DataNode config = DataNode.root(view, Content.CONFIG);
        DataNode state = DataNode.root(view, Content.STATE);
        List<Site> sites = new ArrayList<>(in(target, Path.ROOT, config, state));
        for (DataNode enterprise : config.at("enterprises").entries("enterprise")) { // version 2.0, which has no state
            var entry = new PathElement("enterprise", Map.of("enterprise-id", enterprise.text("enterprise-id")));
            sites.addAll(in(target, Path.ROOT.child("enterprises").child(entry), enterprise, DataNode.MISSING));
        }
        return sites;
    }

    private static List<Site> in(TargetId target, Path parent, DataNode config, DataNode state) {
        Map<String, DataNode> states = state.entries("site", "site-id");
        return config.entries("site").stream()
                .map(site -> new Site(
                        target,
                        parent.child(new PathElement("site", Map.of("site-id", site.text("site-id")))),
                        site,
                        states.getOrDefault(site.text("site-id"), DataNode.MISSING)))
                .toList();
    }

    Resource resource() {
        return Resource.of(target, path);
    }

    /** An entry of one of its lists, whose key is called as the list is. */
    Resource entry(String list, String id) {
        return Resource.of(
                target,
                path.child(new PathElement(list, Map.of(list.equals("sim-card") ? "sim-id" : list + "-id", id))));
    }

    /** One of its endpoints, with the proxy that it is behind. A text that is no URL stays as it is. */
    String route(String url) {
        try {
            return ProxiedUri.of(new URI(url), config.text("proxy"), config.texts("no-proxy"))
                    .toString();
        } catch (URISyntaxException _) {
            return url;
        }
    }

    /** Returns the site's name as it stands in a sentence. */
    String name() {
        return "site " + config.text("site-id") + " of " + target;
    }

    /** The groups whose devices may attach. */
    List<DataNode> servedGroups() {
        Set<String> served = config.entries("slice").stream()
                .flatMap(slice -> slice.entries("device-group").stream())
                .filter(Site::isEnabled)
                .map(group -> group.text("device-group"))
                .collect(Collectors.toSet());
        return config.entries("device-group").stream()
                .filter(group -> served.contains(group.text("device-group-id")))
                .toList();
    }

    static Stream<String> members(DataNode group) {
        return group.entries("device").stream().filter(Site::isEnabled).map(device -> device.text("device-id"));
    }

    static boolean isEnabled(DataNode entry) {
        return !entry.text("enable").equals("false");
    }
}
