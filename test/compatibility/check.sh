#!/usr/bin/env bash
# Fails if a command, an option, a setting or a part of a gRPC service of a recorded release is gone.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
home=$here/../..
present=$("$here/commands.sh" "$home/trimtab")
status=0
for release in "$here"/src/test/resources/releases/*; do
    if LC_ALL=C comm -23 "$release/commands.txt" - <<< "$present" | sed "s/^/removed since ${release##*/}: /" | grep .; then
        status=1
    fi
    "$home/.tools/bin/buf" breaking "$home/proto/src/main/proto" --against "$release/protocols.binpb" || status=1
done
exit $status
