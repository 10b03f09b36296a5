#!/usr/bin/env bash
# Prints resources/lldpd.txt: what two lldpd say of themselves and of each other, over two cables between two network namespaces.
# It needs root, and Debian's lldpd on PATH. Nothing leaves the namespaces.
set -euo pipefail
[ -n "${IS_INSIDE:-}" ] || IS_INSIDE=1 exec unshare --net --mount --pid --fork --mount-proc "$0"
mount -t tmpfs none /run
mkdir /run/netns /run/lldpd
if ! getent passwd _lldpd >/dev/null; then
    { cat /etc/passwd; echo '_lldpd:x:64000:64000::/run/lldpd:/bin/false'; } >/run/passwd
    { cat /etc/group; echo '_lldpd:x:64000:'; } >/run/group
    mount --bind /run/passwd /etc/passwd
    mount --bind /run/group /etc/group
fi
cli() { lldpcli -u "/run/$1.socket" -f keyvalue "${@:2}"; }

ip netns add left
ip netns add right
for port in 1 2; do
    ip link add "Ethernet$port" netns left type veth peer name "Ethernet$((3 - port))" netns right
done
for host in left right; do
    ip -n "$host" link set Ethernet1 up
    ip -n "$host" link set Ethernet2 up alias uplink
    ip netns exec "$host" lldpd -d -k -u "/run/$host.socket" -L "$(command -v lldpcli)" 2>/dev/null &
    until cli "$host" configure system hostname "$host.example.org" >/dev/null 2>&1; do sleep 0.2; done
    cli "$host" configure lldp tx-interval 1 >/dev/null
done
for host in left right; do
    until [ "$(cli "$host" show neighbors | grep -c 'name=.*example.org')" = 2 ]; do sleep 0.2; done
    { cli "$host" show chassis; cli "$host" show neighbors; } | grep -E '(chassis\.(mac|name)|port\.(mac|ifname|descr))=' | sed "s/^/$host./"
done
