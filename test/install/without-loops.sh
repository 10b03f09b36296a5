#!/usr/bin/env bash
# Removes the feature loops from a copy of the checkout, as docs/contributing/add-a-feature.md describes. The rest has to build and run without it.
set -euo pipefail
home=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
work=$(mktemp -d)
server=""

clean_up() {
    [ -z "$server" ] || { kill "$server" && wait "$server"; } || true
    rm -rf "$work"
}
trap clean_up EXIT

fail() {
    printf 'FAILED: %s\n' "$1" >&2
    exit 1
}

mkdir "$work/checkout"
cd "$home"
git ls-files -z --cached --others --exclude-standard | tar --null --ignore-failed-read -T - -cf - | tar -xf - -C "$work/checkout"
cd "$work/checkout"
[ ! -d "$home/.tools" ] || ln -s "$home/.tools" .tools
[ ! -d "$home/portal/node_modules" ] || cp -a "$home/portal/node_modules" portal

rm -r server/features/loops
sed -i /LoopsFeature/d server/app/src/main/java/dev/trimtab/app/FeatureList.java

# This builds all modules with their tests. With CI set, a missing portal fails the build.
CI=true TRIMTAB_DATA=$work/data TRIMTAB_REST_PORT=0 TRIMTAB_GNMI_PORT=0 ./trimtab up >"$work/server.log" 2>&1 &
server=$!
until url=$(grep -soE 'http://127\.0\.0\.1:[0-9]+$' "$work/server.log"); do
    kill -0 "$server" && [ "$SECONDS" -lt 1500 ] || fail "it does not build or start: $(cat "$work/server.log")"
    sleep 1
done
password=$(<"$(sed -n 's/.* is in the file \(.*\) ; .*/\1/p' "$work/server.log")")

# expect STATUS TEXT PATH [OPTION...]: the server answers with the status, and with the text in its body.
expect() {
    local status
    status=$(curl -sS -u "admin:$password" -o "$work/answer" -w '%{http_code}' "${@:4}" "$url$3")
    [[ $status = "$1" && $(<"$work/answer") = *"$2"* ]] || fail "$3 is answered with $status: $(<"$work/answer")"
}

expect 200 '"services"' /api/v1/services
expect 404 '' /api/v1/loops
expect 200 '"refusedSettings":["/system/loops"]' /api/v1/me
expect 201 '' /system/v1.0.x/system/system/targets/target/acme -X PUT -H 'Content-Type: application/json' -d '{"model": "aether", "version": "2.1.0"}'
expect 422 'built without the feature' /system/v1.0.x/system/system/loops/loop/tuner -X PUT -H 'Content-Type: application/json' \
    -d '{"target": ["acme"], "rule": [{"name": "r", "path": "/site/description"}]}'

expect 200 '<script' /portal/
grep -rqF /api/v1/services portal/target/site || fail 'the portal lacks the pages of other features'
! grep -rqE '/api/v1/loops|Control loops' portal/target/site || fail 'the portal has the pages of loops'

./trimtab services --help >/dev/null || fail 'the commands of other features are gone'
status=0
TRIMTAB_SESSION=$work/session.json ./trimtab loops --server "$url" >"$work/answer" 2>&1 || status=$?
cat "$work/answer"
[[ $status -eq 2 && $(./trimtab help --all) != *$'\n  loops '* ]] || fail "loops is still a command, which ended with $status"
echo 'the product works without loops'
