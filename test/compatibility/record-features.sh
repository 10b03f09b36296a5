# shellcheck shell=bash disable=SC2154
# The part of record.sh that uses the features of 0.4.0. StoredFeaturesTest goes on with what it leaves.

add_features() {
    mkdir backends
    add_sim_card
    add_service
    add_paused_loop
    add_helm_release
    add_request
    add_acknowledged_alarm
    add_netconf_device
    [ "$format" -lt 6 ] || { add_import; add_saved_values; add_running_rollout; add_subscriber; }
    # These two end by themselves, so they come last: the server is killed before that.
    trimtab authority --target office '/net/vlan[id=800]' --override 2m --reason 'an incident'
    trimtab set --target office '/net/vlan[id=800]/name' 'by hand'
    trimtab set --target radio /radio/power 30 --confirm-within 2m --wait 60
}

# Fails if the machine was too slow for the deadlines above.
check_deadlines() {
    api /net/v1.0.x/office/net/vlan/800 | grep -q 'by hand'
    api /api/v1/pending-commits | grep -q radio
}

add_target() { trimtab set --target system "/system/targets/target[name=$1]" "$2"; }
add_net() { add_target "$1" '{"model": "net", "version": "1.0.0"}'; }

# The adapter of this target runs in the server, and has a core of its own.
add_sim_card() {
    local core=$backend_host:19501
    add_target mine "{\"model\": \"aether\", \"version\": \"2.1.0\", \"connection\": {\"adapter\": \"sd-core\"},
        \"adapter-access\": {\"host\": [\"$core\"]}}"
    trimtab set --target mine / "$(sed "s/127.0.0.1:19500/$core/" "$here/input/acme.json")" --wait 60
    printf '%s\n' IMSI,K,OPc 208930010000001,000102030405060708090a0b0c0d0e0f,f0e0d0c0b0a090807060504030201000 > "$work/cards.csv"
    trimtab sims import --target mine --site berlin --group cameras --wait 60 "$work/cards.csv"
}

# The instance "yard" gets its VLAN from the pool. "lobby" shares the MTU with a person.
add_service() {
    add_net office
    trimtab services add "$here/input/guest-net" --role operator --shared-target office
    trimtab services offer guest-net --enterprise acme
    trimtab set --target acme-guest-net '/guest-net[name=yard]' '{}'
    trimtab set --target office '/net/vlan[id=850]' '{"mtu": 1400}'
    trimtab set --target acme-guest-net '/guest-net[name=lobby]' '{"vlan": 850}'
}

add_paused_loop() {
    add_net plant
    trimtab set --target plant '/net/vlan[id=1]' '{"mtu": 1500}'
    trimtab set --target system '/system/loops/loop[name=tuner]' \
        '{"target": ["plant"], "hold": 0, "rule": [{"name": "mtu", "path": "/net/vlan/mtu", "min": 1000, "max": 2000}]}'
    trimtab service-accounts add tuner --groups loop-operator@plant
    trimtab loops pause tuner
}

add_helm_release() {
    local fleet=$backend_host:19443
    add_target edge "{\"model\": \"lifecycle\", \"version\": \"1.0.0\", \"connection\": {\"adapter\": \"lifecycle\"},
        \"adapter-access\": {\"host\": [\"$fleet\", \"registry.example.org\"]}}"
    trimtab set --target edge / "$(sed "s/FLEET/$fleet/" "$here/input/edge.json")" --wait 60
    trimtab set --target edge '/deployment[name=hello]' '{"bundle": "hello", "version": "1.0.0", "cluster": "edge-01", "namespace": "apps"}' \
        --wait 60 --comment 'install hello'
    curl -sSf "http://$fleet/apis/fleet.cattle.io/v1alpha1/helmops" -o backends/helmops.json
}

add_request() {
    add_net vault
    trimtab set --target system '/system/approvals/rule[name=vault]' '{"target": ["vault"], "approver-group": ["administrator"]}'
    trimtab set --target vault /net/note 'asked for' --request-approval || true # the exit code is 1 while it waits
    api /api/v1/change-requests | jq -e '.[][0]' > expected/request.json
}

