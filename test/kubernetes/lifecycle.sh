#!/usr/bin/env bash
# Trimtab runs in a pod, and deploys to its own cluster with the Helm of its image.
#
#   lifecycle.sh releases | slice
# shellcheck source=test/kubernetes/steps.sh
. "$(dirname "$0")/steps.sh"
repository=oci://$NODE_ADDRESS:5000/charts

# Adds the target edge with the cluster berlin, and the chart in the folder $1.
add_cluster() {
    helm push "$(helm package "$1" | sed 's/.*: //')" "$repository" --plain-http 2>/dev/null
    k create serviceaccount deployer
    kubectl create clusterrolebinding "$namespace" --clusterrole cluster-admin --serviceaccount "$namespace:deployer"
    k create token deployer >token.txt
    trimtab credentials set berlin "ca.crt=$(kubectl config view --output 'jsonpath={.clusters[0].cluster.certificate-authority}')" token=token.txt
    trimtab set -t system '/system/targets/target[name=edge]' '{"model": "lifecycle", "version": "1.0.0",
        "connection": {"adapter": "lifecycle", "option": [{"name": "poll-seconds", "value": "3"}]},
        "adapter-access": {"host": ["'"$NODE_ADDRESS"':6443", "'"$NODE_ADDRESS"':5000"], "credentials": ["berlin"]}}'
    trimtab apply --yes -f - >/dev/null <<EOF
