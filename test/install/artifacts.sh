#!/usr/bin/env bash
# Checks what `./trimtab package` has made beside the archive: serves from the image and from the Debian package, each in a sandbox with a
# network of its own. Run test/install/check.sh or `./trimtab package` first.
set -euo pipefail
home=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
PATH=$home/.tools/bin:$PATH
work=$(mktemp -d)
chmod 755 "$work"
trap 'chmod -R u+w "$work"; rm -rf "$work"' EXIT
version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' "$home/pom.xml")

fail() {
    printf 'FAILED: %s\n' "$1" >&2
    exit 1
}

# The path of the artifact whose name ends with $1.
artifact() { printf '%s/target/%s\n' "$home" "$(grep -oE "[^ ]*$1\$" "$home/target/SHA256SUMS")"; }

# Runs in a sandbox, with Bash alone. Starts the server with the command $3..., and uses it at URL $1 with the program $2.
serve() {
    set -euo pipefail
    local url=$1 trimtab=$2 server said deadline=$((SECONDS + 300))
    : >/tmp/log
    "${@:3}" >>/tmp/log 2>&1 &
    server=$!
    trap 'cat /tmp/log >&2' ERR
    until said=$(</tmp/log) && [[ $said == *'REST at'* ]]; do
        kill -0 "$server" && [ "$SECONDS" -lt "$deadline" ] || { cat /tmp/log >&2; exit 1; }
        read -rt 0.2 <> <(:) || true
    done
    said=${said#* is in the file }
    export TRIMTAB_SESSION=/tmp/session.json
    "$trimtab" login --server "$url" ${AUTHORITIES:+--ca "$AUTHORITIES"} --user admin <"${said%% ;*}"
    "$trimtab" set -t system '/system/targets/target[name=acme]' '{"model": "aether", "version": "2.1.0"}'
    "$trimtab" set -t acme '/traffic-class[traffic-class-id=video]/description' 'größer'
    "$trimtab" get -t acme '/traffic-class[traffic-class-id=video]/description'
    "$trimtab" get -t system /system/backups
    kill "$server"
    wait "$server" && echo 'ended with 0'
}

# The output $1 must have each of the texts $2...
expect() {
    local text
    for text in "${@:2}"; do
        grep -qF -- "$text" <<<"$1" || fail "'$text' is not in: $1"
    done
}

# Prints the list at the path $2... of the JSON file $1, one entry a line.
json() { python3 -c 'import json, sys, functools; print(*functools.reduce(dict.get, sys.argv[2:], json.load(open(sys.argv[1]))), sep="\n")' "$@"; }

check_image() {
    local config=$work/bundle/config.json variables entry output
    mkdir "$work/oci" "$work/volume"
    tar -C "$work/oci" -xf "$(artifact .oci.tar)"
    umoci --log=error unpack --rootless --image "$work/oci:trimtab:$version" "$work/bundle"
    expect "$(cat "$work"/oci/blobs/sha256/"$(grep -lr '"architecture"' "$work/oci/blobs" | sed 's|.*/||')")" '"User":"65532:65532"'
    mapfile -t variables < <(json "$config" process env)
    mapfile -t entry < <(json "$config" process args)
    "$home/deploy/make-secrets.sh" "$work/secrets" trimtab test >/dev/null
    chmod 440 "$work/secrets/data.key" # as Kubernetes mounts it
    local sandbox=(bwrap --unshare-all --die-with-parent --uid 65532 --gid 65532 --ro-bind "$work/bundle/rootfs" / --proc /proc --dev /dev
        --tmpfs /tmp --ro-bind "$work/secrets" /tmp/secrets --bind "$work/volume" /var/lib/trimtab --chdir /var/lib/trimtab
        --clearenv /usr/bin/env "${variables[@]}")
    expect "$("${sandbox[@]}" helm version)" 'Version:"v'
    expect "$("${sandbox[@]}" "${entry[@]}" 2>&1 || true)" 'without TLS'
    # With AOTMode=on the JVM refuses to start without its cache.
    output=$("${sandbox[@]}" TRIMTAB_JAVA_OPTIONS=-XX:AOTMode=on TRIMTAB_DATA_KEY=/tmp/secrets/data.key TRIMTAB_BACKUP_FOLDER=backups \
        TRIMTAB_TLS_CERTIFICATE=/tmp/secrets/server/tls.crt TRIMTAB_TLS_KEY=/tmp/secrets/server/tls.key AUTHORITIES=/tmp/secrets/server/ca.crt \
        bash -c "$(declare -f serve)"'; serve "$@"' - https://localhost:8080 trimtab "${entry[@]}")
    expect "$output" größer /var/lib/trimtab/backups/trimtab- 'ended with 0'
    echo 'the image works'
}

check_deb() {
    local root=$work/deb unit=$work/trimtab.service start output setup=true
    dpkg-deb --raw-extract "$(artifact .deb)" "$root"
    (cd "$root" && md5sum --quiet --check DEBIAN/md5sums)
    sed "s|^ExecStart=|&$root|; /^Documentation=/d" "$root/lib/systemd/system/trimtab.service" >"$unit"
    systemd-analyze verify --recursive-errors=no "$unit"
    systemd-analyze security --offline=true --threshold=15 "$unit" >"$work/security" || fail "the unit is exposed: $(cat "$work/security")"
    sed "s|^ExecStart=|&$root|; /^Documentation=/d" "$root/lib/systemd/system/trimtab-usage.service" >"$work/trimtab-usage.service"
    systemd-analyze verify --recursive-errors=no "$work/trimtab-usage.service"
    read -ra start < <(sed -n 's/^ExecStart=//p' "$unit")
    cp -R "$root/etc" "$work/etc"
    local sandbox=(bwrap --unshare-{net,pid,ipc} --die-with-parent --ro-bind / / --proc /proc --dev /dev --bind "$work/etc" /etc
        --tmpfs /var --dir /var/lib --dir /var/backups --dir /var/cache --tmpfs /run --perms 1777 --tmpfs /tmp --dir "$work" --ro-bind "$root" "$root" --chdir /
        --clearenv --setenv PATH /usr/sbin:/usr/bin:/sbin:/bin)
    printf '127.0.0.1 localhost\n' >"$work/etc/hosts"
    if [ "$(id -u)" = 0 ]; then # the package's script makes the user, as whom the server then runs
        printf 'root:x:0:0::/:/bin/sh\n' >"$work/etc/passwd"
        printf 'root:x:0:\n' >"$work/etc/group"
        setup="$root/DEBIAN/postinst configure && $root/DEBIAN/postinst configure 0 && cd /var/lib/trimtab"
        setup+=' && set -- setpriv --reuid=trimtab --regid=trimtab --clear-groups --no-new-privs "$@"'
    fi
    output=$("${sandbox[@]}" bash -c "$setup"' && exec "$@"' - \
        bash -c "$(declare -f serve)"'; serve "$@"' - http://127.0.0.1:8080 "${start[0]}" "${start[@]}")
    expect "$output" größer /var/backups/trimtab/trimtab- 'ended with 0'
    echo 'the Debian package works'
}

check_sbom() {
    local sbom jar
    sbom=$(cat "$(artifact .cdx.json)")
    for jar in "$work"/bundle/rootfs/opt/trimtab/app/lib/*.jar; do
        [[ ${jar##*/} == trimtab-* ]] || grep -qF "$(sha256sum <"$jar" | cut -d ' ' -f 1)" <<<"$sbom" || fail "the SBOM lacks ${jar##*/}"
    done
    for jar in pkg:generic/openjdk@ pkg:golang/helm.sh/helm@ pkg:npm/%40angular/core@ /libc6@; do
        grep -qF "$jar" <<<"$sbom" || fail "the SBOM lacks $jar"
    done
    echo 'the SBOM has every library'
}

(cd "$home/target" && sha256sum --quiet --check SHA256SUMS)
expect "$(helm show chart "$(artifact .tgz)")" "appVersion: $version" 'trimtab.dev/models: aether 2.0.0'
expect "$(tar -tzf "$(artifact .tar.gz)")" client/trimtab-{"control-$version.tar.gz","$version-py3-none-any.whl","aether-client-$version.jar"}
check_image
check_deb
check_sbom
