#!/usr/bin/env bash
# Runs the tunnel of deploy/tunnel, both ends, until it gets a signal. Install OpenSSH with: test/tools/install.sh netconfd
#
#   test/tools/ssh-site.sh /FOLDER PORT ADDRESS
#
# The hub has a SOCKS5 proxy at 127.0.0.1:PORT. At the site, the names "localhost" and "kubernetes" are ADDRESS, such as 127.0.0.2.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
root=$(realpath "${TRIMTAB_TOOLS:-$home/.tools}/netconfd")
export DESTDIR=$1 PATH=$PATH:$root/usr/bin
mkdir -p "$1/etc/ssh"
cd "$1/etc"

[ -e ssh/host-key ] || ssh-keygen -q -t ed25519 -N '' -f ssh/host-key
"$home/deploy/tunnel/setup.sh" site hub "$2" "$(< ssh/host-key.pub)"
"$home/deploy/tunnel/setup.sh" hub "$2" "$(< trimtab-tunnel/key.pub)"
echo 'tunnel:*:1000:1000::/tmp:/bin/false' > passwd
echo "$3 localhost kubernetes" > hosts
echo 'hosts: files' > nsswitch.conf
printf 'Include /etc/ssh/sshd_config.d/*.conf\nHostKey /etc/ssh/host-key\nStrictModes no\n' > ssh/sshd_config

exec "$root/bubblewrap/bin/bwrap" --unshare-user --uid 1000 --gid 1000 --unshare-pid --die-with-parent \
    --ro-bind /usr /usr --ro-bind /bin /bin --ro-bind /lib /lib --ro-bind-try /lib64 /lib64 --dev /dev --proc /proc --tmpfs /tmp \
    --ro-bind "$root" /run/root --ro-bind "$PWD" /etc --chdir /tmp --clearenv /usr/bin/env SHELL=/bin/sh PATH=/run/root/usr/bin \
    "LD_LIBRARY_PATH=/run/root/usr/lib/$(uname -m)-linux-gnu" CREDENTIALS_DIRECTORY=/etc/trimtab-tunnel \
    /bin/sh -c "set -a; . /etc/trimtab-tunnel/settings; exec /bin/sh /etc/trimtab-tunnel/connect.sh -o 'ProxyCommand=/run/root/usr/sbin/sshd -i -e'"
