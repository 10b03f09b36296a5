# shellcheck shell=bash disable=SC2154
# `./trimtab test`. Needs the variables and functions of ./trimtab. See docs/contributing/run-the-tests.md and ADR 111.

# shellcheck source=test/runner/results.sh
. "$home/test/runner/results.sh"
# shellcheck source=test/runner/queue.sh
. "$home/test/runner/queue.sh"
# shellcheck source=test/runner/modules.sh
. "$home/test/runner/modules.sh"
# shellcheck source=test/runner/checks.sh
. "$home/test/runner/checks.sh"
# shellcheck source=test/runner/usual.sh
. "$home/test/runner/usual.sh"
# shellcheck source=test/runner/gate.sh
. "$home/test/runner/gate.sh"
# shellcheck source=test/runner/parts.sh
. "$home/test/runner/parts.sh"
# shellcheck source=test/runner/named.sh
. "$home/test/runner/named.sh"

test_usage() {
    local index
    cat <<'EOF'
Usage: trimtab test [NAME...] [-DPROPERTY=VALUE...]
       trimtab test --quick | --style | --structure | --essential
       trimtab test --all [PART...]
       trimtab test --thorough [PART | NAME]...

Runs the cheaper tests of the product's modules, the demo and one kill of a server. The last line counts them.
  --quick      Leaves out the demo, the kill and other slow tests.
  --style      Checks the format of the changed files, and lints the scripts. Run it before each commit.
  --structure  Builds, tests the architecture, and lints the changed Java files.
  --essential  Runs the costly tests that every commit has to pass.
  --all        Runs every test and check, or those of the named parts.
  --thorough   Does the same with large counts, and with programs that take minutes to install.
  -D...        Goes to the JVMs of the tests, as do -X..., -agentlib:... and -javaagent:...

CI runs --style, --structure, the command without options and --essential, in that order. So does .ci/run.
A file counts as changed if it differs from the newest release.

A NAME runs just that: a module (server/core, or core), a class (SetTest), a method (SetTest#name), or a check:
EOF
    for index in "${!checks[@]}"; do
        printf '  %-23s %s\n' "${checks[index]}" "${check_about[index]}"
    done
    printf '\nThe parts of --all and --thorough:\n'
    for index in "${!parts[@]}"; do
        [ "$index" -ne ${#common_parts[@]} ] || printf '\nOnly --thorough has these parts:\n'
        printf '  %-23s %s\n' "${parts[index]}" "${part_about[index]}"
    done
}

wrong_test() { wrong_use "$1; see ./trimtab test --help"; }

# Sets mode, names, java_options, and repeat: the command that runs a test with the same options.
parse_test_arguments() {
    mode=usual names=() java_options=() repeat='./trimtab test'
    while [ $# -gt 0 ]; do
        case $1 in
            -h | --help) test_usage; exit ;;
            --quick | --style | --structure | --essential | --all | --thorough)
                [ "$mode" = usual ] || wrong_test "--$mode and $1 exclude each other"
                mode=${1#--}
                ;;
            -D?* | -X?* | -agentlib:* | -javaagent:*) java_options+=("$1") ;;
            -* | '') wrong_test "test has no option '$1'" ;;
            *) names+=("$1") ;;
        esac
        shift
    done
    [ ${#names[@]} -eq 0 ] || is_one_of "$mode" usual all thorough || wrong_test "--$mode takes no names, such as '${names[0]}'"
    [[ ${#names[@]} -eq 0 || $mode != usual ]] || mode=named
    [ "$mode" != thorough ] || repeat+=' --thorough'
    [ ${#java_options[@]} -eq 0 ] || repeat+=$(printf ' %q' "${java_options[@]}")
}

print_estimate() {
    case $mode in
        quick | usual) echo 'After the build, this takes up to 15 minutes on two slow cores.' ;;
        essential) echo 'After the build, this takes up to 30 minutes on two slow cores.' ;;
        all) echo 'Each part takes up to 25 minutes on two cores, and all of them about two hours.' ;;
        thorough) echo 'Each part takes up to 30 minutes on two cores.' ;;
    esac
}

run_mode() {
    case $mode in
        quick) run_quick ;;
        usual) run_usual ;;
        style) run_style ;;
        structure) run_structure ;;
        essential) run_essential ;;
        all) run_all ;;
        thorough) run_thorough ;;
        named) run_named "${names[@]}" ;;
    esac
}

run_tests() {
    set +e # a failed check does not stop the others
    trap 'exit 130' INT
    cd "$home" || exit
    parse_test_arguments "$@"
    require_names "${names[@]}"
    logs=target/test-logs/$mode
    rm -rf "$logs"
    mkdir -p "$logs"
    print_estimate
    with_progress test_status run_mode
    summarize
}
