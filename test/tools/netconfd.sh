#!/usr/bin/env bash
# Runs netconfd behind an OpenSSH server on 127.0.0.1, until it gets a signal or its parent ends.
# Install both with: test/tools/install.sh netconfd
#
#   test/tools/netconfd.sh FOLDER PORT [OPTION OF NETCONFD]...      such as --module=lamp --target=running --with-startup=true
#
# FOLDER has the YANG modules. It gets the saved configuration (startup.xml), the logs, the host key (host-key.pub) and a login's key
# (ssh-privatekey). The user is "netconf" and the password "secret". They exist only in a sandbox, where nothing but NETCONF is run.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(realpath "${TRIMTAB_TOOLS:-$here/../../.tools}/netconfd")
mkdir -p "$1"
folder=$(realpath "$1")
port=$2
shift 2
libraries=/run/root/usr/lib/$(uname -m)-linux-gnu

for key in host-key ssh-privatekey; do
    [ -e "$folder/$key" ] || "$root/usr/bin/ssh-keygen" -q -t ed25519 -N '' -C '' -f "$folder/$key"
done
[ -e "$folder/startup.xml" ] || echo '<config xmlns="urn:ietf:params:xml:ns:netconf:base:1.0"/>' > "$folder/startup.xml"
# shellcheck disable=SC2016 # the password's hash
echo 'netconf:$6$trimtab$txKJ5wvbnlZaV1QiZVQAxeSzP4qEHuQpnM15NGa6dfKGShRwraUQ6M4GDFpA/VqgTwXr9twB7wxqnqWEBeIK9/:1000:1000::/run/device:/bin/sh' > "$folder/passwd"
cat > "$folder/sshd_config" << CONFIG
ListenAddress 127.0.0.1:$port
HostKey /run/device/host-key
# The default, sntrup761, costs a Java client up to a second for each session.
KexAlgorithms -sntrup*
AuthorizedKeysFile /run/device/ssh-privatekey.pub
PidFile none
StrictModes no
MaxStartups 200
DisableForwarding yes
PermitUserRC no
SetEnv LD_LIBRARY_PATH=$libraries
Subsystem netconf /bin/false
ForceCommand exec /run/root/usr/sbin/netconf-subsystem --ncxserver-sockname=$port@/tmp/ncxserver.sock
CONFIG

exec "$root/bubblewrap/bin/bwrap" --unshare-user --uid 1000 --gid 1000 --unshare-pid --die-with-parent \
    --ro-bind /usr /usr --ro-bind /bin /bin --ro-bind /lib /lib --ro-bind-try /lib64 /lib64 --dev /dev --proc /proc --tmpfs /tmp \
    --ro-bind "$root" /run/root --bind "$folder" /run/device --ro-bind "$folder/passwd" /etc/passwd --chdir /run/device \
    --clearenv --setenv HOME /run/device --setenv LD_LIBRARY_PATH "$libraries" /bin/bash -c '
        /run/root/usr/sbin/netconfd "$@" > netconfd.log 2>&1 &
        until [ -S /tmp/ncxserver.sock ]; do kill -0 $! || { cat netconfd.log; exit 1; }; sleep 0.02; done
        /run/root/usr/sbin/sshd -D -f /run/device/sshd_config -E /run/device/sshd.log &
        wait -n' netconfd --port="$port" --superuser=netconf --startup=/run/device/startup.xml \
    --modpath=/run/device:/run/root/usr/share/yuma/modules --runpath="$libraries/yuma" "$@"
