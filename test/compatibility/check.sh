#!/usr/bin/env bash
# Fails if a setting, a part of a gRPC service, or an option of a separate program of a recorded release is gone.
# ReleasedCommandsTest has the other commands.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
home=$here/../..
present=$("$here/commands.sh" "$home/trimtab" demo sd-core plugin-host 'models compare' 'model compare')
status=0
for release in "$here"/src/test/resources/releases/*; do
    if LC_ALL=C comm -23 <(grep -E '^(setting|command (demo|sd-core|plugin-host|models? compare)) ' "$release/commands.txt") - <<< "$present" | sed "s/^/removed since ${release##*/}: /" | grep .; then
        status=1
    fi
    "$home/.tools/bin/buf" breaking "$home/proto/src/main/proto" --against "$release/protocols.binpb" || status=1
done
exit $status
