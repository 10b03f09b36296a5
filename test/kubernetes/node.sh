#!/usr/bin/env bash
# Starts a Kubernetes node whose pods really run, runs a command beside it, and removes the node. See ADR 149.
#
#   test/kubernetes/node.sh [--later] COMMAND...
#
# With --later, Kubernetes starts when the command writes the ranges of pods and services, as one line, to the file NODE_START.
# The command finds kubectl, helm and crane on its PATH, an administrator in KUBECONFIG, a registry at NODE_ADDRESS:5000 that the node
# knows as localhost:5000, and a folder to write to in TMPDIR. `test/tools/install.sh kubernetes-node` installs the programs.
#
# The node stays inside its own namespaces, its own folder, and children of this script's cgroups. It has no default route, and changes no
# setting of the host. If the system refuses one of these, the last line says why, and the exit code is 77.
set -euo pipefail
here=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
tools=$(readlink -f "${TRIMTAB_TOOLS:-$here/../../.tools}")

refused() {
    echo "skipped: $1" >&2
    exit 77
}

# Prints the controllers of each hierarchy of cgroups, with the folder of this process in it.
own_cgroups() {
    local controllers path mount
    while IFS=: read -r _ controllers path; do
        mount=${controllers#name=}
        echo "${controllers:-unified} /sys/fs/cgroup/${mount:-unified}${path%/}"
    done </proc/self/cgroup
}

make_cgroups() {
    local controllers parent
    while read -r controllers parent; do
        mkdir "$parent/${work##*/}" || refused "no child of the cgroup $parent can be made"
        cgroups+=("$parent/${work##*/}")
        if [ "$controllers" = cpuset ]; then
            cp "$parent"/cpuset.{cpus,mems} "${cgroups[-1]}" ||
                refused "the child of the cgroup $parent gets no processors"
        fi
    done < <(own_cgroups)
}

# The end of process 1 of the namespace ends all its processes, mounts and interfaces. A cgroup is busy until its processes are gone.
# shellcheck disable=SC2329 # the trap calls it
remove_node() {
    local cgroup deadline=$((SECONDS + 60))
    [ -z "$node" ] || { kill -KILL "$node" && wait "$node"; } 2>/dev/null || true
    for cgroup in "${cgroups[@]}"; do
        until find "$cgroup" -depth -type d -exec rmdir {} + 2>/dev/null; do
            [ "$SECONDS" -lt "$deadline" ] || { echo "the cgroup $cgroup cannot be removed" >&2; exit 1; }
            sleep 0.2
        done
    done
    rm -rf --one-file-system "$work"
}

[ $# -gt 0 ] || { echo 'usage: node.sh [--later] COMMAND...' >&2; exit 2; }
[ "$(id -u)" = 0 ] || refused 'a Kubernetes node needs root'
[ -x "$tools/bin/containerd" ] || refused 'containerd is not installed'
# With version 2, the controllers of a child have to be enabled in its parent, which is a setting of the host.
[ -d /sys/fs/cgroup/memory ] || refused 'the node needs cgroups of version 1'
namespaces=(unshare --cgroup --mount --net --pid --uts --ipc --fork --kill-child --mount-proc --propagation private)
"${namespaces[@]}" true || refused 'the system refuses new namespaces'

work=$(mktemp -d -t trimtab-node.XXXXXX)
cgroups=() node=''
trap remove_node EXIT
trap 'exit 143' INT TERM HUP
make_cgroups
own_cgroups | cut -d ' ' -f 1 >"$work/hierarchies"
(
    for cgroup in "${cgroups[@]}"; do
        echo "$BASHPID" >"$cgroup/cgroup.procs" || refused "the cgroup $cgroup takes no process"
    done
    exec "${namespaces[@]}" env -i "work=$work" "tools=$tools" "$BASH" "$here/inside.sh" "$@"
) &
node=$!
status=0
wait "$node" || status=$?
node=''
exit "$status"
