#!/usr/bin/env bash
# Tests test/run on a copy in which Maven and every check are stubs.
set -euo pipefail
home=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir test
cp -R "$home/test/run" "$home/test/runner" test

# stub PATH [COMMANDS]: a program that notes its call.
stub() {
    mkdir -p "$(dirname "$1")"
    printf '#!/usr/bin/env bash\necho "%s $*" >>calls\n%s\n' "$1" "${2:-}" >"$1"
    chmod +x "$1"
}

for program in portal/test/{unit,browser}.sh test/{lint/run,tools/{install.sh,conformance,references,yang-lint},install/artifacts.sh} \
    test/{runner,install,examples,compatibility}/check.sh; do
    stub "$program"
done
stub trimtab 'touch target/built'
# shellcheck disable=SC2016 # the stub expands them
stub mvnw '[[ $* != *-DskipTests* ]] || exit "${GATES:-0}"
until [ "$0.now" -nt target/test-logs/begun ]; do touch "$0.now"; done
mkdir -p module/target/surefire-reports
echo "<testsuite tests=\"100\" errors=\"0\" skipped=\"0\" failures=\"${FAILURES:-0}\">" >module/target/surefire-reports/TEST-a.xml
[ -z "${FAILURES:-}" ] && echo "[INFO] BUILD SUCCESS" || echo "[INFO] BUILD FAILURE"'

fail() {
    cat output calls
    printf 'FAILED: %s\n' "$1" >&2
    exit 1
}

# expect STATUS PATTERN COMMAND...: the command ends with the status, and its last line matches.
expect() {
    local status=0
    : >calls
    env CI=true JAVA_HOME="$work" "${@:3}" >output 2>&1 || status=$?
    [[ $status -eq $1 && $(tail -n 1 output) =~ $2 ]] || fail "${*:3} ended with $status"
}

called() { grep -qe "$1" calls || fail "nothing has called $1"; }

checks() { grep -v '^mvnw\|install.sh' calls | sort -u; }

expect 0 '^1[0-9]{2} passed, 0 failed, 0 skipped$' test/run
called '^test/tools/install.sh .*gnmic'
usual=$(checks)

expect 1 ' 5 failed' FAILURES=3 test/run # three tests, and both runs of Maven
called '^mvnw .*--fail-never'
[ "$(checks)" = "$usual" ] || fail 'a failed test keeps checks from running'

expect 1 '^1[0-9]{2} passed, 1 failed' GATES=1 test/run
expect 0 '^104 passed' test/run --quick

expect 0 '^104 passed' test/run --thorough cluster-3
called '-Pthorough -Dtest=ClusterFaultsTest .*seed=3'
expect 0 ' 0 failed' test/run --thorough
called 'check.sh --clone'
called 'seed=10'
[ "$(checks | grep -ve --clone)" = "$usual" ] || fail 'the parts leave out a usual check'

expect 2 "no part 'nothing'" test/run --thorough nothing
expect 2 'only --thorough' test/run --quick engine
expect 0 cluster-10 test/run --help
echo 'the test command works'
