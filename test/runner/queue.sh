# shellcheck shell=bash disable=SC2154
# Runs commands side by side, in the order in which they were queued. Needs results.sh.

queue=()

enqueue() { queue+=("$(printf '%q ' "$@")"); }

# Runs each of the commands that no other worker has claimed in the folder $1.
work() {
    local index
    trap 'exit 130' INT # a JVM handles Ctrl-C and exits, after which Bash would go on
    for index in "${!commands[@]}"; do
        ! mkdir "$1/$index" 2>/dev/null || eval "${commands[index]}"
    done
}

# Runs $1 workers on the folder $2. They form a pipeline because background jobs would ignore Ctrl-C.
workers() {
    [ "$1" -gt 0 ] || return 0
    { work "$2" >&3 3>&- </dev/null | workers $(($1 - 1)) "$2" 3>&-; } 3>&1
}

# Returns when the queue is empty. $1 is the number of workers. Tests also wait, so the default is four for two processors. Each needs up to 2 GB.
run_queue() {
    local processors claims commands=("${queue[@]}")
    queue=() # a command may fill and run a queue of its own
    processors=$(nproc 2>/dev/null || getconf _NPROCESSORS_ONLN)
    claims=$(mktemp -d "$logs/claims.XXXXXX")
    workers "${1:-$((processors < 2 ? 2 : 4))}" "$claims"
    rm -rf "$claims"
}
