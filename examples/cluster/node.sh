#!/usr/bin/env bash
# Works on the node LOGIN, with SSH and the key file KEY. No secret passes through OpenTofu or a command line.
#
#   node.sh install             installs what main.tf says in TYPE, VERSION and CONFIG. The node joins one of the SERVERS that has started.
#                               If none has, it begins a cluster, unless CREDENTIALS names existing credentials.
#   node.sh credentials FOLDER  writes the files ca.crt and token of a service account for Trimtab
#
# NODE_TIMEOUT limits each SSH session. The default is 20m.
set -euo pipefail

# as_root LOGIN: runs the script on standard input.
# systemd waits without a limit for an RKE2 that cannot start, and the job holds the lock of its state meanwhile.
as_root() {
    local limit=${NODE_TIMEOUT:-20m} status=0
    timeout --foreground "$limit" ssh -o BatchMode=yes -o StrictHostKeyChecking=accept-new ${KEY:+-i "$KEY"} -- "$1" sudo bash -euo pipefail || status=$?
    [ "$status" -ne 124 ] || echo "$1 has not finished within $limit. Run there: journalctl -u rke2-server -u rke2-agent" >&2
    return "$status"
}

case $1 in
    install)
        join='' token_file=/var/lib/rancher/rke2/server/node-token
        while [ -z "$join" ] && read -r host account key && [ -n "$host" ]; do
            token=$(KEY=$key as_root "$account" <<<"[ ! -e $token_file ] || cat $token_file")
            join=${token:+$(printf 'server: https://%s:9345\ntoken: %s' "$host" "$token")}
        done <<<"$SERVERS"
        { printf 'type=%q version=%q config=%q join=%q taken=%q\n' "$TYPE" "$VERSION" "$CONFIG" "$join" "${CREDENTIALS:-}" && cat; } <<'SCRIPT' | as_root "$LOGIN"
file=/etc/rancher/rke2/config.yaml
if systemctl is-active --quiet rke2-server rke2-agent; then
    [ "$(grep -Ev '^(server|token): ' $file)" = "$(echo "$config")" ] || { echo 'RKE2 runs here already, with another configuration' >&2; exit 1; }
    exit 0
fi
if [ -z "$join" ] && [ -n "$taken" ]; then
    echo "This would begin a new cluster, but Trimtab has credentials named $taken. Rename the cluster, or remove them if their cluster is gone." >&2
    exit 1
fi
mkdir -p "${file%/*}"
(umask 077 && echo "$config$join" >$file)
curl -fsSL https://get.rke2.io | INSTALL_RKE2_TYPE=$type INSTALL_RKE2_VERSION=$version sh -
systemctl enable "rke2-$type"
systemctl restart "rke2-$type"
SCRIPT
        ;;
    credentials)
        as_root "$LOGIN" >"$2/files" <<'SCRIPT'
k() { /var/lib/rancher/rke2/bin/kubectl --kubeconfig /etc/rancher/rke2/rke2.yaml --namespace kube-system "$@"; }
k apply -f - >&2 <<'OBJECTS'
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: trimtab}}
---
{apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token, metadata: {name: trimtab, annotations: {kubernetes.io/service-account.name: trimtab}}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: trimtab},
 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}, subjects: [{kind: ServiceAccount, name: trimtab, namespace: kube-system}]}
OBJECTS
k wait secret/trimtab --for 'jsonpath={.data.token}' --timeout 5m >&2
k get secret/trimtab --output 'jsonpath={.data.ca\.crt} {.data.token}'
SCRIPT
        cut -d ' ' -f 1 "$2/files" | base64 -d >"$2/ca.crt"
        cut -d ' ' -f 2 "$2/files" | base64 -d >"$2/token"
        ;;
esac