target: edge
value:
  cluster: [{name: berlin, api-server: "https://$NODE_ADDRESS:6443", credentials: berlin}]
  chart: [{name: ${1##*/}, repository: "$repository", plain-http: true, version: [{version: 1.0.0}]}]
  rollout-policy: [{name: quick, ready-timeout: 90}]
EOF
}

# deploy NAME KIND VALUES: version 1.0.0 works, and 2.0.0 has these values.
deploy() {
    trimtab apply --yes -f - >/dev/null <<EOF
target: edge
value:
  bundle:
    - name: $1
      release: [{name: web, chart: web, values-yaml: "kind: $2"}]
      version:
        - {version: 1.0.0, release: [{name: web, chart-version: 1.0.0}]}
        - {version: 2.0.0, release: [{name: web, chart-version: 1.0.0, values-yaml: "$3"}]}
  deployment: [{name: $1, bundle: $1, version: 1.0.0, cluster: berlin, namespace: $1, rollout-policy: quick}]
EOF
}

rollout() { api "/api/v1/rollouts/$(<"$1.id")$2" "${@:3}"; }
status() { rollout "$1" '' | field status; }

# went_back NAME TEXT...: the rollout has the pod's reason, although the pod is gone.
went_back() {
    await rolled-back status "$1" >/dev/null
    rollout "$1" '' | field message
    expect "$(rollout "$1" '' | field message)" "${@:2}"
    expect "$(api "/lifecycle/v1.0.x/edge/cluster/berlin/state/deployment/$1" | field health)" ready
}

releases() {
    local name names=(image crash unprobed memory quota quota-set large stuck) remedy='kubectl -n stuck delete pod web-0'
    add_cluster "$home/test/kubernetes/web"
    step 'releases that work'
    for name in quota quota-set; do
        kubectl create namespace $name
        kubectl --namespace $name create quota small --hard limits.memory=100Mi
    done
    deploy image Deployment 'image: localhost:5000/busybox:missing'
    deploy crash Deployment 'script: exit 3'
    deploy unprobed Deployment '{probe: false, script: busybox sleep 5; exit 9}'
    deploy memory Deployment 'script: exec busybox tail /dev/zero'
    deploy quota Deployment 'memory: 200Mi'
    deploy quota-set StatefulSet 'memory: 200Mi'
    deploy large Deployment 'memory: 100Ti'
    deploy stuck StatefulSet 'image: localhost:5000/busybox:missing'
    for name in "${names[@]}"; do
        await '"ready"' api "/lifecycle/v1.0.x/edge/cluster/berlin/state/deployment/$name/health" >/dev/null
    done

    step 'rollouts that go back say why'
    for name in "${names[@]}"; do
        api /api/v1/rollouts --json "{\"target\": \"edge\", \"deployment\": \"$name\", \"version\": \"2.0.0\"}" | field id >"$name.id"
    done
    went_back image 'cannot pull the image localhost:5000/busybox:missing'
    went_back crash 'ended with exit code 3'
    went_back unprobed 'ended with exit code 9'
    went_back memory 'has too little memory' 32Mi
    went_back quota 'exceeded quota: small'
    went_back quota-set 'exceeded quota: small'
    went_back large 'fits on no node' 'Insufficient memory'

    step 'a StatefulSet stays down after its rollback, until the remedy of the alarm is applied'
    await failed status stuck
    rollout stuck '' | field message
    expect "$(await rollout-stalled api /api/v1/alarms)" 'worked before, and not after the rollback' "$remedy"
    expect "$(trimtab rollouts abort stuck --reason tired 2>&1 || true)" 'abort it, and choose to keep its changes (--keep on the command line)'
    $remedy
    rollout stuck /resume --request POST >/dev/null
    went_back stuck 'cannot pull the image'
    kubectl delete namespace "${names[@]}" --wait=false
}

# core_bundle IMAGE
core_bundle() {
    trimtab apply --yes -f - >/dev/null <<EOF
target: edge
value:
  bundle:
    - name: sd-core
      release: [{name: core, chart: simulated-core, value: [{path: image, text: "$1"}]}]
      version: [{version: 1.0.0, release: [{name: core, chart-version: 1.0.0}]}]
EOF
}

imsi=208930100000001 key=465b5ce8b199b49faa5f0a2ee238a6bc opc=cd63cb71954a9f4e48a5994e37a02baf

# The phone attaches at the core in the namespace $1.
attach() { curl -fsS --max-time 30 --request POST "http://webui.$1.svc.cluster.local:5000/simulator/attach?imsi=$imsi&k=$key&opc=$opc" && echo; }
pods_of_cores() { echo "pods: $(kubectl get pods --all-namespaces --selector app=simulated-core --output 'jsonpath={.items[*].metadata.namespace}')."; }

slice() {
    local path='/site[site-id=berlin]/slice[slice-id=video]' video=/aether/v2.1.x/acme/site/berlin/slice/video own
    add_cluster "$home/examples/simulated-core"
    step 'a slice at the shared core'
    helm install core "$home/examples/simulated-core" --namespace shared --create-namespace --set "image=localhost:5000/trimtab:$version" --wait >/dev/null
    trimtab set -t system '/system/targets/target[name=acme]' \
        '{"model": "aether", "version": "2.1.0", "connection": {"adapter": "sd-core"}, "adapter-access": {"host": ["*.svc"]}}'
    trimtab apply --yes --wait 300 -f "$home/test/kubernetes/acme.yaml"
    printf 'IMSI,Ki,OPC\n%s,%s,%s\n' $imsi $key $opc | trimtab sims import -t acme --site berlin --group cameras --wait 300 -
    await '"address"' attach shared

    step 'a core that never becomes ready leaves the slice where it was'
    core_bundle localhost:5000/trimtab:missing
    sed 's/PT10M/PT60S/' "$home/workflow/library/slice-isolation.yaml" | trimtab apply --yes -f -
    trimtab set -t acme "$path/isolation" core
    expect "$(await compensated api /api/v1/workflow-instances)" 'cannot pull the image localhost:5000/trimtab:missing'
    await 'pods: shared.' pods_of_cores
    [[ $(api $video) != *'"isolated"'* ]] || fail 'the slice has moved'
    expect "$(attach shared)" '"address"'
    trimtab delete -t acme "$path/isolation"

    step 'the slice moves to a core of its own, and a phone attaches there'
    core_bundle "localhost:5000/trimtab:$version"
    trimtab apply --yes -f "$home/workflow/library/slice-isolation.yaml"
    trimtab set -t acme "$path/isolation" core
    own=$(await core-video api $video/isolated | field deployment)
    await '"address"' attach "$own"
    await '"reason"' attach shared

    step 'deleting the slice removes its pod'
    trimtab delete -t acme "$path" --allow-effects delete
    await 'pods: shared.' pods_of_cores
    kubectl delete namespace shared "$own" --wait=false
}

case ${1:-} in
    releases | slice) ;;
    *) fail 'usage: lifecycle.sh releases | slice' ;;
esac
push_image "$image" "$version"
enter "$1"
release install "$chart" --set nodes=1
log_in
"$1"
leave
