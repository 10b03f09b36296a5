#!/usr/bin/env bash
# Stands in for ssh, and for a machine with RKE2's installer. It runs the script on its input, with the machine's files in MACHINES/HOST.
# In place of the server, the node of node.sh starts with the ranges of config.yaml. A node that joins only has its token checked.
# shellcheck disable=SC2329 # the script calls the functions
set -euo pipefail
while [ "$1" != -- ]; do shift; done
export machine=$MACHINES/${2#*@}
[ -d "$machine" ] || { echo "ssh: connect to host ${2#*@} port 22: No route to host" >&2; exit 255; }

setting() { sed -nE "s/^\"?$1\"?: \"?([^\"]*)\"?$/\1/p" "$machine/etc/rancher/rke2/config.yaml"; }

# shellcheck disable=SC2016 # the installer expands them
curl() { echo 'echo "$INSTALL_RKE2_TYPE $INSTALL_RKE2_VERSION" >>"$machine/installations"'; }

systemctl() {
    local data=$machine/var/lib/rancher/rke2 server
    case $*:$(setting server 2>/dev/null) in
        is-active*) [ -e "$machine/active" ] ;;
        enable*) ;;
        'restart rke2-server:')
            echo "$(setting cluster-cidr) $(setting service-cidr)" >"$NODE_START"
            timeout 600 sh -c "until kubectl --kubeconfig '$KUBECONFIG' get storageclass local; do sleep 1; done" >/dev/null 2>&1
            mkdir -p "$data"/{bin,server}
            ln -s "$(command -v kubectl)" "$data/bin"
            cp "$KUBECONFIG" "$machine/etc/rancher/rke2/rke2.yaml"
            echo "K10$(openssl rand -hex 32)::server:$(openssl rand -hex 16)" >"$data/server/node-token"
            touch "$machine/active"
            ;;
        restart*)
            server=$(setting server | sed 's|^https://\(.*\):9345$|\1|')
            [ "$(setting token)" = "$(<"$MACHINES/$server/var/lib/rancher/rke2/server/node-token")" ]
            [ "$2" = rke2-agent ] || { mkdir -p "$data" && ln -s "$MACHINES/$server/var/lib/rancher/rke2/"{bin,server} "$data"; }
            touch "$machine/active"
            ;;
        *) return 1 ;;
    esac
}

export -f setting curl systemctl
sed -E "s#/(etc|var/lib)/rancher/#$machine&#g" | "${@:4}" # without sudo
