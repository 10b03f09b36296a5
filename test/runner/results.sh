# shellcheck shell=bash disable=SC2154
# Runs checks and counts their results. Checks run side by side, so the counts are kept in a file. Needs the variable logs.

started=$SECONDS

# count PASSED FAILED SKIPPED
count() { echo "$1 $2 $3" >>"$logs/counts"; }

# Runs the check $2... with the name $1, and prints its output in one piece when it has ended.
check() {
    local name=$1 log=$logs/${1//[^A-Za-z0-9]/-}.log begun=$SECONDS status
    shift
    "$@" </dev/null >"$log" 2>&1
    status=$?
    count $((status == 0)) $((status != 0)) 0
    [ "$status" -eq 0 ] || echo "FAILED: $name" | tee -a "$logs/failures" >>"$log"
    printf '\n== %s (%d s, ended after %d s)\n%s\n' "$name" $((SECONDS - begun)) $((SECONDS - started)) "$(<"$log")"
    return "$status"
}

# The same for a check that needs program $1, which a developer's machine may lack and a CI's may not.
check_with() {
    local program=$1
    shift
    if [ -z "${CI:-}" ] && ! command -v "$program" >/dev/null; then
        printf '\n== %s\nskipped: %s is not installed\n' "$1" "$program"
        count 0 0 1
        return
    fi
    check "$@"
}

# Runs the functions $1 and $2 at the same time. They form a pipeline because background jobs would ignore Ctrl-C.
side_by_side() {
    { "$1" >&3 3>&- | "$2" 3>&- </dev/null; } 3>&1
}

# The test reports that pass the tests of find(1) in the arguments, each followed by a null character.
reports() {
    find . \( -name .git -o -name .tools -o -name node_modules \) -prune -o -path '*/target/surefire-reports/TEST-*.xml' "$@" -print0
}

# Counts the tests in these reports.
count_reports() {
    reports "$@" | xargs -0 -r sed -n 's/^<testsuite .*/&/p' | awk '{
            match($0, / tests="[0-9]+"/); t += substr($0, RSTART + 8, RLENGTH - 9)
            match($0, / errors="[0-9]+"/); e += substr($0, RSTART + 9, RLENGTH - 10)
            match($0, / failures="[0-9]+"/); f += substr($0, RSTART + 11, RLENGTH - 12)
            match($0, / skipped="[0-9]+"/); s += substr($0, RSTART + 10, RLENGTH - 11)
        } END { printf "%d %d %d\n", t - e - f - s, e + f, s }' >>"$logs/counts"
}

# Says in one line for each test class and reason what was skipped in these reports.
name_skipped() {
    reports "$@" | xargs -0 -r grep -HoE '(TestAbortedException: |<skipped message=")[^"]+' \
        | sed -E 's/.*[.-]([^.:]+)\.xml:(TestAbortedException: |<skipped message=")(Assumption failed: )?/\1: /' \
        | sort | uniq -c | sed -E 's/^ *([0-9]+) /skipped, \1 of /'
}

# Prints the last lines, and fails if anything has.
summarize() {
    echo
    [ ! -e "$logs/failures" ] || cat "$logs/failures"
    printf '%d s\n' $((SECONDS - started))
    awk '{ p += $1; f += $2; s += $3 } END { printf "%d passed, %d failed, %d skipped\n", p, f, s; exit (f > 0) }' "$logs/counts"
}
