# shellcheck shell=bash disable=SC2034
# The parts of `./trimtab test --thorough`. Each has to end within 30 minutes on two processors, with the build: split one that grows.

parts=()
declare -A part_about part_programs part_tests

# part NAME DESCRIPTION [PROGRAMS [TESTS]]: PROGRAMS are installed beside the usual ones, and TESTS are patterns of Surefire.
part() {
    parts+=("$1")
    part_about[$1]=$2
    part_programs[$1]=${3:-}
    part_tests[$1]=${4:-}
}

# The patterns $@, each with commas, as exclusions.
except() {
    local IFS=,
    local all="$*"
    printf '!%s' "${all//,/,!}"
}

below() { printf 'dev/trimtab/%s/**/*Test' "$1"; }

netbox_tests=$(below adapter/netbox),$(below fixtures/netbox)
fault_tests=FaultsTest,InSyncTest,KilledServerTest,RestartsTest
# The part "server" takes every test outside these packages, so that a new package is never left out.
other_packages=$(for package in engine models adapter fixtures conformance compatibility bench; do below $package; echo; done | paste -sd ,)

part engine 'the model engine' '' "$(below engine)"
part models 'generated and public models' '' "$(below models)"
part server 'the server and the command line, with Keycloak' keycloak "**/*Test,$(except "$other_packages")"
part adapters 'the adapters, without a server' '' "$(below adapter),$(except "$netbox_tests")"
part netbox 'the NetBox adapter, with a real NetBox' netbox "$netbox_tests"
part product 'the server with its backends, Git, Prometheus and the Helm chart' prom-label-proxy "$(below fixtures),$(except "$netbox_tests")"
part clients "other people's clients, and the device lemming" lemming "$(below conformance),$(except $fault_tests ClusterFaultsTest)"
part faults 'kills, restarts and network faults of one server' '' $fault_tests
part compatibility 'data and interfaces of earlier releases' '' "$(below compatibility)"
part bench 'the workloads of the bench' '' "$(below bench)"
part portal 'the portal in a browser, with Keycloak, and the linters' keycloak
part install 'the manual, the demos, the packages and the example adapter'
part clone 'the installation from a fresh clone'
for seed in {1..10}; do
    part "cluster-$seed" "20 rounds of faults in a cluster, with the seed $seed" '' ClusterFaultsTest
done
