# shellcheck shell=bash disable=SC2034,SC2154
# The stages that .ci/run has beside the usual tests. Needs the other files of this folder. See ADR 236.

run_style() {
    local programs=(shellcheck ruff)
    enqueue_checks format lint-javascript lint-portable
    enqueue run_in_turn programs lint-shell lint-python
    run_queue
}

run_structure() {
    build
    enqueue test_module test/architecture test/architecture '!thorough'
    enqueue_checks lint-java lint-java-tests dependencies
    run_queue
}

# The costly tests that guard the most for their processor time. Each line has a module and its classes; the longest come first.
essential_tests=(
    'test/conformance FaultsTest InSyncTest RestartsTest PygnmiTest'
    'test/compatibility'
    'server/southbound DeliveryCheckTest#everySequenceOfThreeStepsKeepsTheRules UndoTest'
    'test/product ConsentTest AdmissionTest RecognisedSecretsTest TenantLeakTest PythonEntryAdapterTest#tenantCannotTakeAnEntryOverOrImportIt'
    'server/store KilledProcessTest ClusterStoreTest RaftMemberTest DeletedBeginningTest'
    'server/core CheckpointsTest ConcurrentWritersTest RetentionTest'
    'server/app RefusalsTest'
    'server/access AuditLogTest ProviderTokensTest'
    'server/features/services TenantIsolationTest'
)
essential_checks=(browser-short archive-start releases references manual)
essential_programs=(chromium netconfd mongod pygnmi buf mkdocs)
essential_cluster_faults='KILL_LEADER|ISOLATE_LEADER'

# test_classes MODULE [CLASS...]: a class that was renamed fails, so that it does not leave the gate unnoticed.
test_classes() {
    local class
    test_module "$1" "$1" '!thorough' "${@:2}" || return
    for class in "${@:2}"; do
        grep -q "^time.${class%#*}[[:space:]]" "$(files_of "$1").tsv" || report_missing "$class"
    done
}

run_essential() {
    local line words programs=("${essential_programs[@]}")
    prepare_programs
    for line in "${essential_tests[@]}"; do
        read -r -a words <<<"$line"
        enqueue test_classes "${words[@]}"
    done
    enqueue_checks "${essential_checks[@]}"
    run_queue
    with_option "-Dtrimtab.faults.only=$essential_cluster_faults" test_cluster 'cluster faults'
}
