# shellcheck shell=bash disable=SC2154
# Builds once, and runs the modules' tests. Needs results.sh and the variable home.

maven=(./mvnw -B -ntp -Pgates -Dstyle.color=never)
# Other checks run the jars meanwhile, so nothing may be built again. A jar from the cache has another path and time, which is no reason to.
already_built=(-Dmaven.compiler.useIncrementalCompilation=false -Dmdep.skip=true -Dspotless.check.skip=true -Denforcer.skip=true)

compile() {
    find . -path '*/target/surefire-reports' -type d -prune -exec rm -rf {} +
    # The gates see only what they compile: what was built without them since the last time is compiled again.
    [ target/gated -nt target/built ] || find . -path '*/target/*classes' -type d -prune -exec rm -rf {} +
    touch target/building
    if ! "${maven[@]}" -T 2 -fae -DskipTests verify >target/compile.log 2>&1; then
        rm -f target/built target/gated # so that the launcher builds without the gates, and the tests run all the same
        grep -m 100 -E '^\[ERROR\]|^\[WARNING\] .*\.java' target/compile.log
        return 1
    fi
    # What the launcher would build is built now; what was edited meanwhile is newer than the mark.
    mv -f target/building target/built && touch target/gated
}

# Runs tests with Maven's arguments $2..., and its whole log in file $1.
run_tests() {
    local log=$1
    shift
    # With --fail-at-end, Maven would skip every module that depends on one with a failed test. With --fail-never it always ends with 0.
    "${maven[@]}" -T 2 --fail-never "${already_built[@]}" "$@" verify >"$log" 2>&1
    sed -n 's/.*Found cached build, restoring dev.trimtab:\([^ ]*\) .*/unchanged since its tests passed: \1/p' "$log"
    grep -m 200 -E '^\[(INFO|ERROR|WARNING)\] (Tests run:.*Skipped: [0-9]+$|BUILD)|^\[ERROR\]' "$log"
    grep -qx '\[INFO\] BUILD SUCCESS' "$log"
}

# A checksum of $@ and of what all tests depend on beside their modules: results count only as long as it stays the same.
environment() {
    {
        echo "$* ${CI:-} ${MAVEN_ARGS:-}"
        cat "$JAVA_HOME/release"
        ls .tools/stamps
        command -v yanglint node
        find -L .mvn deploy distribution/{bin,debian,*.*} client/python examples/*/*.py examples/*/*.yaml trimtab yang test/run test/runner test/tools portal/public portal/*.* ../shared/corpora -type f -exec cksum {} + | sort
    } 2>/dev/null | cksum | cut -d ' ' -f 1
}

# Tests every module that has changed since its tests passed, with Maven's arguments $@.
test_modules() {
    check 'the tests of every module' run_tests target/test.log "$@" -Dmaven.build.cache.enabled=true \
        -Dmaven.build.cache.restoreOnDiskArtifacts=false -Dmaven.build.cache.location="$home/target/test-results/$(environment "$@")"
    count_reports
    name_skipped
}

# Runs the tests that match the patterns $2 with their large counts, as the part $1, with Maven's further arguments $3....
test_thoroughly() {
    local begun=$logs/begun
    touch "$begun"
    check "the part $1" run_tests "target/test-$1.log" -Pthorough -Dtest="$2" -Dsurefire.failIfNoSpecifiedTests=false "${@:3}"
    [ -n "$(reports -newer "$begun" | tr -d '\0')" ] || check "the part $1 has tests" false
    count_reports -newer "$begun"
    name_skipped -newer "$begun"
}

# What needs public models is skipped without them, and nothing else notices: most machines do not have them.
without_public_models() {
    run_tests target/test-without-models.log -o -pl server/engine,test/models -am -Dtest.groups=corpora -Dtrimtab.corpora="$home/target/absent" &&
        test/tools/conformance --check
}
