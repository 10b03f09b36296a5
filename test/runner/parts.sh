# shellcheck shell=bash disable=SC2034,SC2154
# The parts of `./trimtab test --all` and of `--thorough`. Together they have every test and check once.
# On two processors a part has to end within 25 minutes, or within 30 with --thorough: split one that grows.

parts=() part_about=() part_programs=()

# define_part NAME DESCRIPTION [PROGRAM]: a thorough run installs the program beside the usual ones.
define_part() {
    parts+=("$1")
    part_about+=("$2")
    part_programs+=("${3:-}")
}

# The longest come first, so that the short ones fill the end of a run.
define_part product 'the server with its backends, Prometheus and the Helm chart' prom-label-proxy
define_part features 'Git, rollouts and services on a whole server'
define_part clients "other people's clients, and the command line as a process" lemming
define_part devices 'delivery to gNMI and NETCONF devices, and their archive' lemming
define_part portal 'the portal, in a browser too' keycloak
define_part guides 'the commands and portal steps of the manual'
define_part install 'the manual, the demos, the packages and the examples'
define_part lint 'the linters on all files, the architecture, and this command'
define_part faults 'kills, restarts and network faults of one server' lemming
define_part server 'the modules of the server and of the command line' keycloak
for policy in report correct adopt; do
    define_part "delivery-$policy" "every sequence of four steps under the policy $policy, or of five with --thorough"
done
define_part delivery 'the modules of delivery, with every sequence of three steps'
define_part engine 'the model engine'
define_part models 'generated and public models'
define_part adapters 'the adapters, without a server'
define_part compatibility 'data and interfaces of earlier releases'
define_part bench 'the workloads of the bench'
define_part cluster 'faults in a cluster'
common_parts=("${parts[@]}") # only --thorough has the others

define_part netbox 'the NetBox adapter, plans and filters, with a real NetBox' netbox
define_part boot 'network boot of machines in QEMU' qemu
define_part routers 'verified changes at BIRD, in network namespaces' bird
define_part pods 'the chart, rollouts and slices on a real Kubernetes node' kubernetes-node
define_part pods-upgrade 'the upgrade from the newest release on that node' kubernetes-node
define_part pods-provisioning 'from an inventory to a release on that node, with OpenTofu' kubernetes-node
define_part clone 'the installation from a fresh clone'
define_part removal 'the build and the start without a feature'
define_part sample '100,000 random sequences of six to eight steps at a device'
for seed in {2..10}; do
    define_part "cluster-$seed" "the part cluster with the seed $seed"
done

four_steps='DeliveryCheckTest#everySequenceOfFourStepsKeepsTheRules'

# The modules test/product and test/conformance are too large for one JVM, and for one part.
chart_tests='dev.trimtab.fixtures.chart.*'
slow_clients=(ClusterInstallTest GeneratedClientsTest GreedyUsersTest SchemathesisTest)
feature_tests=(dev.trimtab.fixtures.{gitops,rollouts,services}'.*')
fault_tests=(FaultsTest InSyncTest KilledServerTest RestartsTest)
device_tests=(ArchiveSequencesTest CheckSampleTest Device{Archive,Delivery,Profiles}Test DriftEventsTest First{Exercises,Import}Test
    FlakyDeviceTest {Netconf,NetconfProfiles,RemoteNetconf}Test {Respelled,Small}EditsTest SharedDeviceTest TargetsTestCommandTest TesttoolTest)

