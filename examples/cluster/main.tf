# Runs RKE2's own installer on each node of a cluster. job.sh puts this file beside the generated variables.tf.
terraform {
  backend "local" {}
}

locals {
  config  = var.cluster_config
  servers = [for name, node in var.cluster_nodes : name if contains(node.roles, "etcd") && contains(node.roles, "controlplane")]

  # OpenTofu drops attributes that a type lacks, and only warns of undeclared variables. So the file itself is compared with what is used here.
  # The description is a note, and the cluster's labels are for register-cluster.
  given = jsondecode(file("cluster.auto.tfvars.json"))
  unused = distinct(flatten([
    tolist(setsubtract(keys(local.given), ["cluster_name", "cluster_description", "cluster_labels", "cluster_config", "cluster_nodes"])),
    tolist(setsubtract(keys(local.given.cluster_config), ["k8s_version", "k8s_pod_range", "k8s_cluster_ip_range", "cluster_domain", "kube_dns_cluster_ip", "network_plugin", "multus"])),
    [for node in local.given.cluster_nodes : tolist(setsubtract(keys(node), ["host", "user", "private_key", "roles", "labels", "taints"]))],
    [for node in local.given.cluster_nodes : [for taint in node.taints : tolist(setsubtract(keys(taint), ["key", "value", "effect"]))]],
  ]))

  # The kubelet does not start with other labels of kubernetes.io or k8s.io than these.
  kubelet_labels = "^(.*[.])?(kubelet|node)[.]kubernetes[.]io/|^kubernetes[.]io/(hostname|os|arch)$|^beta[.]kubernetes[.]io/(instance-type|os|arch)$|^(topology|failure-domain[.]beta)[.]kubernetes[.]io/(region|zone)$"
  reserved_labels = flatten([for name, node in var.cluster_nodes : [
    for key in keys(node.labels) : "${key} of ${name}" if can(regex("^(.*[.])?(kubernetes|k8s)[.]io/", key)) && !can(regex(local.kubelet_labels, key))
  ]])

  is_server = { for name, node in var.cluster_nodes : name => contains(node.roles, "etcd") || contains(node.roles, "controlplane") }
  logins = { for name, node in var.cluster_nodes : name => {
    login = node.user == null ? node.host : "${node.user}@${node.host}"
    key   = node.private_key == null ? "" : pathexpand(node.private_key)
  } }

  # What node.sh installs. CONFIG becomes the node's config.yaml.
  installs = { for name, node in var.cluster_nodes : name => {
    TYPE    = local.is_server[name] ? "server" : "agent"
    VERSION = local.config.k8s_version == null ? "" : local.config.k8s_version
    LOGIN   = local.logins[name].login
    KEY     = local.logins[name].key
    SERVERS = join("\n", [for other in local.servers : local.peers[other] if other != name])
    CONFIG = yamlencode(merge(
      {
        node-name  = name
        node-label = [for key, value in node.labels : "${key}=${value}"]
        node-taint = concat(
          [for taint in node.taints : "${taint.key}=${taint.value == null ? "" : taint.value}:${taint.effect}"],
          contains(node.roles, "worker") ? [] : ["CriticalAddonsOnly=true:NoExecute"],
        )
      },
      { for key, value in { node-ip = node.host } : key => value if can(cidrhost("${node.host}/32", 0)) },
      { for key, value in {
        tls-san                    = [node.host]
        cluster-cidr               = local.config.k8s_pod_range
        service-cidr               = local.config.k8s_cluster_ip_range
        cluster-dns                = local.config.kube_dns_cluster_ip
        cluster-domain             = local.config.cluster_domain
        cni                        = concat(local.config.multus ? ["multus"] : [], [coalesce(local.config.network_plugin, "canal")])
        disable-etcd               = !contains(node.roles, "etcd")
        disable-apiserver          = !contains(node.roles, "controlplane")
        disable-controller-manager = !contains(node.roles, "controlplane")
        disable-scheduler          = !contains(node.roles, "controlplane")
      } : key => value if local.is_server[name] },
    ))
  } }
  peers = { for name, node in var.cluster_nodes : name =>
    "${format(strcontains(node.host, ":") ? "[%s]" : "%s", node.host)} ${local.logins[name].login} ${local.logins[name].key}"
  }
}

resource "terraform_data" "checks" {
  lifecycle {
    precondition {
      condition     = length(local.unused) == 0
      error_message = "This module would ignore ${join(", ", local.unused)}."
    }
    precondition {
      condition     = length(local.reserved_labels) == 0
      error_message = "The kubelet does not start with the label ${join(", ", local.reserved_labels)}. Remove it, and set it with kubectl after the installation."
    }
    precondition {
      condition     = length(local.servers) > 0
      error_message = "The cluster ${var.cluster_name} needs a node with both roles etcd and controlplane."
    }
  }
}

# Each run visits each node, because no state can know that a machine was installed again.
resource "terraform_data" "server" {
  for_each         = toset(local.servers)
  depends_on       = [terraform_data.checks]
  input            = local.installs[each.key]
  triggers_replace = timestamp()
  provisioner "local-exec" {
    command     = "./node.sh install"
    environment = self.input
  }
}

resource "terraform_data" "other" {
  for_each         = setsubtract(keys(local.installs), local.servers)
  depends_on       = [terraform_data.server]
  input            = local.installs[each.key]
  triggers_replace = timestamp()
  provisioner "local-exec" {
    command     = "./node.sh install"
    environment = self.input
  }
}

output "login" { value = try(local.logins[local.servers[0]].login, "") }
output "key" { value = try(local.logins[local.servers[0]].key, "") }
