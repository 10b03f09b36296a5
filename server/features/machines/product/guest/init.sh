#!/bin/sh
# The first process of a guest: the management server, or a stand-in for Ubuntu's installer.
# The kernel passes on its arguments nginx= and ds= as variables.
[ $$ = 1 ] || exit 1
/bin/busybox --install -s /bin
mount -t devtmpfs dev /dev
mount -t proc proc /proc
mount -t sysfs sys /sys
exec > /dev/ttyS0 2>&1
for module in virtio_ring virtio virtio_pci_modern_dev virtio_pci_legacy_dev virtio_pci failover net_failover virtio_net virtio_blk; do
    insmod "/modules/$module.ko"
done
ip link set eth0 up

if [ -n "${nginx:-}" ]; then
    ip address add 10.0.0.129/25 dev eth0
    ip address add 192.168.76.15/24 dev eth1
    ip link set eth1 up
    nc -ll -p 80 -e nc 192.168.76.2 "$nginx" &
    exec dnsmasq --no-daemon
fi

value() { sed -n "s/^ *$1: //p" /autoinstall.yaml; }

# Runs the one command of a section: a script, its name and its arguments.
run() {
    command=$(sed -n "/^  $1:/,/^  [a-z]/p" /autoinstall.yaml | sed '1,/- |$/d; $d')
    name="^ *- $1\$"
    eval "set -- $(echo "$command" | sed -n "/$name/,\$s/^ *- //p" | tr '\n' ' ')"
    sh -ec "$(echo "$command" | sed "/$name/,\$d")" "$@"
}

(
    set -e
    grep -w autoinstall /proc/cmdline
    ip address add "$(udhcpc -q -s /bin/true 2>&1 | sed -n 's/.*lease of \([0-9.]*\).*/\1/p')/25" dev eth0
    : "${ds:?}"
    wget -O - "${ds#*;s=}meta-data"
    wget -O /autoinstall.yaml "${ds#*;s=}user-data"
    run early-commands || { run error-commands; exit 1; }
    value hostname | dd of="$(value path | tr -d '"')" conv=notrunc,fsync
    wget -O - --post-data "hostname=$(value hostname)" "$(value url)"
)
echo 'The stand-in has ended.'
exec sleep 600
