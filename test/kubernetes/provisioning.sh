#!/usr/bin/env bash
# From an inventory to a release: the checkout's server, Git, examples/cluster with OpenTofu, and the node of `node.sh --later`.
# JenkinsJob stands in for Jenkins, and machine.sh for SSH and RKE2. The commands are those of docs/how-to/install-a-cluster.md.
# shellcheck source=test/kubernetes/steps.sh
. "$(dirname "$0")/steps.sh"
trap '[ $? = 0 ] || { tail -n 40 server.log jenkins.log; trimtab workflows instances; [ ! -e "$KUBECONFIG" ] || show_pods; } >&2' EXIT
trimtab() { "$home/trimtab" "$@"; }
export TRIMTAB_SESSION=$TMPDIR/session.json MACHINES=$TMPDIR/machines PATH=$TMPDIR/bin:$PATH
cluster='/site[name=berlin]/cluster[name=lab]' worker=10.200.0.2 rke2=v1.34.3+rke2r1
job=("$home/examples/cluster/job.sh" "$TMPDIR/sites.git" "$TMPDIR/state" --token-file "$TMPDIR/job.token")

# ends_with TEXT...: waits until the instance has failed or ended.
ends_with() {
    local said
    said=$(trimtab workflows show "$instance" --wait 900 2>&1 || true)
    expect "$said" "$@"
    sed -n '/^status/p; /^error/p' <<<"$said"
}

run_job() { SITE=berlin CLUSTER=lab "${job[@]}" 2>&1; }

# refused TEXT: the job fails with this text.
refused() {
    local said
    ! said=$(run_job) || fail "the job succeeds: $said"
    expect "$said" "$1"
}

installed_once() {
    [ "$(cat "$MACHINES"/{"$NODE_ADDRESS",$worker}/installations)" = "server $rke2"$'\n'"agent $rke2" ] ||
        fail "not each machine was installed once: $(grep -r '' "$MACHINES"/*/installations)"
}

step 'a server, a Config Repo and a CI job'
mkdir -p bin state "$MACHINES/$NODE_ADDRESS"
ln -s "$TOFU" bin/tofu
ln -s "$home/trimtab" bin/trimtab
ln -s "$home/test/kubernetes/machine.sh" bin/ssh
git init --quiet --bare --initial-branch main sites.git
trimtab up >server.log 2>&1 &
"${JAVA_HOME:+$JAVA_HOME/bin/}java" -cp "$home/fixtures/target/trimtab-demo.jar" dev.trimtab.fixtures.jenkins.JenkinsJob "${job[@]}" >jenkins.log 2>&1 &
cp "$(await 'is in the file' cat server.log | sed -n 's/.* is in the file \(.*\) ; .*/\1/p')" password
await 'logged in' sh -c 'trimtab login --user admin <password'
read -r jenkins user token <<<"$(await http:// head -n 1 jenkins.log)"
printf '%s\n' "$user" "$token" | trimtab credentials set jenkins --ask username --ask token
trimtab service-accounts add installer --groups installer
trimtab service-accounts token installer first >job.token
trimtab apply --yes -f - >/dev/null <<YAML
target: system
path: /system
value:
  roles: {role: [{name: installer, permission: [{name: login, action: [read, write], target: [system], allow: ['/system/credentials/credential[name=lab]']}]}]}
  bindings: {binding: [{name: installer, role: installer, group: [installer], target: [system]}]}
  workflows: {credentials: [{name: jenkins, origin: ["$jenkins"]}]}
  targets:
    target:
      - name: sites
        model: provisioning
        version: 1.0.0
        connection: {adapter: config-repo, option: [{name: repository, value: "$TMPDIR/sites.git"}]}
        backend: [{name: clusters, adapter: kubernetes, option: [{name: poll-seconds, value: "2"}]}]
        adapter-access: {repository: ["$TMPDIR/sites.git"], host: ["$NODE_ADDRESS:6443"], credentials: [lab]}
      - name: edge
        model: lifecycle
        version: 1.0.0
        connection: {adapter: lifecycle, option: [{name: poll-seconds, value: "3"}]}
        adapter-access: {host: ["$NODE_ADDRESS:6443", "$NODE_ADDRESS:5000"], credentials: [lab]}
YAML
trimtab apply --yes -f "$home/workflow/library/register-cluster.yaml" >/dev/null
sed "s|https://jenkins.example.org|$jenkins|" "$home/workflow/library/install-cluster.yaml" | trimtab apply --yes -f - >/dev/null

step 'the inventory, and a release for each cluster with its label'
trimtab apply --yes -f - >/dev/null <<YAML
target: sites
value:
  organisation: [{name: acme, domain: example.org, address-space: 10.200.0.0/16}]
  site:
    - name: berlin
      organisation: acme
      block: 10.200.0.0/22
      deployment: [{name: production}]
      prefix: [{name: mgmt, cidr: 10.200.0.0/24, role: management, deployment: production, zone: mgmt}]
      virtual-machine:
        - {name: node, deployment: production, interface: [{name: eth0, address: [{prefix: mgmt, ip: $NODE_ADDRESS}]}]}
        - {name: worker, deployment: production, interface: [{name: eth0, address: [{prefix: mgmt, ip: $worker}]}]}
      cluster:
        - name: lab
          installer: rancher
          version: $rke2
          network-plugin: calico
          multus: true
          pod-range: 10.77.0.0/24
          label: [{name: env, value: lab}]
          ssh: {user: ubuntu, private-key-file: ~/.ssh/id_ed25519}
          node:
            - {name: node, role: [etcd, controlplane, worker]}
            - {name: worker, role: [worker], label: [{name: rack, value: two}], taint: [{name: radio, value: du, effect: NoSchedule}]}
          api-server: {url: "https://$NODE_ADDRESS:6443", credentials: lab}
