package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Inspector.Discovery;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Adds to a configuration the sites that NetBox has, with their tenants and device types. It changes no entry that is there, and copies
 * values as they are: the server judges them by the model. Used once.
 */
final class Importer {
    private final NetBoxSettings settings;
    private final NetBoxApi api;
    private final ClientContext context;
    private final Entry root;
    private final LeftOut leftOut = new LeftOut();

    Importer(NetBoxSettings settings, NetBoxApi api, ClientContext context, JsonNode present) {
        this.settings = settings;
        this.api = api;
        this.context = context;
        this.root = new Entry(present.deepCopy(), Path.ROOT);
    }

    Discovery run() throws BackendException {
        List<JsonNode> sites = sites();
        Map<Long, JsonNode> tenants = api.list(Kind.TENANT.path(), "id", ids(sites, "tenant")).stream()
                .collect(Collectors.toMap(NetBoxApi::id, tenant -> tenant));
        Map<Long, Entry> configured = new HashMap<>();
        root.list(NetBoxTranslation.SITES)
                .forEach(entry -> context.identifier(Kind.SITE.key(api.url(), entry.text("name")))
                        .ifPresent(id -> configured.put(id.asLong(), entry)));
        List<SiteImport> imports = new ArrayList<>();
        for (JsonNode site : sites) {
            Optional<Entry> known = Optional.ofNullable(configured.get(NetBoxApi.id(site)))
                    .or(() ->
                            root.find(NetBoxTranslation.SITES, site.path("slug").asText()));
            Entry entry = known.orElseGet(
                    () -> site(site, tenants.get(site.at("/tenant/id").asLong())));
            imports.add(new SiteImport(
                    api, new Finder(api, context), leftOut, entry, NetBoxApi.id(site), known.isPresent()));
        }
        deviceTypes(imports);
        for (SiteImport site : imports) {
            site.run(root);
        }
        return new Discovery(root.json(), leftOut.all(), Set.of("mac-address", "public-address", "block", "location"));
    }

    private List<JsonNode> sites() throws BackendException {
        if (settings.importSites().isEmpty()) {
            return api.all(Kind.SITE.path());
        }
        List<JsonNode> sites = api.list(Kind.SITE.path(), "slug", settings.importSites());
        for (String slug : settings.importSites()) {
            if (sites.stream().noneMatch(site -> site.path("slug").asText().equals(slug))) {
                throw new BackendRefusedException(
                        "NetBox has no site '" + slug + "', which the option import-sites names");
            }
        }
        return sites;
    }

    private static List<Long> ids(List<JsonNode> objects, String field) {
        return objects.stream()
                .filter(object -> object.hasNonNull(field))
                .map(object -> NetBoxApi.id(object.path(field)))
                .toList();
    }

    private Entry site(JsonNode site, @Nullable JsonNode tenant) {
        String organisation = tenant == null
                ? NetBoxTranslation.NO_TENANT
                : tenant.path("slug").asText();
        if (root.find(NetBoxTranslation.ORGANISATIONS, organisation).isEmpty()) {
            Entry entry = tenant == null
                    ? root.add(NetBoxTranslation.ORGANISATIONS, organisation)
                    : named(NetBoxTranslation.ORGANISATIONS, tenant);
            entry.json().put("domain", settings.importDomain());
        }
        return named(NetBoxTranslation.SITES, site)
                .set("organisation", TextNode.valueOf(organisation))
                .copy("location", site, "physical_address");
    }

    private Entry named(String list, JsonNode object) {
        Entry entry = root.add(list, object.path("slug").asText()).described(object);
        return object.path("name").equals(object.path("slug")) ? entry : entry.copy("display-name", object, "name");
    }

    private void deviceTypes(List<SiteImport> sites) throws BackendException {
        Map<String, List<Set<Port>>> devices = new TreeMap<>();
        for (SiteImport site : sites) {
            site.portsOfNewDevices((type, ports) ->
                    devices.computeIfAbsent(type, _ -> new ArrayList<>()).add(ports));
        }
        devices.keySet()
                .removeIf(
                        slug -> root.find(NetBoxTranslation.DEVICE_TYPES, slug).isPresent());
        List<JsonNode> types = api.list(Kind.DEVICE_TYPE.path(), "slug", devices.keySet());
        for (JsonNode type : leftOut.uniquelyNamed(root, NetBoxTranslation.DEVICE_TYPES, Kind.DEVICE_TYPE, types)) {
            String slug = type.path("slug").asText();
            Entry entry = root.add(NetBoxTranslation.DEVICE_TYPES, slug)
                    .set("manufacturer", type.at("/manufacturer/name"))
                    .copy("model", type, "model")
                    .copy("part-number", type, "part_number")
                    .copy("height", type, "u_height")
                    .described(type);
            for (Port port : usualPorts(devices.getOrDefault(slug, List.of()))) {
                entry.add("interface", port.name())
                        .json()
                        .put("type", port.type())
                        .put("management-only", port.isManagementOnly());
            }
        }
    }

    /** In the model, all devices of a type have the same ports. These are the ones with which the most devices and ports can be taken. */
    private static Set<Port> usualPorts(List<Set<Port>> devices) {
        return devices.stream()
                .distinct()
                .max(Comparator.comparingLong(ports -> (ports.size() + 1)
                        * devices.stream()
                                .filter(other -> other.containsAll(ports))
                                .count()))
                .orElse(Set.of());
    }
}
