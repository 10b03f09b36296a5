# shellcheck shell=bash disable=SC2034,SC2154
# The checks that are no Java tests. Needs results.sh and modules.sh.

checks=() check_about=() check_needs=() check_command=()

# define_check NAME DESCRIPTION PROGRAM COMMAND: without the program, the check is skipped.
define_check() {
    checks+=("$1")
    check_about+=("$2")
    check_needs+=("${3:-bash}")
    check_command+=("$4")
}

run_check() {
    local index
    index=$(index_of "$1" "${checks[@]}") || fail "there is no check '$1'"
    check_with "${check_needs[index]}" "$1" eval "${check_command[index]}"
}

enqueue_checks() {
    local name
    for name in "$@"; do
        enqueue run_check "$name"
    done
}

# Runs the checks $@ one after the other, until one fails.
run_in_turn() {
    local name
    for name in "$@"; do
        run_check "$name" || return
    done
}

define_check programs "installs other people's programs into .tools" '' install_programs
define_check quick-starts "prepares the JVMs' caches" '' refresh_server_cache
define_check portal 'the types and the unit tests of the portal' '' portal/test/unit.sh
define_check demo "the demo's stages" '' 'short_lived ./trimtab demo --check'
define_check cluster-demo 'the demo of a cluster' '' 'short_lived ./trimtab demo --nodes 3 --check'
define_check browser 'the portal in a browser' .tools/bin/chromium portal/test/browser.sh
journeys='journeys setup services open5gs enterprise' # each has its own server
define_check browser-journeys 'the long journeys of "browser"' .tools/bin/chromium "portal/test/browser.sh $journeys"
define_check browser-pages 'the rest of "browser"' .tools/bin/chromium "portal/test/browser.sh --except $journeys"
define_check browser-short 'the part of "browser" that signs in, edits and commits' .tools/bin/chromium 'portal/test/browser.sh portal'
define_check guides 'the commands and portal steps of the tutorials and how-to guides' .tools/bin/chromium portal/test/guides.sh
define_check format 'Spotless on the changed Java files' git 'since_release test/lint/run java'
define_check format-all 'the same on all of them' '' 'test/lint/run java'
define_check lint-java 'Error Prone and NullAway on the changed main sources' git 'since_release test/lint/java main'
define_check lint-java-tests 'the same on the changed tests' git 'since_release test/lint/java test'
define_check lint-all-java 'the same on all main sources' '' 'test/lint/java main'
define_check lint-all-java-tests 'the same on all tests' '' 'test/lint/java test'
define_check dependencies 'the rules for dependencies' '' './mvnw -B -ntp -q --fail-at-end enforcer:enforce'
define_check lint-javascript 'ESLint and Prettier on the changed files' node 'since_release test/lint/run javascript'
define_check lint-all-javascript 'the same on all files' node 'test/lint/run javascript'
define_check lint-shell ShellCheck .tools/bin/shellcheck 'test/lint/run shell'
define_check lint-portable "the README's commands need only Bash 3.2 and BSD's tools" '' test/lint/portable
define_check lint-python 'ruff and mypy' .tools/bin/ruff 'test/lint/run python'
define_check lint-yang yanglint yanglint test/tools/yang-lint
define_check runner 'this command itself' '' test/runner/check.sh
define_check references 'the generated references are current' python3 'test/tools/references --check'
define_check manual 'the links and the navigation of the manual' .tools/bin/mkdocs './trimtab manual'
define_check releases 'commands, settings and protocols of the last release' .tools/bin/buf 'short_lived test/compatibility/check.sh'
define_check example-services 'the tests of the example services' '' test_example_services
define_check example-adapter 'the example adapter, built outside the checkout' '' test/examples/check.sh
define_check clients 'Ansible, MCP and the typed client, installed and used with the demo' .tools/bin/mcp 'short_lived test/clients/check.sh'
define_check ansible-sanity 'ansible-test on the collection' .tools/bin/ansible-test test/clients/sanity.sh
define_check small-machines 'the programs start with little memory, and with any options of Java' '' test/install/small-machines.sh
define_check archive 'the archive and the installation' curl test/install/check.sh
define_check archive-start 'the server starts from an archive without caches' curl check_archive_start
define_check packages 'the image, the Debian package and the SBOM that "archive" has made' .tools/bin/umoci test/install/artifacts.sh
define_check kubernetes-chart 'the image and the chart on a real Kubernetes node' .tools/bin/containerd 'test/kubernetes/check.sh grow faults'
define_check kubernetes-upgrade 'the upgrade from the newest release there' .tools/bin/containerd 'test/kubernetes/check.sh upgrade'
define_check kubernetes-lifecycle "rollouts, and a slice's own core, there" .tools/bin/containerd 'test/kubernetes/check.sh releases slice'
define_check kubernetes-provisioning 'from an inventory to a release there, with OpenTofu' .tools/bin/containerd 'test/kubernetes/check.sh provisioning'
define_check clone 'the installation from a fresh clone' git 'test/install/check.sh --clone'
define_check without-loops 'a copy of the checkout without the feature loops' git test/install/without-loops.sh
define_check conformance-table 'docs/reference/conformance.md is what the last whole run gave' python3 check_conformance_table

programs=(chromium shellcheck ruff ansible-test flit mcp mkdocs opa pygnmi aiosmtpd buf redocly openapi-generator schemathesis yanglint config-repo cloud-init prometheus helm umoci osmo-auc-gen netconfd netconf-testtool kubernetes mongod postgres nft gnmic sdcore-adapter)
install_programs() { test/tools/install.sh ${CI:+--require} "${programs[@]}"; }

# Builds, installs the programs, and makes the starts of servers cheaper.
prepare_programs() {
    build
    enqueue_checks programs quick-starts
    run_queue
}

# Runs $@ with the options of Java that make a short process cheaper.
short_lived() { TRIMTAB_JAVA_OPTIONS="${TRIMTAB_JAVA_OPTIONS:-} $(grep '^-' test/runner/short-lived.options | tr '\n' ' ')" "$@"; }

# Has the linter $@ read only the files that differ from the newest release.
since_release() {
    local release
    release=$(<test/compatibility/newest-release)
    git cat-file -e "$release^{commit}" ||
        fail "the changed files are unknown, because this checkout lacks the commit of the newest release; run: git fetch origin $release"
    LINT_SINCE=$release "$@"
}

check_archive_start() (
    # shellcheck source=/dev/null # its variables stay in this subshell
    . "$distribution/package.sh"
    folder=$(mktemp -d)
    trap 'rm -rf "$folder"' EXIT
    umask 022
    stage_programs "$folder/$name" && pack "$folder/$name" "$folder/archive.tar" && test/install/check.sh --start "$folder/archive.tar"
)

test_example_services() {
    short_lived ./trimtab services test examples/services/camera-network && short_lived ./trimtab services test examples/services/edge-app
}

# What needs public models is skipped without them, and the table must stay the same: most machines do not have them.
check_conformance_table() {
    local results=("$logs") logs=$logs/without-models java_options=("-Dtrimtab.corpora=$home/target/absent") module
    [ "$mode" != named ] || results=(target/test-logs/all)
    test/tools/conformance --check "${results[@]}" && mkdir -p "$logs" || return
    for module in $(modules_with '@Tag\("corpora"\)'); do
        test_module "$module" "$module" 'corpora & !thorough' || return
    done
    test/tools/conformance --check "${results[@]}" "$logs"
}
