#!/usr/bin/env bash
# Tests `./trimtab test` and .ci/run on a copy with small modules, in which Maven and every check are stubs. Needs a build.
set -euo pipefail
home=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
unset THOROUGH LINT_SINCE # of the run that calls this check
(cd "$home" && tar -cf - trimtab .ci test/{runner,compatibility/newest-release} distribution/{*.sh,server.options}) | tar -xf -

# stub PATH [COMMANDS]: a program that notes its call.
stub() {
    mkdir -p "$(dirname "$1")"
    printf '#!/usr/bin/env bash\necho "%s $*" >>%q\n%s\n' "$1" "$work/calls" "${2:-}" >"$1"
    chmod +x "$1"
}

for program in portal/test/{unit,guides}.sh test/{lint/portable,tools/{install.sh,conformance,yang-lint},install/{artifacts,small-machines,without-loops}.sh} \
    test/{runner,install,examples,compatibility,clients}/check.sh test/clients/sanity.sh distribution/{clients,manual/build}.sh; do
    stub "$program"
done
# shellcheck disable=SC2016 # the stubs expand them
{
    stub portal/test/browser.sh '[ -z "${BROKEN_PAGE:-}" ] || { echo "no such button"; exit 1; }'
    stub test/lint/run 'echo "$1 since ${LINT_SINCE:-ever}" >>linted; [ "$1" != java ] || exit "${FORMAT:-0}"'
    stub test/lint/java 'echo "$1 since ${LINT_SINCE:-ever}" >>linted; exit "${FINDING:-0}"'
    stub mvnw 'exit "${BUILD:-0}"'
    stub bin/git '[ "$1" != cat-file ] || exit "${SHALLOW:-0}"; echo "${COMMIT:-0}"'
    stub test/kubernetes/check.sh 'echo "${NODE_SAYS:-skipped: no cgroups}"; exit 77'
    echo 'launch() { echo "trimtab $*" >>"$home/calls"; }; has_cache() { true; }' >>distribution/caches.sh
    echo 'name=trimtab; stage_programs() { true; }; pack() { true; }' >distribution/package.sh
    echo 'progress_seconds=${PROGRESS_SECONDS:-$progress_seconds}' >>distribution/progress.sh
    stub test/tools/references '[ -z "${PROGRESS_SECONDS:-}" ] || until grep -q "running: references" output || [ $SECONDS -gt 300 ]; do sleep 1; done'
}

mkdir -p server/app/{src/test/java,target}
echo '<modules><module>server/app</module></modules>' >pom.xml
cp "$home/documents/target/test-class-path" server/app/target
cat >server/app/src/test/java/SampleTest.java <<'JAVA'
import dev.trimtab.testing.Needs;
import org.junit.jupiter.api.*;

class SampleTest {
    @Test void usual() { System.out.println("noise"); Assertions.assertNull(System.getenv("WRONG")); }
    @Test @Tag("slow") void slow() { if (System.getenv("EXIT") != null) System.exit(0); }
    @Test @Tag("integration") void integration() { if (System.getenv("HANG") != null) new java.util.concurrent.CompletableFuture<>().join(); }
    @Test @Needs("gnmic") void needsAProgram() {}
    @Test @Tag("thorough") void large() { Assertions.assertEquals("1", System.getProperty("trimtab.scale")); }
}
JAVA
cat >Apart.java <<'JAVA'
import java.nio.file.*;
import org.junit.jupiter.api.*;

@Tag("rare") abstract class Apart {
    @Test void runs() throws Exception {
        String call = "JUnit %s %s seed=%d only=%s%n".formatted(Path.of("").toAbsolutePath().getFileName(), getClass().getSimpleName(),
                dev.trimtab.testing.Seed.VALUE, System.getProperty("trimtab.faults.only"));
        Files.writeString(Path.of("../../calls"), call, StandardOpenOption.APPEND);
    }
}
class ClusterFaultsTest extends Apart {}
class FaultsTest extends Apart {}
class NetconfTest extends Apart {}
class SchemathesisTest extends Apart {}
JAVA
cat >Feature.java <<'JAVA'
package dev.trimtab.fixtures.gitops;

