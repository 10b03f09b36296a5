package dev.trimtab.adapter.provisioning.configrepo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The two files that users of Aether OnRamp edit. */
final class OnRamp {
    private static final List<String> GROUPS =
            List.of("master", "worker", "gnbsim", "oai", "ueransim", "srsran", "ocudu", "oscric", "n3iwf");

    /** Each leaf of the container {@code onramp} with its key in {@code vars/main.yml}. */
    private static final List<Map.Entry<String, String>> KEYS = List.of(
            Map.entry("helm-version", "k8s.helm.version"),
            Map.entry("standalone", "core.standalone"),
            Map.entry("data-interface", "core.data_iface"),
            Map.entry("ran-subnet", "core.ran_subnet"),
            Map.entry("chart", "core.helm.chart_ref"),
            Map.entry("chart-version", "core.helm.chart_version"),
            Map.entry("amf-address", "core.amf.ip"),
            Map.entry("upf-mode", "core.upf.mode"),
            Map.entry("access-subnet", "core.upf.access_subnet"),
            Map.entry("core-subnet", "core.upf.core_subnet"));

    private OnRamp() {}

    static void write(Site site, ConfigNode cluster, Output output) throws UntranslatableException {
        String folder = "onramp/" + cluster.key("name") + "/";
        output.part(folder + InventoryMerge.NAME, hosts(site, cluster));
        ObjectNode variables = variables(cluster);
        if (!variables.isEmpty()) {
            output.part(folder + "vars/main.yml", variables);
        }
    }

    /** See {@link InventoryMerge#merge}. */
    private static ObjectNode hosts(Site site, ConfigNode cluster) {
        ConfigNode ssh = cluster.container("ssh");
        ObjectNode login = Members.object();
        ssh.optionalText("user").ifPresent(user -> login.put("ansible_user", user));
        ssh.optionalText("private-key-file").ifPresent(file -> login.put("ansible_ssh_private_key_file", quoted(file)));
        List<ConfigNode> nodes = cluster.list("node", "name");
        Optional<ConfigNode> server =
                nodes.stream().filter(OnRamp::wantsToServe).findFirst();
        ObjectNode inventory = Members.object();
        for (ConfigNode node : nodes) {
            if (wantsToServe(node) && !server.equals(Optional.of(node))) {
                node.differs(
                        "role",
                        "worker",
                        "OnRamp makes a separate cluster of each server, so "
                                + server.orElseThrow().key("name") + " is the only one.");
            }
            if (site.host(node).ip().isEmpty()) {
                node.differs(
                        site.host(node).fullName(),
                        "OnRamp gives RKE2 this name as the node's IP address. Give the machine an address.");
            }
            inventory
                    .withObjectProperty("hosts")
                    .putObject(node.key("name"))
                    .put("ansible_host", site.host(node).sshHost())
                    .setAll(login);
        }
        for (String group : GROUPS) {
            ArrayNode members = inventory.withObjectProperty("groups").putArray(group + "_nodes");
            nodes.stream()
                    .filter(node -> isIn(node, server.equals(Optional.of(node)), group))
                    .forEach(node -> members.add(node.key("name")));
        }
        return inventory;
    }

    /** Ansible reads a value as a Python literal if it can, so that a file {@code 1e3} would be a number. */
    private static String quoted(String file) {
        return file.matches("[~/a-z].*") ? file : "\"'" + file + "'\"";
    }

    /** An RKE2 server runs etcd, the control plane and pods. Only the other nodes are workers. */
    private static boolean wantsToServe(ConfigNode node) {
        return !node.texts("role").equals(List.of("worker"));
    }

    private static boolean isIn(ConfigNode node, boolean isServer, String group) {
        return group.equals(isServer ? "master" : "worker")
                || node.texts("onramp-group").contains(group);
    }

    private static ObjectNode variables(ConfigNode cluster) {
        ObjectNode variables = Members.object();
        ConfigNode onramp = cluster.container("onramp");
        put(variables, "k8s.rke2.version", cluster.subtree("version"));
        KEYS.forEach(key -> put(variables, key.getValue(), onramp.subtree(key.getKey())));
        for (ConfigNode upf : onramp.list("upf", "number")) {
            String number = upf.key("number");
            String at = number.equals("0") ? "core.upf.default_upf" : "core.upf.additional_upfs." + number;
            put(variables, at + ".ip.access", upf.subtree("access-address"));
            put(variables, at + ".ip.core", upf.subtree("core-address"));
            put(variables, at + ".ue_ip_pool", upf.subtree("ue-pool"));
        }
        return variables;
    }

    private static void put(ObjectNode into, String key, JsonNode value) {
        if (value.isMissingNode()) {
            return;
        }
        int dot = key.indexOf('.');
        if (dot < 0) {
            into.set(key, value);
        } else {
            put(into.withObjectProperty(key.substring(0, dot)), key.substring(dot + 1), value);
        }
    }
}
