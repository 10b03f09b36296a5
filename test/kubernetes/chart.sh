#!/usr/bin/env bash
# Installs, grows, upgrades and restores Trimtab with its packaged chart and image.
#
#   chart.sh grow | faults | upgrade ARCHIVE CHART
#
# ARCHIVE and CHART are the image and the chart of an earlier release.
# shellcheck source=test/kubernetes/steps.sh
. "$(dirname "$0")/steps.sh"
one_machine=(--set antiAffinity.required=false)

add_target() {
    log_in
    trimtab set -t system '/system/targets/target[name=acme]' '{"model": "aether", "version": "2.1.0"}'
}

# under_writes NAME COMMAND...: no write may fail for good or be lost while the command runs.
under_writes() {
    local log=$TMPDIR/$namespace/$1.log input writer
    exec {input}> >(TRIMTAB_TOKEN=$(token) python3 "$home/test/kubernetes/writer.py" "$(url)" "$TMPDIR/$namespace/server/ca.crt" "$1" >"$log" 2>&1)
    writer=$!
    await writing cat "$log" >/dev/null
    "${@:2}" {input}>&-
    exec {input}>&-
    wait "$writer" || fail "$(cat "$log")"
    tail -n 20 "$log"
}

members() { api /api/v1/cluster | python3 -c 'import json, sys
for node in json.load(sys.stdin)["nodes"]: print(node["address"].split(".")[0], node["role"], "ready" if node["ready"] else "waiting")'; }
count_ready() { echo "$(members | grep -c ' ready') of $(members | wc -l)"; }
await_members() { k rollout status statefulset/trimtab --timeout 10m >/dev/null && await "$1 of $1" count_ready; }
leader() { await leader members | awk '$2 == "leader" { print $1 }'; }

grow() {
    local refusal
    enter grow
    step 'one node'
    release install "$chart" --set nodes=1
    add_target

    step 'growing is refused while the anti-affinity changes'
    ! refusal=$(release upgrade "$chart" --set nodes=3 "${one_machine[@]}" 2>&1) || fail 'the upgrade is not refused'
    expect "$refusal" 'first upgrade with nodes=1'

    step 'the steps that the refusal names'
    release upgrade "$chart" --set nodes=1 "${one_machine[@]}"
    under_writes grow release upgrade "$chart" --set nodes=3 "${one_machine[@]}"
    await_members 3
    leave
}

# The pod must end with the exit code 0, and without a stack trace.
delete_leader() {
    local pod follower watcher
    pod=$(leader)
    k logs --follow --tail 1 "$pod" >"$TMPDIR/stop.log" &
    follower=$!
    kubectl --namespace "$namespace" get pod "$pod" --watch --output 'jsonpath=exit {.status.containerStatuses[0].state.terminated.exitCode};' >"$TMPDIR/exit" &
    watcher=$!
    await exit cat "$TMPDIR/exit" >/dev/null
    k delete pod "$pod"
    wait "$follower"
    kill "$watcher"
    cat "$TMPDIR/stop.log"
    await_members 3
    expect "$(cat "$TMPDIR/stop.log")" 'hands the leadership over'
    ! grep -E $'^\tat |stack_trace' "$TMPDIR/stop.log" || fail 'the leader has logged a stack trace'
    expect "$(cat "$TMPDIR/exit")" 'exit 0;'
}

restart_nodes() {
    k rollout restart statefulset/trimtab
    await_members 3
}

lose_volume() {
    k delete pvc "data-$1" --wait=false
    k delete pod "$1"
    await_members 3
}

faults() {
    enter faults
    step 'three nodes from the start'
    release install "$chart" "${one_machine[@]}" --set backups.intervalMinutes=1
    add_target
    trimtab set -t acme '/traffic-class[traffic-class-id=kept]/description' 'from the backup'
    await_members 3

    step "the leader's pod is deleted"
    under_writes deleted delete_leader

    step 'a rolling restart'
    under_writes restarted restart_nodes

    step 'the leader loses its volume'
    under_writes lost lose_volume "$(leader)"

    step "a restore from the chart's backup"
    await /trimtab- trimtab get -t system /system/backups --content state
    helm uninstall trimtab --namespace "$namespace" --wait
    k delete pvc data-trimtab-{0,1,2}
    release install "$chart" "${one_machine[@]}" --set backups.restore=newest,backups.admit=admin
    release upgrade "$chart" "${one_machine[@]}" --set backups.restore=
    log_in
    await_members 3
    expect "$(trimtab get -t acme '/traffic-class[traffic-class-id=kept]')" 'from the backup'
    trimtab set -t acme '/traffic-class[traffic-class-id=kept]/description' 'after the restore'
    leave
}

upgrade() {
    local earlier
    earlier=$(helm show chart "$2" | sed -n 's/^appVersion: //p')
    enter upgrade
    step "three nodes of $earlier"
    push_image "$1" "$earlier"
    # The Job of 0.6.0 has too small a first heap for its start-up cache.
    crane mutate "localhost:5000/trimtab:$earlier" --env TRIMTAB_JAVA_OPTIONS=-Xms64m 2>/dev/null
    release install "$2" "${one_machine[@]}"
    add_target

    step "the upgrade to $version"
    under_writes upgrade release upgrade "$chart" --reuse-values
    await_members 3
    [ "$(api /api/v1/cluster | grep -cF "\"$earlier\"")" = 0 ] || fail "a node still runs $earlier"
    leave
}

case ${1:-} in
    grow | faults | upgrade) ;;
    *) fail 'usage: chart.sh grow | faults | upgrade ARCHIVE CHART' ;;
esac
push_image "$image" "$version"
"$@"
