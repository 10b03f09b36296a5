package dev.trimtab.adapter.provisioning.configrepo;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.util.Comparator;

/** A cluster as variables, with the same names for Terraform and Ansible. */
final class ClusterVariables {
    private ClusterVariables() {}

    static ObjectNode of(Site site, ConfigNode cluster) throws UntranslatableException {
        ObjectNode variables = Members.object().put("cluster_name", cluster.key("name"));
        cluster.optionalText("description").ifPresent(text -> variables.put("cluster_description", text));
        variables.set("cluster_labels", Members.labels(cluster));
        ObjectNode config = variables.putObject("cluster_config");
        cluster.optionalText("version").ifPresent(version -> config.put("k8s_version", version));
        config.put("k8s_pod_range", cluster.text("pod-range"))
                .put("k8s_cluster_ip_range", cluster.text("service-range"))
                .put("cluster_domain", cluster.text("domain"))
                .put("kube_dns_cluster_ip", cluster.text("dns-address"));
        Members.copy(cluster, config, "network-plugin", "multus");
        ObjectNode nodes = variables.putObject("cluster_nodes");
        for (ConfigNode node : cluster.list("node", "name")) {
            nodes.set(node.key("name"), node(node, site.host(node).sshHost(), cluster.container("ssh")));
        }
        if (cluster.text("installer").equals("cloud")) {
            Members.copy(
                    cluster.container("cloud"),
                    variables.putObject("cluster_cloud"),
                    "provider",
                    "project",
                    "region",
                    "machine-type",
                    "node-count");
        }
        return variables;
    }

    private static ObjectNode node(ConfigNode node, String host, ConfigNode ssh) {
        ObjectNode entry = Members.copy(ssh, Members.object().put("host", host), "user");
        ssh.optionalText("private-key-file").ifPresent(file -> entry.put("private_key", file));
        entry.set("roles", Members.array(node.texts("role").stream().sorted().toList()));
        entry.set("labels", Members.labels(node));
        ArrayNode taints = entry.putArray("taints");
        node.entries("taint", "name", "effect").stream()
                .sorted(Comparator.comparing(taint -> taint.key("name") + " " + taint.key("effect")))
                .forEach(taint ->
                        Members.copy(taint, taints.addObject().put("key", taint.key("name")), "value", "effect"));
        return entry;
    }
}
