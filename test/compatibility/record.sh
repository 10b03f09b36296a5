#!/usr/bin/env bash
# Records what later releases must keep, by running a built checkout of a release: docs/contributing/run-the-tests.md.
#
#   test/compatibility/record.sh CHECKOUT NUMBER
#
# Writes src/test/resources/releases/COMMIT/ beside this script, and replaces interfaces/. NUMBER chooses the addresses in the recording: take one that the class
# Release does not have yet. It needs JAVA_HOME, curl, git, jq, openssl, ssh-keygen, a build of this checkout, and buf, mongod and netconfd in its .tools.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
home=$here/../..
release=$(readlink -f "$1")
out=$here/src/test/resources/releases/$(git -C "$release" rev-parse --short=8 HEAD)
work=$(mktemp -d)
trap 'kill $(jobs -p) 2> /dev/null || true; rm -rf "$work"' EXIT
mkdir -p "$out" "$here/interfaces" "$work/stored/expected" "$work/api"
cd "$work/stored"
export TRIMTAB_SESSION=$work/session.json
url=http://127.0.0.1:19080
# The tests start the recorded server, and it calls its backends: addresses that no other test uses.
backend_host=127.77.0.$2
cluster_port=$((9630 + 10 * $2))

await() { for _ in $(seq 600); do "$@" > /dev/null 2>&1 && return; sleep 0.2; done; echo "timed out: $*" >&2; return 1; }
trimtab() { "$release/trimtab" "$@" > /dev/null; }
api() { curl -sS --fail-with-body -u "admin:$password" -H 'Content-Type: application/json' "${@:2}" "$url$1"; }

# shellcheck source=test/compatibility/record-features.sh
. "$here/record-features.sh"
# shellcheck source=test/compatibility/record-delivery.sh
. "$here/record-delivery.sh"

start_server() {
    printf 'gnmi-port = 0\nrest-port = 19080\n' > "$work/settings"
    "$release/trimtab" up --config "$work/settings" > "$work/server.log" 2>&1 &
    server=$!
    await grep 'REST at' "$work/server.log"
}

# Up to 0.8.0 the log $1 has the password, and since then it names the file.
first_password() { sed -n 's/.*has the password \([^ ]*\) .*/\1/p' "$1" | grep . || cat "$(sed -n 's/.* is in the file \(.*\) ; .*/\1/p' "$1")"; }

start_backends() {
    "$JAVA_HOME/bin/java" "-Dtrimtab.home=$home" -cp "$here/target/test-classes:$(<"$here/target/test-class-path")" "$here/Backends.java" "$home" "$work" "$backend_host" > "$work/backends.log" &
    backends=$!
    "$release/trimtab" sd-core --listen "$backend_host:19400" --data adapter > "$work/adapter.log" 2>&1 &
    adapter=$!
    await grep 'backends are ready' "$work/backends.log"
    await grep 'adapter at' "$work/adapter.log"
}

# Format 1 has no command for it: the user gets the administrator's password hash.
add_user() {
    if [ "$format" = 1 ]; then
        kill "$server"
        wait "$server" || true
        local hash
        hash=$(grep -o '[$]argon2id[^"]*' data/users.json)
        printf '{"users": [{"name": "admin", "password": "%s", "groups": ["administrator"]},
            {"name": "viewer", "password": "%s", "groups": ["reader@acme"]}]}\n' "$hash" "$hash" > data/users.json
        start_server
    else
        api /api/v1/users -d "{\"name\": \"viewer\", \"groups\": [\"reader@acme\"], \"password\": \"$password\"}" > /dev/null
    fi
}

# Format 1 takes a snapshot only when a file of its log is full. The values are larger than one entry.
fill_log() {
    for letter in a b c d e f g h i j k l m n o p q r s t; do
        { printf '{"note": "'; head -c 1100000 /dev/zero | tr '\0' "$letter"; printf '"}'; } |
            api /net/v1.0.x/lab/net -X PATCH --data-binary @- > /dev/null
    done
    trimtab set --target lab /net/note short
    await test ! -e data/raft/trimtab-1.log
}

# Since format 8, each transaction of this account is stored with its standing consent.
add_consent() {
    [ "$format" -lt 8 ] || trimtab set --target system '/system/consents/consent[user=admin]' '{"allow-effects": ["take-over", "overwrite"]}'
}

# What releases since format 2 store beside the transactions.
add_records() {
    trimtab apply --yes -f "$here/input/workflow.yaml"
    api /api/v1/workflows/gold-class/instances -d '{"name": "platinum"}' > expected/instance.json
    api /api/v1/change-sets -d '{"title": "a draft"}' > /dev/null
    trimtab service-accounts add ci --groups reader@acme
    trimtab service-accounts token ci pipeline
}