class SyncTest { @org.junit.jupiter.api.Test @org.junit.jupiter.api.Tag("rare") void runs() {} }
JAVA
echo 'class DeliveryCheckTest { @org.junit.jupiter.api.Test @org.junit.jupiter.api.Tag("rare") void everySequenceOfFourStepsKeepsTheRules() {} }' >Steps.java
echo 'class OtherTest { @org.junit.jupiter.api.Test @org.junit.jupiter.api.Tag("rare") void runs() {} }' >Other.java
compile() { "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -cp "$(<server/app/target/test-class-path)" -d "$1/target/test-classes" "${@:2}"; }
compile server/app server/app/src/test/java/SampleTest.java
compile test/conformance Apart.java
compile test/product Feature.java Other.java
cp server/app/target/test-class-path test/conformance/target
cp server/app/target/test-class-path test/product/target
echo "essential_tests=('test/conformance FaultsTest'\" \${RENAMED:-}\")" >>test/runner/gate.sh

fail() {
    cat output calls
    printf 'FAILED: %s\n' "$1" >&2
    exit 1
}

# expect STATUS PATTERN COMMAND...: the command ends with the status, and its last line matches.
expect() {
    local status=0
    : >calls
    : >linted
    env CI=true "PATH=$work/bin:$PATH" "${@:3}" >output 2>&1 || status=$?
    [[ $status -eq $1 && $(tail -n 1 output) =~ $2 ]] || fail "${*:3} ended with $status"
}

printed() { grep -qe "$1" output || fail "'$1' is not printed"; }

# called COUNT PATTERN
called() { [ "$(grep -cEe "$2" calls)" -eq "$1" ] || fail "'$2' is not called $1 times"; }

checks() { grep -vE '^mvnw.*package$|^bin/git|tools/conformance' calls | sed 's/ --start .*/ --start/' | sort; }

# The README's command builds once, and installs nothing.
expect 0 '^4 passed, 0 failed, 0 skipped$' ./trimtab test
called 1 '^mvnw'
called 0 'lint|install.sh'
called 1 '^trimtab demo --check'
printed '^ok  *server/app .* [0-9]* s CPU  2 passed$'
printed ' s CPU  SampleTest$'
printed '^[0-9]* s, and [1-9][0-9]* s CPU'
printed 'takes up to'
! grep -q noise output || fail 'the output of a test is printed'
expect 0 '^2 passed' ./trimtab test --quick
called 0 '^mvnw|demo'

# Modules that share a JVM run all their tests there, and only their own when they are named.
cp pom.xml one-module.xml
for module in first second; do
    mkdir -p "adapters/$module/"{src/test/java,target}
    cp server/app/target/test-class-path "adapters/$module/target"
    echo "<module>adapters/$module</module>" >>pom.xml
done
cp -R server/app/target/test-classes adapters/first/target
echo 'class SecondTest { @org.junit.jupiter.api.Test void usual() { assert System.getenv("SECOND") == null; } }' >adapters/second/src/test/java/SecondTest.java
compile adapters/second adapters/second/src/test/java/SecondTest.java
expect 1 '^3 passed, 1 failed' SECOND=1 ./trimtab test --quick
printed '^FAILED  *adapters .* 1 passed, 1 failed$'
printed 'repeat it with: ./trimtab test SecondTest#usual$'
expect 0 '^1 passed' ./trimtab test second
rm -r adapters
mv one-module.xml pom.xml

# A long check is not silent.
expect 0 '^1 passed' PROGRESS_SECONDS=1 ./trimtab test references
printed '0 tests done; running: references$'

# Failures say how to repeat them.
expect 1 '^3 passed, 1 failed' WRONG=1 ./trimtab test -Dseed=7
printed 'expected: <null> but was: <1>'
printed 'repeat it with: ./trimtab test -Dseed=7 SampleTest#usual$'
expect 1 '^0 passed, 1 failed' WRONG=1 ./trimtab test -Dseed=7 SampleTest#usual
expect 1 ' 1 failed' EXIT=1 ./trimtab test --quick -Xmx1k
printed 'its JVM ended before its tests'
expect 1 ' 1 failed' EXIT=1 ./trimtab test SampleTest#slow -Dany
expect 1 ' 1 failed' HANG=1 ./trimtab test SampleTest#integration -Dtrimtab.watchdog=PT20S
printed '^HANGS SampleTest#integration'
expect 1 '^0 passed, 1 failed' BROKEN_PAGE=1 ./trimtab test browser
printed 'no such button'
printed 'repeat it with: ./trimtab test browser$'

# A module is built without the others. A missing program is a failure only in CI.
touch -t 200001010000 target/built
expect 0 '^3 passed, 0 failed, 1 skipped$' CI= ./trimtab test app
called 1 '^mvnw .*-pl server/app -am'
printed 'gnmic is not installed: test/tools/install.sh gnmic'
expect 1 '^3 passed, 1 failed' ./trimtab test server/app/
mkdir -p .tools/stamps
touch .tools/stamps/gnmic-1

# The modules of the other parts. The usual run leaves out some of them.
for module in test/{models,architecture,compatibility,bench} server/{engine,southbound} adapters/git; do
    mkdir -p "$module/"{src/test/java,target/test-classes}
    cp server/app/target/test-class-path "$module/target"
    cp test/product/target/test-classes/OtherTest.class "$module/target/test-classes"
    echo "<module>$module</module>" >>pom.xml
done
compile server/southbound Steps.java
mkdir -p test/{product,conformance}/src/test/java

# --all has every test and every check once, except for those that are parts or wholes of others, and those of --thorough.
expect 0 ' 0 failed, 0 skipped$' ./trimtab test --all
called 1 '^test/tools/install.sh .*gnmic'
called 1 '^JUnit conformance ClusterFaultsTest seed=1 only=null'
called 4 '^JUnit conformance'
printed '^ok  *server: server/app .* 4 passed$'
printed '^ok  *delivery: server/southbound .* 1 passed$'
printed '^ok  *delivery-adopt .* 1 passed$'
printed '^ok  *features .* 1 passed$'
printed '^ok  *product: test/product .* 1 passed$'
all=$(checks)
[ -z "$(uniq -d <<<"$all")" ] || fail 'a check runs twice'
! grep -v 'since ever$' linted || fail '--all lints only the changed files'
while read -r name; do
    printed "^ok  *$name  "
done < <(sed -n 's/^define_check \([a-z-]*\) .*/\1/p' test/runner/checks.sh |
    grep -vxE 'browser(-short)?|format|lint-java(-tests|script)?|kubernetes-.*|clone|without-loops')

# A part runs alone, and no failure keeps the rest of a run from running.
expect 1 ' 2 failed' FORMAT=1 WRONG=1 ./trimtab test --all server lint
called 1 '^test/tools/yang-lint'
called 0 '^JUnit|browser'

# The gate builds once, runs nothing twice, and is the same for every commit.
rm -rf target
expect 0 '^[1-9][0-9] passed, 0 failed, 0 skipped$' COMMIT=a1 .ci/run
gate=$(checks)
[ -z "$(uniq -d <<<"$gate")" ] || fail 'a check runs twice'
called 1 '^mvnw.*package$'
called 1 '^JUnit conformance FaultsTest seed=1 '
called 1 '^JUnit conformance ClusterFaultsTest seed=1 only=[A-Z_]*\|[A-Z_]*$'
called 1 '^portal/test/browser.sh'
called 1 '^test/install/check.sh --start'
called 1 '^test/compatibility/check.sh'
[ "$(grep -cE "^(java|javascript|main|test) since $(<test/compatibility/newest-release)$" linted)" -eq 4 ] || fail 'the gate lints unchanged files'
[ "$(grep -E '^  ok .* [0-9]+ s CPU  ./trimtab test' output | awk '{ print $2 }' | xargs)" = 'style structure usual essential' ] ||
    fail 'the stages or their times are missing'
expect 0 ' 0 failed' COMMIT=b2 .ci/run
[ "$(checks)" = "$gate" ] || fail 'another commit gets other checks'

# It stops after the first stage that fails.
rm -rf target
expect 1 '^  FAILED  *style ' FORMAT=1 .ci/run
called 0 '^mvnw|^test/lint/java'
called 1 '^test/lint/run shell'
expect 1 '^  FAILED  *style ' SHALLOW=1 .ci/run
printed 'lacks the commit of the newest release; run: git fetch origin'
expect 1 '^  FAILED  *structure ' BUILD=1 .ci/run
called 0 '^test/lint/java'
expect 1 '^  FAILED  *structure ' FINDING=1 .ci/run
called 0 'demo'
expect 1 '^  FAILED  *usual ' WRONG=1 .ci/run
called 0 '^JUnit'
expect 1 '^  FAILED  *essential ' BROKEN_PAGE=1 .ci/run
expect 1 ' 1 failed' RENAMED=GoneTest ./trimtab test --essential
printed '^FAILED  *GoneTest .* there is no such test'

expect 0 '^7 passed' ./trimtab test --thorough server
called 1 '^test/tools/install.sh .*keycloak'
expect 0 ' 0 failed' ./trimtab test --thorough clone removal cluster-7
called 1 '^test/install/without-loops.sh'
called 1 '^JUnit conformance ClusterFaultsTest seed=7 '
expect 0 ' 0 failed, 4 skipped' CI=1 ./trimtab test --thorough pods pods-upgrade pods-provisioning
printed 'kubernetes-chart: no cgroups'
expect 1 ' 1 failed' CI=1 NODE_SAYS=broken ./trimtab test kubernetes-upgrade
rm -r server/engine
expect 1 ' 1 failed' ./trimtab test --thorough engine
printed 'there is no such test'

expect 1 '^0 passed, 1 failed' ./trimtab test SampleTest#nothing
expect 2 "'NothingTest' is no module" ./trimtab test NothingTest
expect 2 "'nothing' is no module" ./trimtab test --thorough nothing
expect 2 'takes no names' ./trimtab test --quick engine
expect 2 'exclude each other' ./trimtab test --quick --all
expect 2 "has no part 'netbox'; its parts are: product " ./trimtab test --all netbox
expect 2 "has no option '--turn'" ./trimtab test --all --turn 0
expect 0 cluster-10 ./trimtab test --help

# A program that a test of --all needs is installed for it. Otherwise the test passes only where somebody has installed that by hand.
needed=$(cd "$home" && find . \( -name target -o -name node_modules \) -prune -o -name '*Test.java' -exec grep -L '"thorough"' {} + |
    tr '\n' '\0' | xargs -0 cat | tr -d '\n' | grep -oE '@Needs\( *(value = )?(\{[^}]*\}|"[^"]*")' | grep -oE '"[^"]*"' | tr -d '"' | sort -u)
for program in $needed; do
    grep -qE "^programs=.*[( ]${program}[ )]" test/runner/checks.sh || fail "a test needs $program, which test/runner/checks.sh does not install"
done

# A file has changed if it differs from the release, whether it is committed, edited or new. An upgraded linter adds none.
mkdir -p changes/test/lint
(
    cd changes
    commit() { git add --all && git -c user.name=test -c user.email=test@example.org commit --quiet --message "$1"; }
    git init --quiet
    touch same committed edited test/lint/pom.xml
    commit release
    release=$(git rev-parse HEAD)
    echo 1 | tee committed >test/lint/pom.xml
    commit later
    echo 1 | tee edited >größer
    [ "$(printf '%s\n' same committed edited größer | LINT_SINCE=$release "$home/test/lint/changed" | xargs)" = 'committed edited größer' ]
) || fail 'the wrong files count as changed'

# The real linters find what they are there for.
for line in 'declare -A a' 'realpath -m a' 'sed -n -u p' 'mv -fT a b' '[[ a = @(a|b) ]]'; do # Linux only
    echo "$line" >script
    expect 1 'need a newer Bash' "$home/test/lint/portable" script
done
mkdir -p bad/{src/main/java,target}
cp server/app/target/test-class-path bad/target
echo '@org.jspecify.annotations.NullMarked class Bad { String name() { "a".trim(); return null; } }' >bad/src/main/java/Bad.java
expect 1 '^1 warning$' "$home/test/lint/java" main "$work/bad"
printed '\[NullAway\]'
printed '\[ReturnValueIgnored\]'
echo 'the test command works'
