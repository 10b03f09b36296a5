#!/usr/bin/env bash
# Collects the public modules that the services l3vpn and baseline are written for, as the models "openconfig" and "ietf".
#
#   device-models.sh OPENCONFIG IETF OUT
#
# OPENCONFIG is a checkout of github.com/openconfig/public, and IETF the folder standard/ietf/RFC of github.com/YangModels/yang.
set -euo pipefail
[ $# -eq 3 ] || { echo "usage: device-models.sh OPENCONFIG IETF OUT" >&2; exit 2; }

# copy FROM TO MODULE: the newest revision of a module, with all that it imports and includes
copy() {
    local file module
    ! compgen -G "$2/$3[.@]*" > /dev/null || return 0
    file=$(find "$1/" -name "$3.yang" -o -name "$3@*.yang" | sort | tail -n 1)
    [ -n "$file" ] || { echo "device-models.sh: $1 has no module $3" >&2; exit 1; }
    cp "$file" "$2"
    while read -r module; do
        copy "$1" "$2" "$module"
    done < <(sed -nE 's/^[[:space:]]*(import|include)[[:space:]]+"?([[:alnum:]_-]+)"?[[:space:]]*[{;].*/\2/p' "$file")
}

# model FROM OUT NAME MODULE...: OpenConfig's modules refer to each other's nodes, so all of them are implemented
model() {
    local from=$1 to=$2/$3 name=$3 module names
    shift 3
    mkdir -p "$to"
    for module; do
        copy "$from" "$to" "$module"
    done
    names=$({ printf '%s\n' "$@"; find "$to" -name 'openconfig-*.yang' | sed 's|.*/||; s|\.yang$||'; } | sort -u | sed 's/.*/"&"/' | paste -sd,)
    echo "{\"name\": \"$name\", \"version\": \"1.0.0\", \"implement\": [$names]}" > "$to/model.json"
}

model "$1" "$3" openconfig openconfig-if-ip openconfig-vlan openconfig-network-instance openconfig-acl openconfig-system iana-if-type
model "$2" "$3" ietf ietf-interfaces ietf-ip ietf-access-control-list ietf-system iana-if-type
