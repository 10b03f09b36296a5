# shellcheck shell=bash disable=SC2154
# Runs commands side by side, in the order in which they were queued. Needs results.sh.

queue=()

enqueue() { queue+=("$(printf '%q ' "$@")"); }

# Runs each command that no other worker has claimed in the folder $1.
work() {
    local index
    trap 'exit 130' INT # a JVM handles Ctrl-C and exits, after which Bash would go on
    for index in "${!queue[@]}"; do
        ! mkdir "$1/$index" 2>/dev/null || eval "${queue[index]}"
    done
}

# Runs $1 workers on the folder $2. They form a pipeline because background jobs would ignore Ctrl-C.
workers() {
    [ "$1" -gt 0 ] || return 0
    { work "$2" >&3 3>&- </dev/null | workers $(($1 - 1)) "$2" 3>&-; } 3>&1
}

# Returns when the queue is empty. Tests also wait, so there is one worker more than there are processors. Each needs up to 2 GB.
run_queue() {
    local processors
    processors=$(nproc 2>/dev/null || getconf _NPROCESSORS_ONLN)
    workers $((processors < 4 ? processors + 1 : 4)) "$(mktemp -d "$logs/claims.XXXXXX")"
    rm -rf "$logs"/claims.*
    queue=()
}
