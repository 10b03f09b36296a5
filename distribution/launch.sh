# shellcheck shell=bash disable=SC2154
# Starts the entry point with the class path, the options of Java and the cache that a command needs. See ADR 45.
#
# The start scripts of the checkout and of an installation both source this, and set:
#   java          the program java
#   launcher      the start script itself
#   distribution  the folder of this file
#   manual        the folder of the manual as a site, which may be missing
#   cli_jar, server_jar, demo_jar, sd_core_jar, model_tools_jar
#                 each with its libraries in the folder lib beside it

fail() {
    printf 'trimtab: %s\n' "$1" >&2
    exit 1
}

# Without a locale, or with one that is not installed, the JVM reads arguments and file names as ASCII. Two bytes that count as one
# character mean that the locale is UTF-8 already.
umlaut=$'\xc3\xa4'
if [ "${#umlaut}" -ne 1 ]; then
    case $(locale charmap 2>/dev/null || true) in
        '' | ANSI_X3.4-1968 | ASCII | US-ASCII) export LC_ALL=C.UTF-8 ;;
    esac
fi

[[ $cli_jar != *:* ]] || fail "Java cannot run from a folder with a colon in its path: ${cli_jar%/*}"

# Options of Java for a short or light load, where the optimising compiler costs more than it saves.
quick_compiler='-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining'

# Whether the cache of jar $1 is there, and no older than any jar that it was made of; $2... are further ones.
# The JVM does not check that: it would run the old classes.
has_cache() {
    local cache=${1%.jar}.aot jar
    [ -e "$cache" ] || return 1
    for jar in "$@" "${1%/*}"/lib/*.jar; do
        [ ! "$jar" -nt "$cache" ] || return 1
    done
}

# For the command line $@, sets program to the jar that it needs beside the entry point's, if any, and options to those of Java.
choose() {
    program=""
    options=(--sun-misc-unsafe-memory-access=allow -Dlogback.statusListenerClass=ch.qos.logback.core.status.NopStatusListener)
    case "${1:-} ${2:-}" in
        'up '*)
            program=$server_jar
            # Everybody waits for a collection of garbage. A server without memory ends, so that whoever watches it starts it again.
            options+=("@$distribution/server.options" -XX:MaxGCPauseMillis=20 -XX:+ExitOnOutOfMemoryError)
            options+=("-Dtrimtab.manual=$manual")
            # A node of a cluster that restarts in Kubernetes keeps its name and gets another address.
            options+=(-Dnetworkaddress.cache.ttl=5 -Dsun.net.inetaddr.ttl=5 -Dsun.net.inetaddr.negative.ttl=1)
            ;;
        'cluster '* | 'restore '* | 'reset-password '* | '--version '* | 'services test' | 'service test' | 'keys new-file' | 'key new-file')
            program=$server_jar
            options+=("@$distribution/server.options" -Dtrimtab.log.level=WARN)
            ;;
        'plugin-host '*)
            program=$server_jar
            options+=("@$distribution/server.options")
            ;;
        'demo '*)
            program=$demo_jar
            options+=(--enable-native-access=ALL-UNNAMED -Dtrimtab.log.level=WARN "-Dtrimtab.launcher=$launcher")
            ;;
        'sd-core '*)
            program=$sd_core_jar
            options+=(--enable-native-access=ALL-UNNAMED)
            ;;
        'models compare' | 'model compare')
            program=$model_tools_jar
            options+=(--enable-native-access=ALL-UNNAMED)
            ;;
        *)
            options=(-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData)
            ;;
    esac
}

# Runs java with the options that were chosen, then the user's, then $@, in place of this process.
exec_java() {
    # shellcheck disable=SC2086 # several options
    exec "$java" "${options[@]}" ${TRIMTAB_JAVA_OPTIONS:-} "$@"
}

# Replaces this process with the command line $@.
launch() {
    [ "${1:-help}" != help ] || set -- "${@:2}" --help
    choose "$@"
    [ "$program" != "$demo_jar" ] || export TRIMTAB_JAVA_OPTIONS="$quick_compiler ${TRIMTAB_JAVA_OPTIONS:-}" # for its servers too
    if [ -z "$program" ]; then
        ! has_cache "$cli_jar" || options+=("-XX:AOTCache=${cli_jar%.jar}.aot")
        options+=(-Xlog:disable)
        exec_java -jar "$cli_jar" "$@"
    fi
    if [ "$program" = "$server_jar" ] && has_cache "$server_jar" "$cli_jar"; then
        options+=("-XX:AOTCache=${server_jar%.jar}.aot" -Xlog:aot=off -Xlog:cds=off)
    fi
    exec_java -cp "$program:$cli_jar" dev.trimtab.cli.Main "$@"
}
