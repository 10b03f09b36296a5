# shellcheck shell=bash disable=SC2154
# `./trimtab test NAME...`. Needs the other files of this folder.

is_part() { [[ $mode = thorough && ${part_about[$1]:-} ]]; }

is_check() { [[ ${check_about[$1]:-} ]]; }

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
        is_part "$name" || is_check "$name" || [ -n "$(modules_of "$name")" ] ||
            wrong_test "'$name' is no module with tests, no test class and no check"
    done
}

# The tests of these modules start the programs.
build_for() {
    case $1 in
        test/fixtures | test/conformance | test/compatibility | test/bench) build ;;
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
    local name needs_programs=""
    for name in "$@"; do
        ! is_part "$name" || { needs_programs=yes; [ -z "${part_programs[$name]}" ] || programs+=("${part_programs[$name]}"); }
    done
    [ -z "$needs_programs" ] || prepare_integration
    for name in "$@"; do
        if is_part "$name"; then
            run_part "$name"
        elif is_check "$name"; then
            [[ $name = @(format|programs|manual|lint-javascript|lint-shell|lint-python) ]] || build
            run_check "$name"
        else
            run_module_or_class "$name"
        fi
    done
}
