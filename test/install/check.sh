#!/usr/bin/env bash
# Installs Trimtab both ways, and uses it read-only, without root, and with neither Java, Maven nor Node on the PATH.
#
#   test/install/check.sh            the archive of `./trimtab package`, and `./trimtab install` from this checkout
#   test/install/check.sh --clone    installs from a fresh clone of the last commit, which is deleted before the program runs
#   test/install/check.sh --start ARCHIVE    only starts the server of an archive, which needs no caches
set -euo pipefail
home=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
work=$(mktemp -d)
server=""

clean_up() {
    [ -z "$server" ] || stop_server
    chmod -R u+w "$work"
    rm -rf "$work"
}
trap clean_up EXIT

fail() {
    printf 'FAILED: %s\n' "$1" >&2
    exit 1
}

# The user's world: an empty home, and the three programs that the start script needs.
chmod 755 "$work"
mkdir -m 777 "$work/user"
mkdir -m 755 "$work/path"
for program in bash readlink locale; do
    ln -s "$(command -v "$program")" "$work/path/"
done
as_user=(env -i "PATH=$work/path" "HOME=$work/user" "TRIMTAB_SESSION=$work/user/session.json")
[ "$(id -u)" -ne 0 ] || as_user=(setpriv --reuid=65534 --regid=65534 --clear-groups "${as_user[@]}")

# Runs the command $2... as the user. It must succeed and print something that matches $1.
expect() {
    local pattern=$1 output
    shift
    output=$("${as_user[@]}" "$@" 2>&1) || fail "$* ended with $?: $output"
    grep -qE -- "$pattern" <<<"$output" || fail "$* did not print '$pattern': $output"
}

# Starts `up` of program $1 with the variables $2..., and sets url.
start_server() {
    local deadline=$((SECONDS + 300))
    : >"$work/server.log"
    "${as_user[@]}" "${@:2}" TRIMTAB_REST_PORT=0 TRIMTAB_GNMI_PORT=0 "$1" up >>"$work/server.log" 2>&1 &
    server=$!
    until url=$(grep -oE 'http://127\.0\.0\.1:[0-9]+$' "$work/server.log"); do
        if ! kill -0 "$server" || [ "$SECONDS" -gt "$deadline" ]; then
            fail "the server does not start: $(cat "$work/server.log")"
        fi
        sleep 0.2
    done
}

stop_server() {
    kill "$server" || true
    wait "$server" || true
    server=""
}

# Takes a server of program $1 through its life: start, a change, backup, restore, a new password.
check_server() {
    local trimtab=$1 password data=$work/user/.local/share/trimtab/data # since the current folder is read-only
    local restored=(TRIMTAB_DATA="$work/user/second" TRIMTAB_DATA_KEY="$data.key")
    # With AOTMode=on the JVM refuses to start without its cache, which has to fit wherever the program is.
    start_server "$trimtab" TRIMTAB_JAVA_OPTIONS=-XX:AOTMode=on TRIMTAB_PORT=tcp://127.0.0.1:1 TRIMTAB_UNKNOWN=1
    password=$(<"$(sed -n 's/.* is in the file \(.*\) ; .*/\1/p' "$work/server.log")")
    ! grep -F -- "$password" "$work/server.log" || fail 'the log has the first password'
    expect 'logged in' "$trimtab" login --server "$url" --user admin <<<"$password"
    expect . "$trimtab" set -t system '/system/targets/target[name=acme]' '{"model": "aether", "version": "2.1.0"}'
    expect . "$trimtab" apply --yes -f workflow/library/slice-from-template.yaml
    expect slice-from-template TRIMTAB_JAVA_OPTIONS=-XX:AOTMode=on "$trimtab" workflows
    curl -fsS "$url/portal/" | grep '<script' >/dev/null || fail 'there is no portal'
    curl -fsS -u "admin:$password" "$url/api/v1/version" >"$work/version.json"
    grep -q "^{\"server\":\"$version\",\"data-format\":$(cut -d ' ' -f 2 "$data/FORMAT"),.*aether.*sd-core" "$work/version.json" ||
        fail "the versions are $(cat "$work/version.json")"
    expect . "$trimtab" backup "$work/user/backup"
    stop_server

    expect 'restored into' "${restored[@]}" "$trimtab" restore "$work/user/backup"
    password=$("${as_user[@]}" "${restored[@]}" "$trimtab" reset-password | sed -n 's/.*has the password \([^ ]*\) .*/\1/p')
    start_server "$trimtab" "${restored[@]}"
    expect 'logged in' "$trimtab" login --server "$url" --user admin <<<"$password"
    expect acme "$trimtab" targets
    stop_server
}

