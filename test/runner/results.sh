# shellcheck shell=bash disable=SC2154
# Runs checks and reports their results. Checks run side by side, so the results are files in the folder $logs, in the format of
# dev.trimtab.testing.run.Results.

started=$SECONDS

# The path of the log and the results of $1, without an extension.
files_of() { printf '%s/%s' "$logs" "${1//[^A-Za-z0-9]/-}"; }

# timed NAME COMMAND...: runs the command in a subshell, and notes the processor time of all the processes that it has waited for.
timed() (
    ("${@:2}")
    status=$?
    times >"$(files_of "$1").cpu"
    exit "$status"
)

# Prints the sum of the output of `times` in the files $@, in whole seconds.
processor_seconds() { cat "$@" 2>/dev/null | tr ',ms' '.  ' | awk '{ sum += 60 * ($1 + $3) + $2 + $4 } END { printf "%d\n", sum + 0.5 }'; }

# report OUTCOME NAME SECONDS [DETAILS]
report() { printf '%-7s %-40s %4d s %5d s CPU  %s\n' "$1" "$2" "$3" "$(processor_seconds "$(files_of "$2").cpu")" "${4:-}"; }

# Prints the end of the log $2 of $1, which has failed, and the arguments $3 that repeat it.
report_failure() {
    printf '\nFAILED %s\n%s\n  the whole log: %s\n  repeat it with: %s %s\n\n' \
        "$1" "$(tail -n 60 "$2" | cut -c 1-300 | sed 's/^/    /')" "$2" "$repeat" "$3"
}

# Runs the command $2... as the check with the name $1. It is skipped if it ends with 77 after the line "skipped: REASON".
check() {
    local name=$1 files reason begun=$SECONDS status=0
    files=$(files_of "$name")
    echo "$name" >"$files.running"
    timed "$name" "${@:2}" </dev/null >"$files.log" 2>&1 || status=$?
    rm "$files.running"
    if [ "$status" -eq 0 ]; then
        printf 'passed\t%s\n' "$name" >"$files.tsv"
        report ok "$name" $((SECONDS - begun))
    elif [ "$status" -eq 77 ] && reason=$(tail -n 1 "$files.log") && [[ $reason == "skipped: "* ]]; then
        printf 'skipped\t%s\t%s\n' "$name" "${reason#skipped: }" >"$files.tsv"
        report skipped "$name" $((SECONDS - begun)) "${reason#skipped: }"
    else
        printf 'failed\t%s\n' "$name" >"$files.tsv"
        report_failure "$name" "$files.log" "$name"
        report FAILED "$name" $((SECONDS - begun))
        return 1
    fi
}

# The same for a check that needs the program $1, which a developer's machine may lack and a CI's may not.
check_with() {
    if [ -n "${CI:-}" ] || command -v "$1" >/dev/null; then
        check "${@:2}"
    else
        printf 'skipped\t%s\t%s is not installed; see test/tools/install.sh\n' "$2" "${1##*/}" >"$(files_of "$2").tsv"
        report skipped "$2" 0 "${1##*/} is not installed"
    fi
}

# Counts the results in the files $@, and fails if one is a failure.
count() {
    awk -F '\t' '{ n[$1]++ } END { printf "%d passed, %d failed, %d skipped\n", n["passed"], n["failed"], n["skipped"]; exit (n["failed"] > 0) }' "$@"
}

# Prints how many tests are done, and what runs now.
test_status() {
    local running
    running=$(cat "$logs"/*.running 2>/dev/null | paste -s -d ';' -)
    running=${running//;/; }
    printf '%d tests done; running: %s\n' "$(cat "$logs"/*.tsv 2>/dev/null | grep -cE '^(passed|failed|skipped)')" "${running:-the build}"
}

# Prints the lines of the standard input below the title $1, if there are any.
section() { awk -v title="$1" 'NR == 1 { print "\n" title } { print "  " $0 }'; }

# Prints the last lines, and fails if anything has.
summarize() {
    local results=("$logs"/*.tsv)
    awk -F '\t' '$1 == "time" { printf "%4d s %4d s CPU  %s\n", $3 / 1000, $4 / 1000, $2 }' "${results[@]}" | sort -rn | sed -n 1,10p | section 'The slowest classes:'
    awk -F '\t' '$1 == "skipped" { sub(/#.*/, "", $2); sub(/^Assumption failed: /, "", $3); print $2 ": " $3 }' "${results[@]}" |
        sort | uniq -c | sed -E 's/^ *([0-9]+) /\1 of /' | section 'Skipped:'
    awk -F '\t' '$1 == "failed" && $3 != "" && ++n <= 10 { print $2 ": " $3 }' "${results[@]}" | section 'The first causes:'
    awk -F '\t' '$1 == "failed" { print $2 }' "${results[@]}" | sort -u | section 'Failed:'
    times >"$logs/all.times"
    printf '\n%d s, and %d s CPU, of which the jobs took %d s. The logs are in %s\n' $((SECONDS - started)) \
        "$(processor_seconds "$logs/all.times")" "$(processor_seconds "$logs"/*.cpu)" "$logs"
    count "${results[@]}"
}
