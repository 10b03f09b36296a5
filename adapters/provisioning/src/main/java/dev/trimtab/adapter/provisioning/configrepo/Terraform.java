package dev.trimtab.adapter.provisioning.configrepo;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;

/** A cluster's variables, and the module that declares them. Values are JSON, in which Terraform interpolates nothing. */
final class Terraform {
    private static final ObjectWriter JSON = new ObjectMapper()
            .writer(new DefaultPrettyPrinter(Separators.createDefaultInstance()
                            .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                            .withObjectEmptySeparator("")
                            .withArrayEmptySeparator(""))
                    .withObjectIndenter(new DefaultIndenter("  ", "\n"))
                    .withArrayIndenter(new DefaultIndenter("  ", "\n")));

    private static final String VARIABLES = "# " + Output.NOTICE + """

            variable "cluster_name" {
              description = "Name of the cluster."
              type        = string
            }

            variable "cluster_description" {
              description = "A note for people."
              type        = string
              default     = null
            }

            variable "cluster_labels" {
              description = "Labels of the cluster."
              type        = map(string)
            }

            variable "cluster_config" {
              description = "Kubernetes version and networking."
              type = object({
                k8s_version          = optional(string)
                k8s_pod_range        = string
                k8s_cluster_ip_range = string
                cluster_domain       = string
                kube_dns_cluster_ip  = string
                network_plugin       = optional(string)
                multus               = bool
              })
            }

            variable "cluster_nodes" {
              description = "The nodes by name. private_key is the path of a file."
              type = map(object({
                host        = string
                user        = optional(string)
                private_key = optional(string)
                roles       = list(string)
                labels      = map(string)
                taints      = list(object({ key = string, value = optional(string), effect = string }))
              }))
            }

            variable "cluster_cloud" {
              description = "Where a public cloud runs the cluster. Null on bare metal."
              type = object({
                provider     = string
                project      = optional(string)
                region       = string
                machine_type = optional(string)
                node_count   = number
              })
              default = null
            }
            """;

    private Terraform() {}

    static void write(Site site, ConfigNode cluster, Output output) throws UntranslatableException {
        String folder = "terraform/" + cluster.key("name") + "/";
        output.file(folder + "variables.tf", VARIABLES);
        try {
            output.file(
                    folder + "cluster.auto.tfvars.json",
                    JSON.writeValueAsString(ClusterVariables.of(site, cluster)) + "\n");
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree of JSON cannot be written", e);
        }
    }
}
