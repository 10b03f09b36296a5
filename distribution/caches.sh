# shellcheck shell=bash disable=SC2154
# Makes the JVM's ahead-of-time caches (JEP 483). Needs launch.sh and its variables. Without a cache everything works, more slowly.

# Machine code in a cache would fit the processor of this machine only.
portable=(-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching)

# With this cache a client command takes a third of the time.
cache_cli() (
    choose
    made=${cli_jar%.jar}.$$
    trap 'rm -f "$made.loaded" "$made.aot"' EXIT
    training=("$java" "${options[@]}" "${portable[@]}" "-XX:AOTConfiguration=$made.loaded" -cp "$cli_jar")
    "${training[@]}" -XX:AOTMode=record dev.trimtab.cli.Training &&
        "${training[@]}" -XX:AOTMode=create -XX:AOTCache="$made.aot" &&
        mv -f "$made.aot" "${cli_jar%.jar}.aot"
)

# Runs the demo and then a load of Sets and Gets, and has the JVM of its server record classes and method profiles (JEP 515). With this
# cache a start takes half as long, and the first requests are faster. With options $@ for the demo, there is no load.
cache_server() (
    folder=$(mktemp -d)
    trap 'rm -rf "$folder"' EXIT
    trap 'exit 130' INT
    rm -f "${server_jar%.jar}.aot"
    loaded=-XX:AOTConfiguration=$folder/loaded
    choose demo
    [ $# -gt 0 ] || options+=(-Dtrimtab.demo.training=true)
    TRIMTAB_JAVA_OPTIONS="${TRIMTAB_JAVA_OPTIONS:-} -XX:AOTMode=record $loaded" \
        "$java" "${options[@]}" -XX:TieredStopAtLevel=1 -jar "$demo_jar" --launcher "$launcher" --check "$@" ||
        true # what the server has loaded until then is still of use
    choose up
    (exec_java "${portable[@]}" -XX:AOTMode=create "$loaded" -XX:AOTCache="$folder/cache" -cp "$server_jar:$cli_jar") &&
        mv -f "$folder/cache" "${server_jar%.jar}.aot"
)
