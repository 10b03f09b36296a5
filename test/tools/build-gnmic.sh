#!/usr/bin/env bash
# Builds gnmic, the gNMI command line, into the file named as the first argument: about 2 minutes, some 15 s with Go's caches warm.
#
# Plain `go install` does not work, for two reasons:
#  - gnmic's go.mod has replace lines, which `go install` refuses: so a module of our own requires it;
#  - one of its indirect modules, inet.af/netaddr, is not to be had: so a stub with the few names used stands in. gnmic never calls it.
# The parts that no test uses are left out.
set -euo pipefail

version=${GNMIC_VERSION:-0.45.0}
[ $# -eq 1 ] || { echo "usage: build-gnmic.sh OUT" >&2; exit 2; }
out=$(realpath -m "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export GOTOOLCHAIN=local GOFLAGS=-buildvcs=false

mkdir netaddr
printf 'module inet.af/netaddr\n' > netaddr/go.mod
cat > netaddr/netaddr.go <<'GO'
package netaddr

import (
	"net"
	"net/netip"
)

type (
	IP       = netip.Addr
	IPRange  struct{}
	IPPrefix struct{ netip.Prefix }
)

func ParseIP(s string) (IP, error)               { return netip.ParseAddr(s) }
func ParseIPRange(string) (r IPRange, err error) { return }
func ParseIPPrefix(s string) (IPPrefix, error)   { p, err := netip.ParsePrefix(s); return IPPrefix{p}, err }
func (p IPPrefix) Masked() IPPrefix              { return IPPrefix{p.Prefix.Masked()} }
func (p IPPrefix) IPNet() *net.IPNet {
	return &net.IPNet{IP: p.Addr().AsSlice(), Mask: net.CIDRMask(p.Bits(), p.Addr().BitLen())}
}
GO
cat > main.go <<'GO'
package main

import "github.com/openconfig/gnmic/pkg/cmd"

func main() { cmd.Execute() }
GO

quietly() {
    local log=$work/log
    "$@" > "$log" 2>&1 || { tail -n 20 "$log" >&2; return 1; }
}
gnmic=github.com/openconfig/gnmic
cache=$gnmic/pkg/cache
cache_version=0.1.3
quietly go mod download "$gnmic@v$version" "$cache@v$cache_version"
cp -r "$(go env GOMODCACHE)/$gnmic@v$version" gnmic
cp -r "$(go env GOMODCACHE)/$cache@v$cache_version" cache
chmod -R u+w gnmic cache
# Message queues, service discovery, the collector and the functions of templates are most of gnmic's build. No test uses them.
for plugins in inputs loaders lockers formatters; do
    printf 'package all\n' > "gnmic/pkg/$plugins/all/all.go"
done
printf 'package all\n\nimport _ "%s/pkg/outputs/file"\n' "$gnmic" > gnmic/pkg/outputs/all/all.go
sed -i '/collector/d' gnmic/pkg/cmd/root.go
rm gnmic/pkg/utils/authbrearer.go cache/nats_cache.go cache/jetstream_cache.go cache/redis_cache.go
sed -i -E -e 's/return new(NATS|JetStream|Redis)Cache.*/return nil, fmt.Errorf("left out")/' \
    -e '/^func .c .Config. setDefaults/,/^}/c func (c *Config) setDefaults() { c.Timeout, c.Expiration = defaultTimeout, time.Minute }' cache/cache.go
cat > gnmic/pkg/gtemplate/template_funcs.go <<'GO'
package gtemplate

import "text/template"

type templateEngine struct{}

func NewTemplateEngine() templateEngine { return templateEngine{} }

func (templateEngine) CreateFuncs() template.FuncMap { return nil }
GO
quietly go mod init built
go mod edit -replace inet.af/netaddr=./netaddr -replace "$gnmic=./gnmic" -replace "$cache=./cache" \
    -require "$gnmic@v$version" -require inet.af/netaddr@v0.0.0-20230525184311-b8eac61e914a
# Not `go mod tidy`: that downloads for every system and test what is not built here.
# It is compiled without optimisations and debug data, which take longer than they save in the tests.
GOGC=400 quietly go build -mod=mod -trimpath -gcflags 'all=-N -l -dwarf=false' -ldflags "-s -w -X $gnmic/pkg/version.Version=$version" -o "$out" .
