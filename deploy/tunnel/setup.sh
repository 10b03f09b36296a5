#!/usr/bin/env bash
# Sets up one end of a site's tunnel. Run it as root. With DESTDIR, it only writes the files, below that folder.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
etc=${DESTDIR:-}/etc
umask 022

fail() {
    printf '%s\n' "$1" >&2
    exit 2
}

# Prints [ADDRESS:]PORT as ADDRESS:PORT.
listen_address() {
    [[ $1 =~ ^([0-9.]+:)?([1-9][0-9]{3,4})$ && ${BASH_REMATCH[2]} -ge 1024 && ${BASH_REMATCH[2]} -le 65535 ]] ||
        fail "'$1' is not PORT or ADDRESS:PORT, with a port from 1024"
    echo "${BASH_REMATCH[1]:-127.0.0.1:}${BASH_REMATCH[2]}"
}

# Prints a public key without its comment.
public_key() {
    if [[ ! $1 =~ ^((ssh|ecdsa)-[a-z0-9-]+\ [A-Za-z0-9+/=]+) ]] || ! ssh-keygen -lf - <<<"$1" &>/dev/null; then
        fail "the key is no public SSH key, such as 'ssh-ed25519 AAAA...'"
    fi
    echo "${BASH_REMATCH[1]}"
}

site() {
    local folder=$etc/trimtab-tunnel listen key permit
    listen=$(listen_address "$2")
    key=$(public_key "$3")
    [[ $1 =~ ^([A-Za-z0-9][A-Za-z0-9.-]*)(:([0-9]{1,5}))?$ ]] || fail "'$1' is not HOST or HOST:PORT"
    mkdir -p "$folder" "$etc/systemd/system"
    permit=$(grep -s '^PERMIT=' "$folder/settings" || echo PERMIT=any)
    printf 'HUB=%s\nHUB_PORT=%s\nLISTEN=%s\n%s\n' "${BASH_REMATCH[1]}" "${BASH_REMATCH[3]:-22}" "$listen" "$permit" >"$folder/settings"
    echo "* $key" >"$folder/known_hosts"
    [ -e "$folder/key" ] || ssh-keygen -q -t ed25519 -N '' -C '' -f "$folder/key"
    cp "$here/connect.sh" "$folder"
    cp "$here/trimtab-tunnel.service" "$etc/systemd/system"
    if [ -z "${DESTDIR:-}" ]; then
        id trimtab-tunnel &>/dev/null || useradd --system --no-create-home --home-dir / --shell /bin/false trimtab-tunnel
        systemctl daemon-reload
        systemctl enable trimtab-tunnel
        systemctl restart trimtab-tunnel
    fi
    echo "On the hub, run: sudo deploy/tunnel/setup.sh hub $listen '$(public_key "$(<"$folder/key.pub")")'"
}

hub() {
    local keys=$etc/ssh/tunnel_keys listen key line
    listen=$(listen_address "$1")
    key=$(public_key "$2")
    line="permitlisten=\"$listen\" $key"
    mkdir -p "$etc/ssh/sshd_config.d"
    if ! grep -qsxF "$line" "$keys"; then
        ! grep -qsF -e ":${listen#*:}\"" -e "$key" "$keys" || fail "$keys has this port or this key for another tunnel. To replace that, delete its line first."
        echo "$line" >>"$keys"
    fi
    cp "$here/sshd.conf" "$etc/ssh/sshd_config.d/trimtab-tunnel.conf"
    if [ -z "${DESTDIR:-}" ]; then
        sshd -T -C user=tunnel,host=site,addr=127.0.0.1 | grep -x 'maxsessions 0' >/dev/null || fail '/etc/ssh/sshd_config does not include sshd_config.d'
        id tunnel &>/dev/null || useradd --system --shell /bin/false --password '*' tunnel
        systemctl try-reload-or-restart ssh 2>/dev/null || systemctl try-reload-or-restart sshd
    fi
    echo "The URL of the proxy is socks5://$listen"
}

case "${1:-} $#" in
    'site 4' | 'hub 3') "$@" ;;
    *) fail "Usage: setup.sh site HUB[:SSH-PORT] [ADDRESS:]PORT 'HOST KEY OF THE HUB'
       setup.sh hub [ADDRESS:]PORT 'PUBLIC KEY OF THE SITE'" ;;
esac
