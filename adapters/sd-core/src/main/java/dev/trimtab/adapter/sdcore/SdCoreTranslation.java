package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.EffectAnalyzer;
import dev.trimtab.adapter.kit.objects.Combination;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.Omissions;
import dev.trimtab.adapter.kit.objects.ProxyLeaves;
import dev.trimtab.adapter.kit.objects.Translation;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.Wanted;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Says which objects the cores and user planes of an enterprise must hold for a configuration of the Aether 2.1 model, site by site.
 *
 * <p>A slice becomes a network slice of its site's 5G or 4G core, a device group for each group that may use it, and a slice of
 * its user plane. A site without the endpoint of a core has nothing there yet, and that is no error: sites are written down
 * before they are built. {@link NotSent} has what SD-Core does not get.
 */
public final class SdCoreTranslation implements Translation {
    /** What the webconsole takes as a name. */
    private static final Pattern NAME = Pattern.compile("[a-zA-Z][a-zA-Z0-9-_]{1,255}");

    static final String ISOLATED = "trimtab-aether:isolated";

    /** The target's adapters; some of them send what SD-Core's does not. */
    private final Set<String> adapters;

    /** The target's name; sites of several targets may have one name and one AMF. */
    private final String owner;

    public SdCoreTranslation() {
        this("", Set.of());
    }

    private SdCoreTranslation(String owner, Set<String> adapters) {
        this.owner = owner;
        this.adapters = adapters;
    }

    @Override
    public Translation forTarget(TargetId target, Set<String> adapters) {
        return new SdCoreTranslation(target.value(), adapters);
    }

    @Override
    public Optional<EffectAnalyzer> effectAnalyzer() {
        return Optional.of(new CoreLosses());
    }

    @Override
    public boolean isAllOrNothing() {
        return true;
    }

    @Override
    public List<ConfigNode> parts(ConfigNode configuration) {
        return configuration.list("onf-site:site", "site-id");
    }

    @Override
    public void translate(ConfigNode configuration, ConfigNode site, Wanted wanted) {
        NotSent.ofSite(site, adapters);
        Map<URI, Set<String>> admitted = new HashMap<>();
        for (ConfigNode slice : site.list("slice", "slice-id")) {
            try {
                NotSent.ofIsolation(slice);
                Optional<URI> core = coreOf(site, slice);
                Optional<URI> home =
                        core.isPresent() || adapters.contains(UserPlaneAdapter.NAME) ? core : userPlane(site, slice);
                if (core.isEmpty()) {
                    NotSent.ofSliceWithoutCore(site, slice, groups(site, slice));
                }
                if (home.isPresent()) {
                    Set<String> imsis = new SliceTranslation(configuration, site, slice, home.get(), wanted, adapters)
                            .translate(core.isPresent());
                    admitted.computeIfAbsent(home.get(), _ -> new TreeSet<>()).addAll(imsis);
                }
            } catch (UntranslatableException e) {
                wanted.refuse(places(site, slice), e);
            }
        }
        admitted.forEach((core, imsis) -> addRegistrations(site, core, imsis, wanted));
        SimCards.addKeys(site, wanted);
    }

    @Override
    public boolean isConfidential(JsonNode configuration) {
        return SimCards.hasSecrets(configuration);
    }

    /** Adds registrations only for the site's 5G core, and only if the site names its AMF. */
    private void addRegistrations(ConfigNode site, URI core, Set<String> imsis, Wanted wanted) {
        ConfigNode service = site.container("connectivity-service").container("core-5g");
        try {
            if (service.has(Registrations.ENDPOINT)
                    && endpoint(site, service, "endpoint").equals(Optional.of(core))) {
                URI amf = endpoint(site, service, Registrations.ENDPOINT).orElseThrow();
                var key = new ObjectKey(Kinds.REGISTRATIONS, amf, owner + "/" + site.key("site-id"));
                wanted.add(new WantedObject(
                        key,
                        core,
                        service.path(),
                        Registrations.body(core, imsis, SimCards.withdrawn(site.unaccounted()))));
            }
        } catch (UntranslatableException e) {
            wanted.refuse(core, e);
        }
    }

    @Override
    public void combine(Combination all) {
        SharedInventory.settle(all);
        SliceMeters.settle(all);
        Collisions.tell(all);
        CardOwners.settle(all);
        SharedBySlice.settle(all);
        GroupLimits.settle(all);
        OverlappingPools.tell(all);
        RuleRoom.settle(all);
        LiveSessions.tell(all);
    }

    @Override
    public Omissions omissions() {
        return NotSent.omissions();
    }

    @Override
    public ObjectNode state(TargetId target, ConfigNode configuration, Map<URI, JsonNode> reports) {
        return SiteStates.of(target, configuration, reports);
    }

    /** The nodes that objects at a core are made from for one slice. */
    private static List<Path> places(ConfigNode site, ConfigNode slice) {
        List<Path> places = new ArrayList<>(List.of(slice.path()));
        for (ConfigNode member : slice.list("device-group", "device-group")) {
            places.add(site.path()
                    .child(new PathElement("device-group", Map.of("device-group-id", member.key("device-group")))));
        }
        return places;
    }