# A shelf for a target that is not there raises an alarm, whatever the date and the backends.
add_acknowledged_alarm() {
    trimtab set --target system '/system/alarms/shelf[name=typo]' '{"resource": ["nowhere:/"]}'
    await shelf_alarm
    trimtab alarms ack "$(shelf_alarm)" --comment 'I am on it'
}

shelf_alarm() { api /api/v1/alarms | jq -er '.alarms[] | select(.type == "setting-without-effect") | .id'; }

add_netconf_device() {
    cp "$work"/device/host-key{,.pub} backends
    printf netconf > "$work/username"
    printf secret > "$work/password"
    echo "[$backend_host]:19830 $(cat backends/host-key.pub)" > "$work/known_hosts"
    trimtab credentials set radio "username=$work/username" "password=$work/password" "known_hosts=$work/known_hosts"
    mkdir "$work/radio"
    cp "$work/device/radio.yang" "$work/radio"
    trimtab models add "$work/radio" --name radio --version 1.0.0 --implement radio
    add_target radio "{\"model\": \"radio\", \"version\": \"1.0.0\",
        \"connection\": {\"protocol\": \"netconf\", \"address\": \"$backend_host\", \"port\": 19830, \"credentials\": \"radio\"}}"
    trimtab set --target radio /radio '{"name": "roof", "power": 10}' --wait 60
}

# A second target for the same device, which only imports it.
add_import() {
    add_target imported "{\"model\": \"radio\", \"version\": \"1.0.0\",
        \"connection\": {\"protocol\": \"netconf\", \"address\": \"$backend_host\", \"port\": 19830, \"credentials\": \"radio\", \"drift\": \"report\"}}"
    trimtab import imported --wait
}

# The device has its own name for a VLAN that a service writes.
add_saved_values() {
    trimtab set --target system '/system/targets/target[name=office]/connection' "{\"address\": \"$backend_host\", \"port\": 19339, \"tls\": false}"
    trimtab set --target office /net/note connected --wait 60
    trimtab set --target acme-guest-net '/guest-net[name=cellar]' '{"vlan": 860}' --wait 60
}

# Its first wave waits for a person.
add_running_rollout() {
    local name
    for name in east west; do
        add_target $name "{\"model\": \"net\", \"version\": \"1.0.0\", \"label\": [{\"name\": \"ring\", \"value\": \"$name\"}]}"
    done
    trimtab set --target system '/system/rollouts/policy[name=gated]' '{"wave": [{"name": "east", "selector": "ring=east"}], "soak-time": 0, "gate": {"approval": {"role": "operator"}}}'
    trimtab set -l ring /net/note 'rolled out' --rollout=gated --detach --yes
    await api /net/v1.0.x/east/net/note
}

add_subscriber() {
    local database=$backend_host:19017
    add_target campus "{\"model\": \"aether\", \"version\": \"2.1.0\", \"connection\": {\"adapter\": \"open5gs\"},
        \"adapter-access\": {\"host\": [\"$database\"]}}"
    trimtab set --target campus / "$(sed "s/DATABASE/$database/" "$here/input/campus.json")" --wait 60 --comment 'the first subscriber'
}

# The backup is restored with --hold, and its server runs until it holds an adapter whose core is down.
add_hold() {
    kill "$backends"
    mkdir held
    printf '%s\n' "data = $PWD/held/data" "data-key = $PWD/data.key" 'gnmi-port = 0' 'rest-port = 19080' > "$work/held"
    local admit=()
    [[ $("$release/trimtab" restore --help) != *--admit* ]] || admit=(--admit admin)
    trimtab restore backup.zip --hold "${admit[@]}" --config "$work/held"
    "$release/trimtab" up --config "$work/held" > "$work/held.log" 2>&1 &
    await is_held
    kill $!
    wait $! || true
}

is_held() { api /api/v1/targets/mine | grep '"held"'; }
