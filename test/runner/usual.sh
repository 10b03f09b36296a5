# shellcheck shell=bash disable=SC2154
# What `./trimtab test` runs without options, and with --quick. Needs the other files of this folder.

# Generated inputs, the rules of the code's structure, earlier releases and the bench.
costly_modules=(test/{models,sequences,architecture,compatibility,bench})

# The tests of the other modules with the tags $1, and the checks $2....
run_modules() {
    local module jvm index jvms=() members=()
    build
    for module in $(modules); do
        ! is_one_of "$module" "${costly_modules[@]}" || continue
        jvm=$(jvm_of "$module")
        index=$(index_of "$jvm" "${jvms[@]}") || index=${#jvms[@]}
        jvms[index]=$jvm
        members[index]=${members[index]:+${members[index]} }$module
    done
    enqueue_checks "${@:2}"
    for index in "${!jvms[@]}"; do
        enqueue test_module "${jvms[index]}" "${members[index]}" "$1"
    done
    run_queue
}

run_quick() { run_modules "$quick_tests" portal; }

run_usual() { run_modules "$usual_tests" demo portal; }
