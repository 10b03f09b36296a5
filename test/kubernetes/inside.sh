# shellcheck shell=bash disable=SC2154
# Process 1 of the namespaces that node.sh has made. It seals them, starts the node, and runs the command $@.
set -euo pipefail
[ $$ = 1 ] || { echo 'inside.sh is started by node.sh' >&2; exit 2; }
debian=$tools/kubernetes-node
export PATH=$work/bin:$debian/conda/bin:$tools/kubernetes/bin:$debian/usr/bin:/usr/bin:/bin
export HOME=$work/home TMPDIR=$work/tmp KUBECONFIG=$work/kubeconfig NODE_ADDRESS=10.200.0.1 LC_ALL=C.UTF-8
pods=10.244.0.0/24 services=10.96.0.0/16

# Runs a step that keeps the node apart from the host. Without it the node must not start.
must() { "$@" || { echo "skipped: the system refuses $*" >&2; exit 77; }; }

# bind_file TEXT PATH
bind_file() {
    printf '%b\n' "$1" >"$work/files/${2##*/}"
    must mount --bind "$work/files/${2##*/}" "$2"
}

mount_cgroups() {
    local controllers folder
    must mount -t sysfs -o ro sysfs /sys
    must mount -t tmpfs tmpfs /sys/fs/cgroup
    while read -r controllers; do
        folder=/sys/fs/cgroup/${controllers#name=}
        mkdir "$folder"
        case $controllers in
            unified) must mount -t cgroup2 cgroup2 "$folder" ;;
            name=*) must mount -t cgroup -o "none,$controllers" cgroup "$folder" ;;
            *) must mount -t cgroup -o "$controllers" cgroup "$folder" ;;
        esac
    done <"$work/hierarchies"
}

# The kubelet would write three sysctls of the whole host. It finds files in their place that have the values it wants.
seal_sysctls() {
    local setting
    must mount --bind /proc/sys /proc/sys
    must mount --bind /proc/sys/net /proc/sys/net
    must mount -o remount,bind,ro /proc/sys
    for setting in kernel/panic=10 kernel/panic_on_oops=1 vm/overcommit_memory=1; do
        must test "$(findmnt -n -o VFS-OPTIONS -T "/proc/sys/${setting%=*}" | tail -n 1 | cut -c 1-2)" = ro
        bind_file "${setting#*=}" "/proc/sys/${setting%=*}"
    done
}

seal_folders() {
    local folder
    must mount --bind "$work" "$work"
    cd "$work"
    for folder in /run /var/lib /var/log /dev/shm; do
        mkdir -p "$work/root$folder"
        must mount --bind "$work/root$folder" "$folder"
    done
    bind_file "127.0.0.1 localhost\n$NODE_ADDRESS node" /etc/hosts
    bind_file "nameserver $NODE_ADDRESS" /etc/resolv.conf
    must mount -o remount,bind,ro /
    must mount --make-rshared /
}

