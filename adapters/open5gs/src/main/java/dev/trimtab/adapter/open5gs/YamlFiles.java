package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.net.InetAddresses;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.plugin.aether.v2_1.Ipv4Range;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the YAML files of Open5GS need for a site: its network, slices, tracking areas and pools. Source: {@code configs/open5gs} there. */
final class YamlFiles {
    private final ConfigNode site;
    private final String plmn;

    private YamlFiles(ConfigNode site) {
        this.site = site;
        ConfigNode network = site.container("imsi-definition");
        this.plmn = "plmn_id: {mcc: %s, mnc: %s}".formatted(quoted(network.key("mcc")), quoted(network.key("mnc")));
    }

    /** The text for each file, by the name of its network function. Nothing for a site without slices. */
    static ObjectNode of(ConfigNode site, Core core) {
        ObjectNode files = JsonNodeFactory.instance.objectNode();
        if (!site.has("slice")) {
            return files;
        }
        var yaml = new YamlFiles(site);
        List<String> slices = yaml.slices();
        if (!slices.isEmpty()) {
            String supported = "{%s, s_nssai: %s}".formatted(yaml.plmn, slices);
            files.put("amf", "amf:\n" + list("tai", yaml.areas()) + list("plmn_support", List.of(supported)));
            files.put(
                    "nssf",
                    "nssf:\n  sbi:\n    client:\n      nsi: # each with the uri of your NRF\n"
                            + slices.stream()
                                    .map(slice -> "        - s_nssai: " + slice + "\n")
                                    .collect(Collectors.joining()));
        }
        if (core.databases().containsKey("4g") && !yaml.areas().isEmpty()) {
            files.put("mme", "mme:\n" + list("tai", yaml.areas()));
        }
        return files.put("smf", "smf:\n" + list("session", yaml.pools(true)) + yaml.smf())
                .put("upf", "upf:\n" + list("session", yaml.pools(false)));
    }

    private List<String> slices() {
        return site.list("slice", "slice-id").stream()
                .filter(slice -> Service.generation(slice).equals("5g"))
                .map(slice -> {
                    int sd = Integer.parseInt(slice.key("sd"), 16);
                    return "{sst: %d%s}"
                            .formatted(
                                    Integer.parseInt(slice.key("sst"), 16),
                                    sd == Session.NO_SD ? "" : ", sd: \"%06x\"".formatted(sd));
                })
                .distinct()
                .toList();
    }

    private List<String> areas() {
        List<Integer> codes = site.list("small-cell", "small-cell-id").stream()
                .filter(cell -> cell.isOn("enable"))
                .map(cell -> Integer.parseInt(cell.key("tac"), 16))
                .distinct()
                .sorted()
                .toList();
        return codes.isEmpty() ? List.of() : List.of("{%s, tac: %s}".formatted(plmn, codes));
    }

    private List<ConfigNode> domains() {
        return site.list("ip-domain", "ip-domain-id");
    }

    /** Two entries with one subnet would give out each address twice, so DNNs that share a subnet get one entry without a DNN. */
    private List<String> pools(boolean withRange) {
        Map<String, List<ConfigNode>> subnets = domains().stream()
                .collect(Collectors.groupingBy(domain -> domain.key("subnet"), TreeMap::new, Collectors.toList()));
        List<String> pools = new ArrayList<>();
        subnets.forEach((subnet, domains) -> {
            List<String> dnns = values(domains, "dnn");
            List<String> ranges = domains.stream()
                    .map(domain -> domain.container(Unsupported.POOL_RANGE))
                    .filter(range -> withRange && range.has("first"))
                    .map(range -> quoted(range.key("first") + "-" + range.key("last")))
                    .distinct()
                    .toList();
            pools.add("{subnet: %s, gateway: %s%s%s}"
                    .formatted(
                            subnet,
                            gateway(subnet),
                            dnns.size() == 1 ? ", dnn: " + dnns.getFirst() : "",
                            ranges.isEmpty() ? "" : ", range: " + ranges));
        });
        return pools;
    }

    /** The first address, as in the samples. Without a gateway the pool would give it to a device. */
    private static String gateway(String subnet) {
        return InetAddresses.fromInteger((int) (Ipv4Range.of(subnet).first() + 1))
                .getHostAddress();
    }

    /** The SMF has one list of name servers and one MTU for all DNNs. */
    private String smf() {
        List<String> servers = Stream.of("dns-primary", "dns-secondary")
                .flatMap(leaf -> values(domains(), leaf).stream())
                .distinct()
                .toList();
        OptionalInt mtu = domains().stream()
                .filter(domain -> domain.has("mtu"))
                .mapToInt(domain -> domain.number("mtu", 0))
                .min();
        return list("dns", servers) + (mtu.isPresent() ? "  mtu: " + mtu.getAsInt() + "\n" : "");
    }

    private static List<String> values(List<ConfigNode> nodes, String leaf) {
        return nodes.stream()
                .flatMap(node -> node.optionalText(leaf).stream())
                .map(YamlFiles::quoted)
                .distinct()
                .toList();
    }

    private static String list(String name, List<String> items) {
        return items.isEmpty()
                ? ""
                : items.stream()
                        .map(item -> "    - " + item + "\n")
                        .collect(Collectors.joining("", "  " + name + ":\n", ""));
    }

    /** A JSON string is one of YAML too. */
    private static String quoted(String text) {
        return new TextNode(text).toString();
    }
}