    /** Translates one slice for its core. */
    private record SliceTranslation(
            ConfigNode configuration,
            ConfigNode site,
            ConfigNode slice,
            URI home,
            Wanted wanted,
            Set<String> adapters) {

        /**
         * Answers the IMSIs that the slice admits.
         *
         * @param hasCore whether home is a core; it is the user plane otherwise
         */
        Set<String> translate(boolean hasCore) {
            Set<String> imsis = new HashSet<>();
            places(site, slice).forEach(place -> wanted.serve(home, place));
            try {
                List<ConfigNode> groups = groups(site, slice);
                if (hasCore) {
                    for (ConfigNode group : groups) {
                        ObjectNode body = DeviceGroups.body(configuration, site, group);
                        add(Kinds.DEVICE_GROUP, home, group.text("device-group-id"), group, body);
                        imsis.addAll(Bodies.imsis(body));
                    }
                    OwnPools.tell(site, slice, groups);
                    add(Kinds.NETWORK_SLICE, home, NetworkSlices.body(configuration, site, slice, groups));
                }
                Optional<URI> userPlane = userPlane(site, slice);
                if (userPlane.isPresent() && adapters.contains(UserPlaneAdapter.NAME)) {
                    NotSent.leaveToOthers(slice, "mbr");
                } else if (userPlane.isPresent()) {
                    add(
                            Kinds.USER_PLANE_SLICE,
                            userPlane.get(),
                            UserPlaneSlices.body(site, slice, hasCore ? groups : List.of()));
                }
                if (hasCore) {
                    NotSent.ofSlice(slice, userPlane.isPresent(), adapters);
                }
            } catch (UntranslatableException e) {
                wanted.refuse(home, e);
            }
            return imsis;
        }

        private void add(ObjectKind kind, URI endpoint, ObjectNode body) throws UntranslatableException {
            add(kind, endpoint, slice.text("slice-id"), slice, body);
        }

        private void add(ObjectKind kind, URI endpoint, String name, ConfigNode origin, ObjectNode body)
                throws UntranslatableException {
            checkName(origin.path(), name);
            wanted.add(new WantedObject(new ObjectKey(kind, endpoint, name), home, origin.path(), body));
        }
    }

    /** The groups that may use the slice now. */
    static List<ConfigNode> groups(ConfigNode site, ConfigNode slice) throws UntranslatableException {
        List<ConfigNode> groups = new ArrayList<>();
        for (ConfigNode member : slice.list("device-group", "device-group")) {
            if (member.isOn("enable")) {
                groups.add(site.entry("device-group", "device-group-id", member, "device-group"));
            }
        }
        return groups;
    }

    /** The core that serves a slice; empty if its site has none for it. */
    static Optional<URI> coreOf(ConfigNode site, ConfigNode slice) throws UntranslatableException {
        Optional<URI> own = ownCore(site, slice);
        return own.isPresent() ? own : endpoint(site, core(site, slice), "endpoint");
    }

    private static ConfigNode core(ConfigNode site, ConfigNode slice) {
        String generation = slice.optionalText("connectivity-service").orElse("5g");
        return site.container("connectivity-service").container("core-" + generation);
    }

    /** The core that was deployed for this slice alone. */
    static Optional<URI> ownCore(ConfigNode site, ConfigNode slice) throws UntranslatableException {
        return endpoint(site, slice.container(ISOLATED), "core-endpoint");
    }

    static Optional<URI> userPlane(ConfigNode site, ConfigNode slice) throws UntranslatableException {
        return slice.has("upf")
                ? endpoint(site, site.entry("upf", "upf-id", slice, "upf"), "config-endpoint")
                : Optional.empty();
    }

    /** The address in a leaf, with the site's proxy and without a slash at its end; empty if there is none. */
    static Optional<URI> endpoint(ConfigNode site, ConfigNode holder, String leaf) throws UntranslatableException {
        if (!holder.has(leaf)) {
            return Optional.empty();
        }
        String text = holder.text(leaf).replaceFirst("/+$", "");
        Path path = holder.path().child(leaf.replaceFirst(".*:", ""));
        try {
            URI endpoint = new URI(text);
            if (endpoint.getHost() != null
                    && String.valueOf(endpoint.getScheme()).matches("https?")) {
                return Optional.of(ProxyLeaves.AETHER_SITE.route(site, endpoint));
            }
        } catch (URISyntaxException e) {
            throw new UntranslatableException(path, text, "is not a URI: " + e.getReason());
        }
        throw new UntranslatableException(path, text, "is not the address of an HTTP server");
    }

    static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    static void checkName(Path path, String name) throws UntranslatableException {
        if (!isName(name)) {
            throw new UntranslatableException(
                    path, name, "SD-Core takes names of two characters or more of [a-zA-Z0-9-_]");
        }
    }
}
