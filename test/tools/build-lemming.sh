#!/usr/bin/env bash
# Builds a device that others wrote into the file named as the first argument: lemming's gNMI and gNOI services with a short main around it.
#
#   OUT --port N        serves on 127.0.0.1, with nothing configured; port 0 is any free one
#   OUT --models DIR    writes OpenConfig's modules for interfaces into a folder and ends
#
# The whole of lemming needs libpcap, and its packages for clients are a fifth of the build: none of that is taken.
set -euo pipefail

version=${LEMMING_VERSION:-0.7.0}
[ $# -eq 1 ] || { echo "usage: build-lemming.sh OUT" >&2; exit 2; }
out=$(realpath -m "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export GOTOOLCHAIN=local GOFLAGS=-buildvcs=false

cat > main.go <<'GO'
package main

import (
	"embed"
	"flag"
	"fmt"
	"log"
	"net"
	"os"

	"github.com/openconfig/lemming/configs"
	"github.com/openconfig/lemming/gnmi"
	"github.com/openconfig/lemming/gnoi"
	configpb "github.com/openconfig/lemming/proto/config"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/encoding/prototext"
)

//go:embed yang/*.yang
var models embed.FS

func main() {
	port := flag.Int("port", 0, "port on 127.0.0.1")
	folder := flag.String("models", "", "write the models there and end")
	flag.Parse()
	if *folder != "" {
		if err := os.CopyFS(*folder, models); err != nil {
			log.Fatal(err)
		}
		return
	}
	listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", *port))
	if err != nil {
		log.Fatal(err)
	}
	server := grpc.NewServer(grpc.StreamInterceptor(gnmi.NewSubscribeTargetUpdateInterceptor("device")))
	device, err := gnmi.New(server, "device", nil)
	if err != nil {
		log.Fatal(err)
	}
	defaults, err := configs.FS.ReadFile("lemming_default.textproto")
	if err != nil {
		log.Fatal(err)
	}
	config := &configpb.Config{}
	if err := prototext.Unmarshal(defaults, config); err != nil {
		log.Fatal(err)
	}
	if _, err := gnoi.New(server, device.LocalClient(), "device", config); err != nil {
		log.Fatal(err)
	}
	fmt.Println("device at", listener.Addr())
	log.Fatal(server.Serve(listener))
}
GO

quietly() {
    local log=$work/log
    "$@" > "$log" 2>&1 || { tail -n 20 "$log" >&2; return 1; }
}
mkdir yang
touch yang/none.yang # until the modules are there, for `go mod tidy`
quietly go mod init device
go mod edit -require "github.com/openconfig/lemming@v$version"
quietly go mod tidy
cp "$(go list -m -f '{{.Dir}}' github.com/openconfig/ygot)"/demo/getting_started/yang/*.yang yang/
rm yang/none.yang
quietly go mod vendor
rm vendor/github.com/openconfig/lemming/gnmi/generate.go # it only names the generator
# Without optimisation: most of the build is one package of half a million lines, which runs once.
go build -mod=vendor -trimpath -ldflags '-s -w' -gcflags='github.com/openconfig/lemming/...=-N -l' -o "$out" .
