#!/usr/bin/env bash
# Builds the adapter of Aether's ROC into the file named as the first argument.
#
# The adapter has no option for the address of its diagnostic API, which would listen on all addresses. So that one line is changed.
set -euo pipefail

version=${SDCORE_ADAPTER_VERSION:-0.4.9}
[ $# -eq 1 ] || { echo "usage: build-sdcore-adapter.sh OUT" >&2; exit 2; }
out=$(realpath -m "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export GOTOOLCHAIN=local GOFLAGS=-buildvcs=false CGO_ENABLED=0

module=github.com/onosproject/sdcore-adapter@v$version
go mod download "$module"
cp -r "$(go env GOMODCACHE)/$module" adapter
chmod -R u+w adapter
cd adapter
sed -i 's/Sprintf(":%d", port)/Sprintf("127.0.0.1:%d", port)/' pkg/diagapi/api.go
grep -q '127.0.0.1:%d' pkg/diagapi/api.go
# It is compiled without optimisations and debug data, which take longer than they save in the tests.
GOGC=400 go build -trimpath -gcflags 'all=-N -l -dwarf=false' -ldflags '-s -w' -o "$out" ./cmd/sdcore-adapter