# The part that has the tests of the module $1. A new module is never left out.
part_of() {
    case $1 in
        server/engine | test/product | test/models | test/compatibility | test/bench) echo "${1#*/}" ;;
        adapters/netbox) if [ "$mode" = thorough ]; then echo netbox; else echo adapters; fi ;;
        adapters/*) echo adapters ;;
        server/southbound*) echo delivery ;;
        test/conformance) echo clients ;;
        test/architecture) echo lint ;;
        *) echo server ;;
    esac
}

# Queues the jobs of the part $1. Those that tolerate no other job beside them go into the array alone.
enqueue_part() {
    local part=$1 module patterns=()
    case $part in
        product)
            patterns=("${feature_tests[@]/#/!}" "!$chart_tests" '!NetworkBootTest' '!RealRoutersTest')
            enqueue test_module 'product: the chart' test/product "$tags" "$chart_tests"
            ;;
        features) enqueue test_module features test/product "$tags" "${feature_tests[@]}" ;;
        clients)
            patterns=("${fault_tests[@]/#/!}" "${device_tests[@]/#/!}" "${slow_clients[@]/#/!}" '!ClusterFaultsTest')
            enqueue test_module 'clients: the slowest' test/conformance "$tags" "${slow_clients[@]}"
            enqueue_checks clients ansible-sanity
            ;;
        devices) enqueue test_module devices test/conformance "$tags" "${device_tests[@]}" ;;
        portal) enqueue_checks browser-pages browser-journeys portal ;;
        guides) enqueue_checks guides ;;
        install)
            enqueue run_in_turn archive packages
            enqueue_checks demo cluster-demo archive-start small-machines manual references example-services
            alone+=('run_check example-adapter') # it runs Maven on the modules' folders
            ;;
        lint) enqueue_checks lint-all-{java,java-tests,javascript} format-all dependencies runner lint-{shell,portable,python,yang} ;;
        faults) enqueue test_module faults test/conformance "$tags" "${fault_tests[@]}" ;;
        server) patterns=('!RealNetBoxPlanTest' '!RealNetBoxFilterTest') ;;
        delivery) patterns=("!$four_steps" '!FiveStepsTest' '!LongSequencesTest') ;;
        delivery-*)
            if [ "$mode" = thorough ]; then patterns=(FiveStepsTest); else patterns=("$four_steps"); fi
            enqueue with_option "-Dtrimtab.check.only=${part#delivery-}" test_module "$part" server/southbound "$tags" "${patterns[@]}"
            ;;
        compatibility) enqueue_checks releases ;;
        cluster) alone+=('test_cluster cluster') ;;
        cluster-*) alone+=("with_option -Dtrimtab.faults.seed=${part#cluster-} test_cluster $part") ;;
        netbox)
            enqueue test_module 'netbox: test/product' test/product "$tags" 'dev.trimtab.fixtures.netbox.*'
            enqueue test_module 'netbox: server/features/links' server/features/links "$tags" RealNetBoxPlanTest
            enqueue test_module 'netbox: server/features/netbox' server/features/netbox "$tags" RealNetBoxFilterTest
            ;;
        boot) enqueue test_module boot test/product "$tags" NetworkBootTest ;;
        routers) enqueue test_module routers test/product "$tags" RealRoutersTest ;;
        pods) enqueue run_in_turn kubernetes-chart kubernetes-lifecycle ;; # each packages first
        pods-upgrade) enqueue_checks kubernetes-upgrade ;;
        pods-provisioning) enqueue_checks kubernetes-provisioning ;;
        clone) enqueue_checks clone ;;
        removal) enqueue_checks without-loops ;;
        sample) enqueue test_module sample server/southbound "$tags" LongSequencesTest ;;
    esac
    [ "$mode $part" != 'thorough product' ] || patterns+=('!dev.trimtab.fixtures.netbox.*')
    for module in $(modules); do
        [ "$(part_of "$module")" != "$part" ] || enqueue test_module "$part: $module" "$module" "$tags" "${patterns[@]}"
    done
}

# Runs the parts $@ side by side.
run_parts() {
    local part job alone=() tags='!thorough'
    [ "$mode" != thorough ] || tags=$any_tests
    for part in "$@"; do enqueue_part "$part"; done
    run_queue
    for job in "${alone[@]}"; do eval "$job"; done
    for part in "$@"; do
        is_one_of "$part" portal guides install cluster{,-{2..10}} pods{,-upgrade,-provisioning} clone removal || require_tests "$part"
    done
}

# Builds, and installs the programs that the parts $@ need.
prepare_parts() {
    local part index
    for part in "$@"; do
        index=$(index_of "$part" "${parts[@]}")
        [[ $mode != thorough || -z ${part_programs[index]} ]] || programs+=("${part_programs[index]}")
    done
    prepare_programs
}

run_all() {
    local chosen=("${names[@]}")
    [ ${#chosen[@]} -gt 0 ] || chosen=("${common_parts[@]}")
    prepare_parts "${chosen[@]}"
    run_parts "${chosen[@]}"
    [ ${#names[@]} -gt 0 ] || run_check conformance-table
}

run_thorough() {
    export THOROUGH=1
    java_options=(-Dtrimtab.scale=1 -Djunit.jupiter.execution.timeout.default=1d -Dtrimtab.watchdog=P1D "${java_options[@]}")
    if [ ${#names[@]} -gt 0 ]; then
        run_named "${names[@]}"
    else
        run_named "${parts[@]}"
        run_check conformance-table
    fi
}
