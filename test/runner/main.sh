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
# shellcheck source=test/runner/suites.sh
. "$home/test/runner/suites.sh"
# shellcheck source=test/runner/parts.sh
. "$home/test/runner/parts.sh"
# shellcheck source=test/runner/named.sh
. "$home/test/runner/named.sh"

test_usage() {
    local index
    cat <<'EOF'
Usage: trimtab test [--quick | --all | --rest | --thorough] [NAME...] [-DPROPERTY=VALUE...]

Runs each module's cheaper tests, the demo and one kill of a server. The last line counts them.
  --quick      Leaves out the demo, the kill and other slow tests.
  --all        Adds costly tests, the linters, other people's programs, the browser, the packages, earlier
               releases, and the kills and faults of servers and clusters.
  --rest       Runs only what --all adds, after a run without options.
  --turn HASH  With --all or --rest: of the slowest parts, runs those whose turn it is at this commit.
               The Java linters then read only the files that have changed since the newest release.
  --thorough   Uses large counts, and programs that take minutes to install.
  -D...        Goes to the JVMs of the tests, as do -X..., -agentlib:... and -javaagent:...

A NAME runs just that: a module (server/core, or core), a class (SetTest), a method (SetTest#name), or a check:
EOF
    for index in "${!checks[@]}"; do
        printf '  %-18s %s\n' "${checks[index]}" "${check_about[index]}"
    done
    printf '\nAfter --thorough, a NAME can also be one of its parts. Without a name, all of them run:\n'
    for index in "${!parts[@]}"; do
        printf '  %-18s %s\n' "${parts[index]}" "${part_about[index]}"
    done
}

wrong_test() { wrong_use "$1; see ./trimtab test --help"; }

# Sets mode, names, turn, java_options, and repeat: the command that runs a test with the same options.
parse_test_arguments() {
    mode=usual names=() turn="" java_options=() repeat='./trimtab test'
    while [ $# -gt 0 ]; do
        case $1 in
            -h | --help) test_usage; exit ;;
            --quick | --all | --rest | --thorough)
                [ "$mode" = usual ] || wrong_test "--$mode and $1 exclude each other"
                mode=${1#--}
                ;;
            --turn)
                [[ ${2:-} =~ ^[0-9a-f]+$ ]] || wrong_test '--turn takes the hash of a commit'
                turn=$((16#${2:0:8} % turns + 1))
                shift
                ;;
            -D?* | -X?* | -agentlib:* | -javaagent:*) java_options+=("$1") ;;
            -* | '') wrong_test "test has no option '$1'" ;;
            *) names+=("$1") ;;
        esac
        shift
    done
    [[ -z $turn || $mode = all || $mode = rest ]] || wrong_test '--turn needs --all or --rest'
    [[ ${#names[@]} -eq 0 || $mode = usual || $mode = thorough ]] || wrong_test "--$mode takes no names, such as '${names[0]}'"
    [[ $mode != rest || -d target/test-logs/usual ]] || wrong_test '--rest follows a run without options, and there was none'
    [[ ${#names[@]} -eq 0 || $mode = thorough ]] || mode=named
    [ "$mode" != thorough ] || repeat+=' --thorough'
    [ ${#java_options[@]} -eq 0 ] || repeat+=$(printf ' %q' "${java_options[@]}")
    # Random faults are the same in each run of a commit. An option of the user comes later, and wins.
    local commit
    commit=$(git rev-parse HEAD 2>/dev/null) || commit=1
    java_options=("-Dtrimtab.faults.seed=$((16#${commit:0:8}))" "${java_options[@]}")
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

print_estimate() {
    case $mode in
        quick | usual) echo 'After the build, this takes up to 15 minutes on two slow cores.' ;;
        all | rest) echo 'This takes one to two hours on two cores.' ;;
        thorough) echo 'Each part takes up to 30 minutes on two cores.' ;;
    esac
}

run_mode() {
    case $mode in
        quick) run_quick ;;
        usual) run_usual ;;
        all) run_usual; run_rest ;;
        rest) run_rest ;;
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
