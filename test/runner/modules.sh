# shellcheck shell=bash disable=SC2034,SC2154
# Runs the Java tests of one or more modules in one JVM, on the class paths that the build has noted. Needs results.sh.

# Tag expressions of JUnit; docs/contributing/run-the-tests.md says what the tags mean.
usual_tests='!(integration | rare | corpora | thorough)'
quick_tests="!slow & $usual_tests"
any_tests='any() | none()'

# The modules that have tests. The longest come first, so that the short ones fill the end of a run.
modules() {
    local module
    for module in $({
        printf '%s\n' test/{product,conformance} server/{app,api,core,southbound} adapters/sd-core server/{store,engine} test/{compatibility,models,sequences} \
            adapters/lifecycle
        sed -n 's|.*<module>\(.*\)</module>.*|\1|p' pom.xml
    } | awk '!seen[$0]++'); do
        [ ! -d "$module/src/test/java" ] || echo "$module"
    done
}

# The source files of the tests of the module $1. The features' commands belong to the module cli, their product tests to test/product.
test_sources() {
    find "$1/src/test/java" -name '*.java'
    [ "$1" != cli ] || find server/features -path '*/cli/src/test/java/*.java'
    [ "$1" != test/product ] || find server/features -path '*/product/src/test/java/*.java'
}

# The modules in which a test matches the regular expression $1.
modules_with() {
    local module
    for module in $(modules); do
        [ -z "$(test_sources "$module" | xargs grep -lE "$1")" ] || echo "$module"
    done
}

# The name of the JVM that runs the usual tests of the module $1. Modules that load the same classes share one, and so warm it up once.
jvm_of() {
    case $1 in
        server/api | server/onboarding | server/features/*) echo 'server/api and server/features' ;;
        server/app | server/store | server/engine) echo "$1" ;; # they have options of their own
        server/* | workflow) echo 'the rest of server, and workflow' ;;
        adapters/*) echo adapters ;;
        *) echo "$1" ;;
    esac
}

# The class path of the tests of the modules $@.
class_path() {
    local module
    {
        for module in "$@"; do printf '%s\n' "$home/$module/target/"{test-classes,classes}; done
        for module in "$@"; do printf '%s\n' "$(<"$module/target/test-class-path")"; done
    } | tr : '\n' | awk 'NF && !seen[$0]++' | paste -s -d : -
}

in_folder() { cd "$1" && exec "${@:2}"; }

# test_module NAME MODULES TAGS [PATTERN...]: the patterns are those of dev.trimtab.testing.run.Selection.
# MODULES has spaces between them. The first is the working directory.
test_module() {
    local name=$1 module=${2%% *} together files begun=$SECONDS counts outcome=ok tuning=()
    local optimising=(-XX:TieredStopAtLevel=4 -XX:MaxInlineLevel=4 -XX:FreqInlineSize=60 -XX:InlineSmallCode=600)
    case $module in
        # They compute long. With the usual inlining, compiling would take as long as their tests.
        server/engine | test/models) tuning=("${optimising[@]}") ;;
        server/southbound) tuning=("${optimising[@]}") ;; # the exhaustive check
        # They have clusters in their JVM, whose leaders would not survive a full collection.
        server/app | server/store | test/compatibility) tuning=(-XX:-UseParallelGC -XX:+UseG1GC) ;;
    esac
    read -r -a together <<<"$2"
    files=$(files_of "$name")
    : >"$files.tsv"
    echo "$name" >"$files.running"
    timed "$name" in_folder "$module" "$java" "@$distribution/server.options" "@$home/test/runner/"{short-lived,jvm}.options "-Dtrimtab.home=$home" \
        "-Dtrimtab.corpora=$home/../shared/corpora" "-Dtrimtab.repeat=$repeat" "${tuning[@]}" "${java_options[@]}" \
        -cp "$(class_path "${together[@]}")" dev.trimtab.testing.run.Main "$home/$files.tsv" "${@:3}" </dev/null 2>"$files.log"
    rm "$files.running"
    if ! grep -qx end "$files.tsv"; then
        printf 'failed\t%s\n' "$name" >>"$files.tsv"
        report_failure "$name: its JVM ended before its tests, and the rest of them did not run" "$files.log" "$2"
    fi
    [ "$(<"$files.tsv")" != end ] || return 0 # none of its tests is selected
    counts=$(count "$files.tsv") || outcome=FAILED
    counts=${counts/, 0 failed/}
    report "$outcome" "$name" $((SECONDS - begun)) "${counts/, 0 skipped/}"
    [ "$outcome" = ok ]
}

# with_option OPTION COMMAND...: the command's tests get one more option of Java.
with_option() {
    local all=("${java_options[@]}" "$1") repeat=$repeat
    local java_options=("${all[@]}")
    repeat+=$(printf ' %q' "$1")
    "${@:2}"
}

# test_cluster NAME: a node that starves loses its lead, so nothing may run beside this.
test_cluster() {
    test_module "$1" test/conformance "$any_tests" ClusterFaultsTest
    require_tests "$1"
}

# Fails if the results of the JVMs whose names begin with $1 have no test: a name is misspelt, or a pattern is outdated.
require_tests() {
    grep -qsE '^(passed|failed|skipped)' "$(files_of "$1")"*.tsv || report_missing "$1"
}

report_missing() {
    printf 'failed\t%s\n' "$1" >>"$logs/without-tests.tsv"
    report FAILED "$1" 0 'there is no such test'
}
