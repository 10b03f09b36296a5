# shellcheck shell=bash disable=SC2034
# What the scenarios share. They run beside the node of node.sh, and use the commands of docs/how-to/deploy.md.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' "$home/pom.xml")
chart=$home/target/trimtab-$version.tgz
installation=$(echo "$home/target/distribution/trimtab-$version"-*)
image=$home/target/${installation##*/}.oci.tar
namespace=''

step() { printf '\n%4d s  %s\n' "$SECONDS" "$1"; }

fail() {
    printf 'FAILED: %s\n' "$1" >&2
    exit 1
}

show_pods() {
    kubectl get pods --all-namespaces
    kubectl get events --all-namespaces --field-selector type=Warning | tail -n 15
    [ -z "$namespace" ] || k logs --selector app.kubernetes.io/name=trimtab --prefix --tail 15
}
trap '[ $? = 0 ] || show_pods >&2' EXIT

k() { kubectl --namespace "$namespace" "$@"; }
trimtab() { "$installation/bin/trimtab" "$@"; }

# The text $1 must have each of the texts $2...
expect() {
    local text
    for text in "${@:2}"; do
        [[ $1 == *"$text"* ]] || fail "'$text' is not in: $1"
    done
}

# await TEXT COMMAND...: repeats the command until it prints the text, and prints that output.
await() {
    local said deadline=$((SECONDS + 420))
    until said=$("${@:2}" 2>&1 || true) && [[ $said == *"$1"* ]]; do
        [ "$SECONDS" -lt "$deadline" ] || fail "'${*:2}' does not print '$1', but: $said"
        sleep 2
    done
    printf '%s\n' "$said"
}

# push_image ARCHIVE VERSION
push_image() {
    local folder
    folder=$(mktemp -d)
    tar -C "$folder" -xf "$1"
    crane push "$folder" "localhost:5000/trimtab:$2" 2>/dev/null
    rm -r "$folder"
}

# Makes the namespace $1 with its secrets. Its pods have to satisfy the policy "restricted".
enter() {
    namespace=$1
    export TRIMTAB_SESSION=$TMPDIR/$namespace.json
    kubectl create namespace "$namespace"
    kubectl label namespace "$namespace" pod-security.kubernetes.io/enforce=restricted
    "$home/deploy/make-secrets.sh" "$TMPDIR/$namespace" trimtab "$namespace" | kubectl apply -f -
}

# release install|upgrade CHART OPTION...
release() {
    helm "$1" trimtab "$2" --namespace "$namespace" --set image.repository=localhost:5000/trimtab --wait --wait-for-jobs --timeout 10m "${@:3}" >/dev/null
}

field() { python3 -c 'import json, sys; print(json.load(sys.stdin)[sys.argv[1]])' "$1"; }
url() { echo "https://trimtab.$namespace.svc.cluster.local"; }
token() { python3 -c 'import json, sys; print(json.load(sys.stdin)["token"])' <"$TRIMTAB_SESSION"; }

# api PATH [OPTION...]
api() { curl -sS --fail-with-body --max-time 30 --cacert "$TMPDIR/$namespace/server/ca.crt" -H "Authorization: Bearer $(token)" "${@:2}" "$(url)$1"; }

send_password() { trimtab login --server "$(url)" --ca "$TMPDIR/$namespace/server/ca.crt" --user admin <"$1"; }

# The chart of 0.8.0 has the password in its Job's log.
first_password() {
    k get secret trimtab-initial-admin-password --ignore-not-found --output 'jsonpath={.data.password}' | base64 -d | grep . ||
        k logs job/trimtab-init | sed -n 's/.*has the password \([^ ]*\).*/\1/p'
}

# Logs in with the password of the first installation in the namespace. The Service may take a moment to get its pods.
log_in() {
    local file=$TMPDIR/$namespace/password
    [ -e "$file" ] || first_password >"$file"
    await 'logged in' send_password "$file"
}

leave() {
    helm uninstall trimtab --namespace "$namespace" --wait
    kubectl delete namespace "$namespace"
}
