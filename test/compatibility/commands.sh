#!/usr/bin/env bash
# Lists the commands, options and settings of a launcher, one a line, as its help and its error for an unknown setting name them.
#
#   test/compatibility/commands.sh LAUNCHER [COMMAND...]
#
# With commands, it lists only those and the settings.
set -euo pipefail
launcher=$(readlink -f "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
common=$("$launcher" --help --common)

# Prints the command in the arguments with its options, then its subcommands.
describe() {
    local help option subcommand
    help=$("$launcher" "$@" --help 2>&1 < /dev/null) || return 0
    [[ $help != *'lists the connection options'* ]] || help+=$'\n\n'$common
    echo "command $*"
    for option in $(grep -iE '^(usage:|\s+(-|\[-))' <<< "$help" | sed -E 's/(\S)  +.*/\1/' | grep -oE '(^|[ [|(])--?[a-z][a-z0-9-]*' | tr -d ' [|('); do
        echo "command $* $option"
    done
    sed -n -E '/^Commands:/,/^$/s/^  ([a-z][a-z-]*(, [a-z][a-z-]*)*).*/\1/p' <<< "$help" | tr -s ', ' '\n' | while read -r subcommand; do
        describe "$@" "$subcommand"
    done
}

describe_all() {
    # The help lists commands at the start of a line, with commas between them.
    for command in $("$launcher" --help --all | sed -n -E 's/^  ([a-z][a-z-]*(, [a-z][a-z-]*)*).*/\1/p' | tr -d , | tr ' ' '\n' | sort -u); do
        case $command in
            build | manual | package | install | test | bench) ;; # for those who work on the checkout
            *) describe "$command" ;;
        esac
    done
    describe models compare
    describe rollout # since 0.4.0 the help lists it as rollouts
    for command in diff rollback transactions; do describe "$command"; done # not listed either
}

{
    [ $# -gt 1 ] || describe_all
    for command in "${@:2}"; do
        # shellcheck disable=SC2086 # several words
        describe $command
    done
    echo 'no-such-setting = 1' > settings
    { "$launcher" up --config settings 2>&1 || true; } | sed -n 's/.*the settings are \[\(.*\)\].*/\1/p' | tr -d , | tr ' ' '\n' | sed 's/^/setting /'
} | LC_ALL=C sort -u
