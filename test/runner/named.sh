# shellcheck shell=bash disable=SC2154
# `./trimtab test NAME...`. Needs the other files of this folder.

# Prints the position of $1 among $2..., or fails. Bash 3.2 has no associative arrays.
index_of() {
    local index=0 word
    for word in "${@:2}"; do
        [ "$word" != "$1" ] || { echo "$index"; return; }
        index=$((index + 1))
    done
    return 1
}

is_one_of() { index_of "$@" >/dev/null; }

is_part() { [ "$mode" != named ] && is_one_of "$1" "${parts[@]}"; }

is_check() { is_one_of "$1" "${checks[@]}"; }

is_class() { [[ $1 =~ ^([a-z0-9]+\.)*[A-Z][A-Za-z0-9_]*Test(#[A-Za-z0-9_]+)?$ ]]; }

# The modules that are called $1, or that have the class $1.
modules_of() {
    local module name=${1%/} class=${1%#*}
    name=${name#./}
    for module in $(modules); do
        if is_class "$1"; then
            [[ $(test_sources "$module") != */"${class//.//}.java"* ]] || echo "$module"
        else
            [[ /$module != */"$name" ]] || echo "$module"
        fi
    done
}

require_names() {
    local name
    for name in "$@"; do
        [ "$mode" != all ] || is_one_of "$name" "${common_parts[@]}" ||
            wrong_test "--all has no part '$name'; its parts are: ${common_parts[*]}; --thorough has more"
        is_part "$name" || is_check "$name" || [ -n "$(modules_of "$name")" ] ||
            wrong_test "'$name' is no module with tests, no test class and no check"
    done
}

# The tests of these modules start the programs.
build_for() {
    case $1 in
        test/product | test/conformance | test/compatibility | test/bench) build ;;
        *) build_module "$1" ;;
    esac
}

# A class that is named runs whatever its tags are.
run_module_or_class() {
    local module tags='!thorough'
    [ "$mode" != thorough ] || tags=$any_tests
    for module in $(modules_of "$1"); do
        build_for "$module"
        if is_class "$1"; then
            test_module "$1 in $module" "$module" "$any_tests" "$1"
        else
            test_module "$module" "$module" "$tags"
        fi
    done
    ! is_class "$1" || require_tests "$1"
}

run_named() {
    local name chosen=()
    for name in "$@"; do
        ! is_part "$name" || chosen+=("$name")
    done
    [ ${#chosen[@]} -eq 0 ] || prepare_parts "${chosen[@]}"
    for name in "$@"; do
        if is_part "$name"; then
            run_parts "$name"
        elif is_check "$name"; then
            is_one_of "$name" format{,-all} dependencies programs manual lint-{{,all-}javascript,shell,portable,python} || build
            run_check "$name"
        else
            run_module_or_class "$name"
        fi
    done
}
