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

run_essential() {
    build
}
