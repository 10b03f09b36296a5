#!/usr/bin/env bash
# Starts the checkout's programs with little memory, and with options that their caches do not fit. Needs `./trimtab build`.
set -euo pipefail
home=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
"$home/trimtab" build

# starts VARIABLE OPTIONS: a client command and one of the server's program both print their help, and nothing before it.
starts() {
    local command output
    for command in targets restore; do
        if ! output=$(env "$1=$2" "$home/trimtab" $command --help 2>"$work/errors") || [[ $output != "Usage: trimtab $command"* ]]; then
            printf 'FAILED: trimtab %s with %s=%s printed: %s\n' $command "$1" "$2" "$output$(<"$work/errors")" >&2
            exit 1
        fi
    done
}

# With AOTMode=on Java refuses to start without the cache, so small machines keep theirs.
starts TRIMTAB_JAVA_OPTIONS '-XX:+UseSerialGC -XX:MaxRAM=512m -XX:AOTMode=on'
starts TRIMTAB_JAVA_OPTIONS '-XX:+UseSerialGC -XX:MaxRAM=128m -XX:AOTMode=on'
starts TRIMTAB_JAVA_OPTIONS '-XX:+UseSerialGC -XX:MaxRAM=512m -Xmx100m -XX:AOTMode=on'

echo '-XX:+UseSerialGC "-Xms8m"' >"$work/options"
echo -Xmx32m | tee "$work/a heap" >"$work/heap"
echo "-XX:VMOptionsFile=$work/heap" >"$work/nested"
for options in -Xmx16m '-XX:+UseSerialGC -XX:MaxRAM=512m -Xmn100m' "@$work/options" "@$work/nested" -Xshare:auto -XX:+UseZGC; do
    starts TRIMTAB_JAVA_OPTIONS "$options"
done
starts JAVA_TOOL_OPTIONS -Xmx16m
starts JDK_JAVA_OPTIONS "'@$work/a heap'"

recorded=$(TRIMTAB_JAVA_OPTIONS='-XX:+UseSerialGC -XX:MaxRAM=512m' "$home/trimtab" --version)
[ "$recorded" = "$("$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -jar "$home/server/app/target/trimtab-server.jar" --version)" ]
echo 'the programs start on small machines'
