# shellcheck shell=bash disable=SC2154
# Makes the JVM's ahead-of-time caches (JEP 483). Needs launch.sh and its variables. Without a cache everything works, more slowly.

# Machine code in a cache would fit the processor of this machine only. Profiles of methods would have them compiled at every start.
classes_only=(-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTRecordTraining)

# Writes down what --version prints.
cache_versions() (
    rm -f "$versions"
    trap 'rm -f "$versions.$$"' EXIT
    (TRIMTAB_JAVA_OPTIONS=$quick_compiler launch --version) >"$versions.$$" && mv -f "$versions.$$" "$versions"
)

# With this cache a client command takes a third of the time.
cache_cli() (
    choose
    made=${cli_jar%.jar}.$$
    trap 'rm -f "$made.loaded" "$made.aot"' EXIT
    training=("$java" "${options[@]}" "${classes_only[@]}" "-XX:AOTConfiguration=$made.loaded" -cp "$cli_jar")
    "${training[@]}" -XX:AOTMode=record dev.trimtab.cli.Training &&
        "${training[@]}" -XX:AOTMode=create -XX:AOTCache="$made.aot" &&
        mv -f "$made.aot" "${cli_jar%.jar}.aot"
)

# Runs a few stages of the demo, and has the JVM of its server record the classes. With this cache a start takes half as long.
# Every start loads all of them, so the stages are those that most servers need.
cache_server() (
    folder=$(mktemp -d)
    trap 'rm -rf "$folder"' EXIT
    trap 'exit 130' INT
    rm -f "${server_jar%.jar}.aot"
    loaded=-XX:AOTConfiguration=$folder/loaded
    choose demo
    TRIMTAB_JAVA_OPTIONS="${TRIMTAB_JAVA_OPTIONS:-} $quick_compiler ${classes_only[*]} -XX:AOTMode=record $loaded" \
        "$java" "${options[@]}" -XX:TieredStopAtLevel=1 -jar "$demo_jar" --launcher "$launcher" --check \
        --stage change --stage device --stage service ||
        true # what the server has loaded until then is still of use
    choose up
    (exec_java -XX:TieredStopAtLevel=1 "${classes_only[@]}" -XX:AOTMode=create "$loaded" -XX:AOTCache="$folder/cache" -cp "$server_jar:$cli_jar") &&
        mv -f "$folder/cache" "${server_jar%.jar}.aot"
)