# Since format 3: a copy of the data becomes the one member of a cluster, and is killed while a commit waits for confirmation.
add_member() {
    mkdir member
    cp -r data member/data
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=member -addext subjectAltName=IP:127.0.0.1 \
        -keyout "$work/member.key" -out "$work/member.crt" 2> /dev/null
    printf '%s\n' "data = $PWD/member/data" "data-key = $PWD/data.key" 'gnmi-port = 0' 'rest-port = 19080' "cluster-address = 127.0.0.1:$cluster_port" \
        "cluster-certificate = $work/member.crt" "cluster-key = $work/member.key" "cluster-authorities = $work/member.crt" > "$work/member"
    "$release/trimtab" up --config "$work/member" > "$work/member.log" 2>&1 &
    local member=$!
    await grep 'REST at' "$work/member.log"
    trimtab cluster init --config "$work/member"
    await api /api/v1/ready
    trimtab set --target lab /net/note 'never confirmed' --confirm-within 30s
    kill -9 "$member"
}

# Since format 6. The data key stays: its change fills the log with megabytes that do not compress.
change_keys() {
    trimtab keys rotate signing
    trimtab keys new-file "$work/next.key" --config "$work/settings"
    mv "$work/next.key" data.key
    await grep 'the new key file is in use' "$work/server.log"
}

start_backends
start_server
format=$(cut -d ' ' -f 2 data/FORMAT)
has_features=$(git -C "$release" ls-files docs/services.md docs/concepts/services.md) # since 0.4.0
password=$(first_password "$work/server.log")
printf %s "$password" > admin-password
add_user
echo "$password" | trimtab login --server $url --user admin
add_consent
cp -r "$here/input/net" "$work/net"
(cd "$work" && "$JAVA_HOME/bin/jar" -xf "$release"/server/app/target/lib/rfc6991-ietf-inet-types-*.jar && cp META-INF/yang/*.yang net)
trimtab models add "$work/net" --name net --version 1.0.0 --implement net
trimtab set --target system '/system/targets/target[name=lab]' '{"model": "net", "version": "1.0.0"}'
corrects=
[ "$format" -lt 8 ] || corrects=', "drift": "correct"' # it was the default before
trimtab set --target system '/system/targets/target[name=acme]' \
    "{\"model\": \"aether\", \"version\": \"2.1.0\", \"connection\": {\"address\": \"$backend_host\", \"port\": 19400, \"tls\": false$corrects}}"
trimtab set --target acme / "$(cat "$here/input/acme.json")" --wait 60 --comment 'the first slices'
trimtab set --target lab /net '{"rule": [{"name": "z"}, {"name": "a"}], "note": "Grüße"}'
[ "$format" != 1 ] || fill_log
trimtab set --target acme '/traffic-class[traffic-class-id=gold]/pdb' 100 --wait 60 --comment 'a shorter delay'
trimtab set --target lab /net/gateway '2001:DB8:0:0::1'
[ "$format" = 1 ] || add_records
[ -z "$has_features" ] || add_features
[ "$format" -lt 6 ] || change_keys

api /aether/v2.1.x/acme'?content=config' > expected/acme.json
api /net/v1.0.x/lab'?content=config' > expected/lab.json
api /api/v1/transactions > expected/transactions.json
[ "$format" = 1 ] || trimtab backup backup.zip
for document in api/v1 aether/v2.0.x aether/v2.1.x system/v1.0.x; do
    [ "$format" = 1 ] || api "/openapi/$document.json" --create-dirs -o "$work/api/openapi/$document.json"
done
[ -z "$has_features" ] || check_deadlines
kill -9 "$server" "$adapter"
[ "$format" -lt 3 ] || add_member
[ "$format" -lt 7 ] || add_delivery
[ "$format" -lt 6 ] || add_hold
rm -rf plugins
"$JAVA_HOME/bin/jar" -cMf "$out/stored.zip" .

git -C "$release" rev-parse HEAD > "$here/newest-release"
"$home/.tools/bin/buf" build "$release/proto/src/main/proto" --exclude-source-info -o "$here/interfaces/protocols.binpb"
"$here/commands.sh" "$release/trimtab" > "$here/interfaces/commands.txt"
if [ "$format" != 1 ]; then
    cp "$release"/{model-plugins/{model-api,plugin-host},adapters/adapter-kit}/target/trimtab-*[0-9T].jar "$work/api"
    [ "$format" -lt 3 ] || cp "$release"/client/target/trimtab-*[0-9T].jar "$work/api"
    "$JAVA_HOME/bin/jar" -cMf "$here/interfaces/api.zip" -C "$work/api" .
fi