# Debian's programs are only unpacked, so they need to be told where their libraries are.
wrap_programs() {
    local libraries program
    libraries=$(echo "$debian"/usr/lib/*-linux-gnu)
    for program in ip ip{,6}tables{,-save,-restore}; do
        {
            printf '#!/bin/sh\nexport LD_LIBRARY_PATH="%s" XTABLES_LIBDIR="%s"\n' "$libraries:${libraries/\/usr\/lib/\/lib}" "$libraries/xtables"
            if [ "$program" = ip ]; then echo "exec '$debian/bin/ip' \"\$@\""; else echo "exec '$debian/usr/sbin/xtables-nft-multi' $program \"\$@\""; fi
        } >"bin/$program"
        chmod +x "bin/$program"
    done
}

make_network() {
    must hostname node
    must ip link set lo up
    must ip link add node0 type veth peer name node1
    ip address add "$NODE_ADDRESS/24" dev node0
    ip link set node0 up
    ip link set node1 up
    must tee /proc/sys/net/ipv4/ip_forward <<<1 >/dev/null
    must iptables -t nat -L -n >/dev/null
}

route_pods() {
    ip route add "$services" dev node0
    ip route add blackhole "$pods" # as in most clusters, the address of a pod that is gone answers nothing
    cat >cni/10-pods.conflist <<EOF
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "ptp",
  "ipam": {"type": "host-local", "subnet": "$pods", "routes": [{"dst": "$services"}, {"dst": "$NODE_ADDRESS/32"}]}}]}
EOF
}

start() { "$@" >"/var/log/$1.log" 2>&1 </dev/null & }

# await PROGRAM COMMAND...: waits until the command succeeds, or shows the end of the program's log.
await() {
    local deadline=$((SECONDS + 300))
    until "${@:2}" >/dev/null 2>&1; do
        [ "$SECONDS" -lt "$deadline" ] || { tail -n 30 "/var/log/$1.log"; echo "$1 does not start" >&2; exit 1; }
        sleep 1
    done
}

start_control_plane() {
    local token
    token=$(openssl rand -hex 16)
    echo "$token,admin,1,\"system:masters\"" >tokens.csv
    openssl genrsa -out accounts.key 2048 2>/dev/null
    start etcd --data-dir=etcd --listen-client-urls=http://127.0.0.1:2379 --advertise-client-urls=http://127.0.0.1:2379
    start kube-apiserver --etcd-servers=http://127.0.0.1:2379 "--bind-address=$NODE_ADDRESS" "--advertise-address=$NODE_ADDRESS" \
        --cert-dir=certs --token-auth-file=tokens.csv --authorization-mode=RBAC "--service-cluster-ip-range=$services" \
        --service-account-key-file=accounts.key --service-account-signing-key-file=accounts.key "--service-account-issuer=https://$NODE_ADDRESS:6443"
    cat >"$KUBECONFIG" <<EOF
apiVersion: v1
kind: Config
clusters: [{name: node, cluster: {server: "https://$NODE_ADDRESS:6443", certificate-authority: $work/certs/apiserver.crt}}]
users: [{name: admin, user: {token: "$token"}}]
contexts: [{name: node, context: {cluster: node, user: admin}}]
current-context: node
EOF
    await kube-apiserver kubectl get --raw /readyz
    start kube-controller-manager "--kubeconfig=$KUBECONFIG" --secure-port=0 --leader-elect=false --root-ca-file=certs/apiserver.crt \
        --service-account-private-key-file=accounts.key "--flex-volume-plugin-dir=$work/plugins"
    start kube-scheduler "--kubeconfig=$KUBECONFIG" --secure-port=0 --leader-elect=false
}

# BusyBox is the image of the pods' sandboxes, and of the tests' small workloads.
start_registry() {
    start crane registry serve --address :5000 --disk "$work/registry"
    mkdir -p busybox/bin
    cp "$debian/bin/busybox" busybox/bin
    ln -s busybox busybox/bin/sh
    tar -C busybox -cf busybox.tar bin
    await crane crane append --oci-empty-base --new_layer busybox.tar --new_tag localhost:5000/busybox:1
    crane mutate localhost:5000/busybox:1 --set-platform "linux/$(dpkg --print-architecture)" --env PATH=/bin --cmd busybox,sleep,inf >/dev/null 2>&1
}

start_node() {
    cat >containerd.toml <<EOF
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt", $(printf '"io.containerd.snapshotter.v1.%s", ' aufs btrfs zfs devmapper)]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost:5000/busybox:1"
restrict_oom_score_adj = true
disable_apparmor = true
cni = {bin_dir = "$debian/usr/lib/cni", conf_dir = "$work/cni"}
EOF
    cat >kubelet.yaml <<EOF
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
cgroupDriver: cgroupfs
oomScoreAdj: 0
maxOpenFiles: 20000
failSwapOn: false
protectKernelDefaults: true
resolvConf: ""
clusterDNS: [$NODE_ADDRESS]
clusterDomain: cluster.local
volumePluginDir: $work/plugins
evictionHard: {memory.available: 100Mi, nodefs.available: 200Mi, imagefs.available: 200Mi}
imageGCHighThresholdPercent: 100
EOF
    printf 'cluster.local:53 {\n bind %s\n kubernetes cluster.local {\n  kubeconfig %s node\n  ttl 30\n }\n}\n' "$NODE_ADDRESS" "$KUBECONFIG" >Corefile
    start containerd --config containerd.toml
    start coredns -conf Corefile
    await containerd test -S /run/containerd/containerd.sock
    start kubelet --config=kubelet.yaml "--kubeconfig=$KUBECONFIG" "--node-ip=$NODE_ADDRESS"
    start kube-proxy "--kubeconfig=$KUBECONFIG" --proxy-mode=iptables "--cluster-cidr=$pods" --oom-score-adj=0 --conntrack-max-per-core=0 \
        --conntrack-tcp-timeout-established=0 --conntrack-tcp-timeout-close-wait=0
    await kubelet kubectl wait node/node --for=condition=Ready --timeout=10s
    await kube-controller-manager kubectl get serviceaccount default
}

# A volume is used once, so a claim that is made again gets an empty one.
make_volumes() {
    local number
    {
        echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: kubernetes.io/no-provisioner,
            metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}}'
        for number in {1..40}; do
            mkdir -p "volumes/$number"
            echo "---
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: volume-$number}, spec: {storageClassName: local,
            capacity: {storage: 20Gi}, accessModes: [ReadWriteOnce], local: {path: $work/volumes/$number},
            nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}}}"
        done
    } | sed '1i ---' | kubectl create -f - >/dev/null
}

start_kubernetes() {
    route_pods
    start_control_plane
    start_node
    make_volumes
    echo "the node is ready after $SECONDS s"
}

mkdir "$work"/{bin,home,tmp,files,cni,registry}
mount_cgroups
seal_sysctls
seal_folders
wrap_programs
make_network
start_registry
if [ "$1" = --later ]; then
    shift
    export NODE_START=$work/start
    mkfifo "$NODE_START"
    { read -r pods services <"$NODE_START"; start_kubernetes; } &
else
    start_kubernetes
fi
cd "$TMPDIR"
"$@"
