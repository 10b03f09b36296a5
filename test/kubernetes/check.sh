#!/usr/bin/env bash
# Packages the checkout, and runs scenarios on a real Kubernetes node, each on a new one. See ADR 149.
#
#   test/kubernetes/check.sh [grow] [faults] [upgrade] [releases] [slice] [provisioning]
#
# TRIMTAB_EARLIER  an installation of the release that "upgrade" starts from; default: the newest release, built from its commit
set -euo pipefail
here=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
home=${here%/test/kubernetes}
earlier=$home/target/earlier-release

# Gives the earlier installation the system layer of today's image.
make_earlier_image() {
    local installed=${TRIMTAB_EARLIER:-$earlier/lib/trimtab} layer java
    java=$(echo "$home"/target/distribution/trimtab-*/runtime/bin/java)
    rm -rf "$earlier"
    mkdir -p "$earlier"/{source,image,system}
    if [ -z "${TRIMTAB_EARLIER:-}" ]; then
        git -C "$home" archive "$(<"$home/test/compatibility/newest-release")" | tar -C "$earlier/source" -xf -
        "$earlier/source/trimtab" install "$earlier"
    fi
    tar -C "$earlier/image" -xf "$home/target/$(grep -oE '[^ ]*\.oci\.tar$' "$home/target/SHA256SUMS")"
    layer=$(python3 -c 'import json, sys
def blob(entry): return sys.argv[1] + "/blobs/" + entry["digest"].replace(":", "/")
print(blob(json.load(open(blob(json.load(open(sys.argv[1] + "/index.json"))["manifests"][0])))["layers"][0]))' "$earlier/image")
    tar -C "$earlier/system" --warning=no-unknown-keyword -xf "$layer"
    cp -RL "$installed/deploy/chart" "$earlier/chart"
    "$java" -jar "$home/distribution/packager/target/trimtab-packager.jar" image \
        "$(sed -n 's/^appVersion: //p' "$earlier/chart/Chart.yaml")" "$installed" "$earlier/system" "$earlier/image.tar"
    rm -rf "${earlier:?}"/{source,image,system,layers,bin,lib}
}

"$here/node.sh" --later true # before minutes of packaging, since the system may refuse it
if [ "$*" = provisioning ]; then "$home/trimtab" build; else "$home/trimtab" package; fi
for scenario in "$@"; do
    case $scenario in
        grow | faults) "$here/node.sh" "$here/chart.sh" "$scenario" ;;
        provisioning) "$here/node.sh" --later env "JAVA_HOME=${JAVA_HOME:-}" "TOFU=$(readlink -f "${TRIMTAB_TOOLS:-$home/.tools}/bin/tofu")" "$here/provisioning.sh" ;;
        upgrade)
            make_earlier_image
            "$here/node.sh" "$here/chart.sh" upgrade "$earlier/image.tar" "$earlier/chart"
            ;;
        *) "$here/node.sh" "$here/lifecycle.sh" "$scenario" ;;
    esac
done