YAML
helm push "$(helm package "$home/test/kubernetes/web" | sed 's/.*: //')" "oci://$NODE_ADDRESS:5000/charts" --plain-http 2>/dev/null
trimtab apply --yes -f - >/dev/null <<YAML
target: edge
value:
  chart: [{name: web, repository: "oci://$NODE_ADDRESS:5000/charts", plain-http: true, version: [{version: 1.0.0}]}]
  bundle:
    - name: web
      release: [{name: web, chart: web, values-yaml: "script: echo served >/index.html; exec busybox httpd -f -p 8080"}]
      version: [{version: 1.0.0, release: [{name: web, chart-version: 1.0.0}]}]
  cluster-group: [{name: labs, selector: [{label: env, value: [lab]}]}]
  deployment: [{name: web, bundle: web, version: 1.0.0, group: labs, namespace: web}]
YAML
expect "$(await reachable trimtab get -t sites "$cluster/state" -o json)" false

step 'the job installs the server, and fails at a worker that is switched off'
for name in node worker; do trimtab call -t sites "/site[name=berlin]/virtual-machine[name=$name]/mark-ready"; done
input='{"target": "sites", "site": "berlin", "cluster": "lab"}'
trimtab workflows start install-cluster "$input" --dry-run >/dev/null
instance=$(trimtab workflows start install-cluster "$input" -o json | field id)
ends_with 'status   failed' runJob/install '/1/ ended with FAILURE'
expect "$(<jenkins.log)" "$worker port 22: No route to host"

step 'a retry installs only the worker, and the cluster is registered'
mkdir "$MACHINES/$worker"
trimtab workflows retry "$instance" >/dev/null
ends_with 'status   completed' register/runRegisterCluster
installed_once
expect "$(<"$MACHINES/$worker/etc/rancher/rke2/config.yaml")" rack=two radio=du:NoSchedule "\"node-ip\": \"$worker\""
expect "$(<"$MACHINES/$NODE_ADDRESS/etc/rancher/rke2/config.yaml")" $'- "multus"\n- "calico"' '"disable-etcd": false'
! grep -F "$(<"$MACHINES/$NODE_ADDRESS/var/lib/rancher/rke2/server/node-token")" -r jenkins.log state || fail 'the token of the nodes has leaked'

step 'the release runs, in the range of the inventory'
await ready trimtab get -t edge '/cluster[name=lab]/state/deployment[name=web]/health'
expect "$(helm list --namespace web)" web-1.0.0 deployed
address=$(kubectl --namespace web get pods --output 'jsonpath={.items[0].status.podIP}')
expect "$address" 10.77.0.
expect "$(curl -fsS --max-time 30 "http://$address:8080/")" served

step 'no further build installs again, even without its state'
expect "$(run_job)" 'Apply complete'
rm state/*
expect "$(run_job)" '3 added'
installed_once

step 'a machine that was installed again joins again, and a new server joins although its name comes first'
rm -r "${MACHINES:?}/$worker"
mkdir "$MACHINES"/{$worker,10.200.0.3}
trimtab set -t sites '/site[name=berlin]' '{
  "virtual-machine": [{"name": "added", "deployment": "production", "interface": [{"name": "eth0", "address": [{"prefix": "mgmt", "ip": "10.200.0.3"}]}]}],
  "cluster": [{"name": "lab", "node": [{"name": "added", "role": ["etcd", "controlplane"]}]}]}' --wait 300
expect "$(run_job)" 'Apply complete'
installed_once
expect "$(<"$MACHINES/10.200.0.3/etc/rancher/rke2/config.yaml")" "server: https://$NODE_ADDRESS:9345"

step 'the job refuses what it would change or ignore, and the credentials of another cluster'
mkdir -p others/{"$NODE_ADDRESS",$worker,10.200.0.3}
MACHINES=$TMPDIR/others refused 'has credentials named lab'
trimtab delete -t sites "$cluster/node[name=added]" --allow-effects delete --wait 300
refused 'the plan removes added'
trimtab set -t sites "$cluster/node[name=worker]/label[name=rack]/value" three --wait 300
rm state/*
refused 'RKE2 runs here already'
git clone --quiet sites.git edited
sed -i 's/"cluster_name"/"cluster_size": 3, &/; s/"multus"/"mtu": 9000, &/; s/"host"/"port": 2222, &/' edited/sites/berlin/terraform/lab/*.json
git -C edited -c user.name=test -c user.email=test@example.org commit --quiet --all --message 'Add unknown values'
job[1]=$TMPDIR/edited
refused 'would ignore cluster_size, mtu, port'
installed_once