# $1 is the program, $2 the folder of its installation, $3... options of the demo.
check_programs() {
    local trimtab=$1
    chmod -R a-w "$2"
    cd "$2" # nothing may need to write into the current folder either
    [ -s docs/how-to/install.md ] || fail 'there are no docs'
    [ -s proto/src/main/proto/trimtab/adapter/v1/entries.proto ] || fail 'there is no protocol for adapters'
    [ -s app/manual/index.html ] || [ -z "${CI:-}" ] || fail 'there is no manual for the portal'
    expect "^trimtab $version\$" "$trimtab" --version
    expect '^Usage' 'TRIMTAB_JAVA_OPTIONS=-XX:+UseSerialGC -XX:MaxRAM=512m -XX:AOTMode=on' "$trimtab" restore --help
    expect '^  reset-password ' "$trimtab" help --all
    expect --listen "$trimtab" sd-core --help
    expect --jar "$trimtab" plugin-host --help
    expect . "$trimtab" models compare yang/adapter/1.0.0 yang/adapter/1.0.0
    expect . "$trimtab" services test examples/services/edge-app
    rm -rf "$work/user/notes"
    expect README "$trimtab" new-adapter "$work/user/notes" --language java
    grep -qF "<url>file://$(pwd -P | sed 's/ /%20/g')/maven" "$work/user/notes/pom.xml" || fail "a new adapter does not use the installation's kit"
    # The demo must not take the settings of a real server.
    expect '^demo ok$' TRIMTAB_DATA="$work/user/real" "$trimtab" demo --check "${@:3}"
    [ ! -e "$work/user/real" ] || fail 'the demo used TRIMTAB_DATA'
}

check_archive() {
    local archive folder="$work/un packed"
    archive=$("$home/trimtab" package)
    mkdir -m 755 "$folder"
    tar -C "$folder" -xzf "$archive"
    folder=$folder/$(basename "$archive" .tar.gz)
    ln -s "$folder/bin/trimtab" "$work/link"
    local stages=(--stage phone) # the checkout's demo runs all of them
    [ -z "${THOROUGH:-}" ] || stages=()
    check_programs "$work/link" "$folder" "${stages[@]}"
    check_server "$work/link"
    echo 'the archive works'
}

check_start() {
    local password
    tar -C "$work" -xf "$1"
    ln -s "$work"/trimtab-*/bin/trimtab "$work/link"
    cd "$work/user"
    start_server "$work/link" 'TRIMTAB_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 -Dtrimtab.test.weak-password-hashes=true'
    grep -q 'weak-password-hashes has no effect' "$work/server.log" || fail "an installation takes the tests' weak hashes"
    password=$(<"$(sed -n 's/.* is in the file \(.*\) ; .*/\1/p' "$work/server.log")")
    expect 'logged in' "$work/link" login --server "$url" --user admin <<<"$password"
    # Java searches the class path for a security provider that its runtime lacks, and then starts BouncyCastle's.
    "${as_user[@]}" "TRIMTAB_JAVA_OPTIONS=-Xlog:class+load:file=$work/user/classes" "$work/link" targets --server https://127.0.0.1:1 2>/dev/null || true
    if ! grep -q sun.security.ssl "$work/user/classes" || grep -q bouncycastle "$work/user/classes"; then
        fail 'a command loads BouncyCastle'
    fi
    curl -fsS "$url/portal/" | grep '<script' >/dev/null || fail 'there is no portal'
    echo 'the archive starts'
}

check_install() {
    local prefix="$work/pre fix"
    mkdir -p "$work/taken/bin"
    echo mine >"$work/taken/bin/trimtab"
    ! "$home/trimtab" install "$work/taken" 2>/dev/null || fail 'install replaced a file that is not its own'

    "$home/trimtab" install "$prefix"
    touch "$prefix/lib/trimtab/data.key"
    ! "$home/trimtab" install "$prefix" 2>/dev/null || fail "install deleted a user's file"
    rm "$prefix/lib/trimtab/data.key"
    touch "$prefix/lib/trimtab/app/lib/outdated.jar"
    "$home/trimtab" install "$prefix"
    [ ! -e "$prefix/lib/trimtab/app/lib/outdated.jar" ] || fail 'a jar of the earlier installation is left'
    # It has the same files as the archive, whose programs were tried. Their caches must have survived the copy.
    diff -rq "$home"/target/distribution/trimtab-"$version"-* "$prefix/lib/trimtab" || fail 'the installation differs from the archive'
    cd "$work/user"
    expect '^Usage' TRIMTAB_JAVA_OPTIONS=-XX:AOTMode=on "$prefix/bin/trimtab" restore --help
    expect '^Usage' TRIMTAB_JAVA_OPTIONS=-XX:AOTMode=on "$prefix/bin/trimtab" targets --help
    echo 'the installation works'
}

check_clone() {
    git clone -q "$home" "$work/a clone"
    (cd "$work" && 'a clone/trimtab' install prefix)
    rm -rf "$work/a clone"
    check_programs "$work/prefix/bin/trimtab" "$work/prefix/lib/trimtab"
    check_server "$work/prefix/bin/trimtab"
    echo 'the installation from a fresh clone works'
}

version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' "$home/pom.xml")
case "$*" in
    '') check_archive; check_install ;;
    --clone) check_clone ;;
    '--start '*) check_start "$2" ;;
    *) fail "the options are --clone and --start ARCHIVE, not: $*" ;;
esac
