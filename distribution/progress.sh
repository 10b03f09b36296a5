# shellcheck shell=bash
# Shows that a long step is still running.

progress_seconds=25
progress_pid=""

# Prints the output of the command $1 at intervals, for as long as the script lives.
print_progress() {
    local due=$((SECONDS + progress_seconds))
    while sleep 1 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
        [ "$SECONDS" -ge "$due" ] || continue
        due=$((SECONDS + progress_seconds))
        printf '...     %d:%02d  %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$(eval "$1")"
    done
}

# with_progress STATUS COMMAND...: runs the command, and meanwhile prints the output of STATUS. Of nested calls, only the outermost prints.
with_progress() {
    [ -z "$progress_pid" ] || { "${@:2}"; return; }
    print_progress "$1" >&2 &
    local progress_pid=$! status
    "${@:2}"
    status=$?
    { kill -KILL "$progress_pid" && wait "$progress_pid"; } 2>/dev/null || true
    return "$status"
}
