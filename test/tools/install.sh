#!/usr/bin/env bash
# Installs the programs of others that the tests are run against, each at a fixed version, into .tools/ of this checkout.
#
#   test/tools/install.sh [--require] [gnmic] [opa] [pygnmi] [aiosmtpd] [buf] [redocly] [openapi-generator] [schemathesis] [yanglint] [chromium] [keycloak] [lemming] [shellcheck] [kubernetes] [kubernetes-node] [config-repo] [netbox] [prometheus] [prom-label-proxy] [ruff] [helm] [umoci] [osmo-auc-gen] [netconfd] [netconf-testtool] [mkdocs] [mongod] [postgres] [cloud-init] [qemu] [bird] [nft] [ansible-test] [flit] [mcp] [sdcore-adapter]
#                                                                                            (no name: all of them)
#
# Every program is then found as .tools/bin/NAME; Python's modules by .tools/bin/python. A program that is there already, at its version,
# is left alone, so a second run is instant. What takes long to build is also kept per version in a cache outside the checkout, for the
# next checkout on this machine. A program that cannot be had is told in one sentence on stderr and the others go on; the exit code is
# then 0, or 1 with --require.
#
# TRIMTAB_TOOLS        folder to install into; default .tools/ of the checkout
# TRIMTAB_TOOLS_CACHE  folder of built programs; default ~/.cache/trimtab/tools
set -uo pipefail
[ "${BASH_VERSINFO[0]}" -ge 5 ] || set +u # older ones take an empty array for an unset variable

GNMIC=0.45.0
OPA=1.17.0        # the newest that conda-forge has; compiles the policy as well: with another version, server/access/src/main/rego/build.sh gives other bytes
PYGNMI=0.8.15
AIOSMTPD=1.4.6     # an SMTP server
BUF=1.76.0
REDOCLY=2.101.1
OPENAPI_GENERATOR=7.27.0   # with it, what its clients are compiled with and need:
TYPESCRIPT=7.1.2
PYTHON_OF_CLIENTS='pydantic==2.14.4 python-dateutil==2.9.0.post0 urllib3==2.8.1 typing-extensions==4.16.0'
JAVA_OF_CLIENTS='org.openapitools:jackson-databind-nullable:0.2.13 jakarta.annotation:jakarta.annotation-api:3.0.0'
SCHEMATHESIS=4.32.5
SHELLCHECK=0.11.0
LEMMING=0.7.0-2    # a gNMI and gNOI device; after the dash is the revision of build-lemming.sh
HELM=4.3.3         # also goes into the image
KUBERNETES=1.34.3  # with it, what the tests of lifecycle need:
WITH_KUBERNETES="etcd=3.4.16 crane=0.21.6 flux=2.8.8"
RUNC=1.4.1         # with it, the rest of a node that runs pods; containerd and the CNI plugins are Debian's:
WITH_RUNC="kubernetes-client=$KUBERNETES coredns=1.8.4"
NETBOX=4.7.3
MONGODB=8.3.7      # the database of Open5GS
POSTGRESQL=18.6    # the system of the tutorial about tenants
OPENTOFU=1.11.5    # judges the Config Repo, with Debian's Ansible, Netplan, BIND and dnsmasq
BUBBLEWRAP=0.11.1
LABEL_PROXY=0.16.0
SDCORE_ADAPTER=0.4.9 # the adapter of Aether's ROC
RUFF=0.17.9        # with it, the type checker:
MYPY=2.5.0
FLIT=4.2.0         # builds the Python client
ANSIBLE=2.22.1     # builds and checks the collection
MCP=2.4.1          # the SDK of the MCP server; with it, the client that tests it:
MCP_CLIENT=1.32.3
MKDOCS=1.6.1       # builds the manual; with it, what turns the pages into HTML:
WITH_MKDOCS='Markdown==3.11.5 pymdown-extensions==14.1.1 Jinja2==3.1.6 Pygments==3.0.0'
OSMOCORE=1.7.0-3   # Debian 12's; its osmo-auc-gen judges Milenage
NETCONFD=2.13-1    # Debian 12's; with it, the client that reads it for the tests:
NCCLIENT=0.8.0
TESTTOOL=10.0.2    # OpenDaylight's NETCONF server
BIRD=2.0.12-7      # Debian 12's; a routing daemon
NFTABLES=1.0.6-2+deb12u2 # Debian 12's
KEYCLOAK=26.7.3
LDAP=7.0.6         # UnboundID's, from which Keycloak has its people

absolute() { if [[ $1 = /* ]]; then echo "$1"; else echo "$PWD/$1"; fi; }

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
tools=$(absolute "${TRIMTAB_TOOLS:-${here%/test/tools}/.tools}")
cache=$(absolute "${TRIMTAB_TOOLS_CACHE:-${XDG_CACHE_HOME:-${HOME:-/tmp}/.cache}/trimtab/tools}")
log=$tools/install.log
work=

say() { echo "$*" >&2; }
cannot() { say "$1 cannot be had: $2."; return 1; }
need() { command -v "$2" > /dev/null || cannot "$1" "$2 is not installed"; }
runs() { local name=$1; shift; logged "$@" || cannot "$name" "it is installed but does not run, see $log"; }
logged() { nice "$@" >> "$log" 2>&1 < /dev/null; }

# Builds into the cache unless it is there, then copies to bin/: cached NAME VERSION BUILDER
cached() {
    local name=$1 kept=$cache/$1-$2-$(uname -m)
    if [ ! -x "$kept" ]; then
        need "$name" go || return 1
        say "$name $2: getting it, which can take minutes"
        mkdir -p "$cache"
        "$3" "$work/$name" && mv -f "$work/$name" "$kept.$$" && mv -f "$kept.$$" "$kept" ||
            { cannot "$name" "its build failed, see $log"; return 1; }
    fi
    cp -f "$kept" "$tools/bin/$name.$$" && mv -f "$tools/bin/$name.$$" "$tools/bin/$name"
}

build_gnmic() { GNMIC_VERSION=$GNMIC logged "$here/build-gnmic.sh" "$1"; }
# Built in minutes, or taken from conda-forge in seconds where micromamba is installed.
build_opa() {
    if command -v micromamba > /dev/null && logged micromamba create -y -p "$work/conda" -c conda-forge "opa=$OPA"; then
        cp "$work/conda/bin/opa" "$1"
        return
    fi
    GOTOOLCHAIN=local GOFLAGS=-buildvcs=false GOBIN=$work CGO_ENABLED=0 \
        logged go install -trimpath -ldflags '-s -w' "github.com/open-policy-agent/opa@v$OPA"
}

build_lemming() { LEMMING_VERSION=${LEMMING%-*} logged "$here/build-lemming.sh" "$1"; }

install_gnmic() { cached gnmic $GNMIC build_gnmic && runs gnmic "$tools/bin/gnmic" version; }
install_lemming() { cached lemming $LEMMING build_lemming && runs lemming "$tools/bin/lemming" --models "$work/models"; }
install_opa() { cached opa $OPA build_opa && runs opa "$tools/bin/opa" version; }

# Adds packages to the virtual environment that .tools/bin/python runs: pip_install NAME PACKAGE...
pip_install() {
    need "$1" python3 || return 1
    [ -x "$tools/venv/bin/python" ] || logged python3 -m venv "$tools/venv" ||
        { cannot "$1" "python3 makes no virtual environment, see $log"; return 1; }
    logged "$tools/venv/bin/python" -m pip install --quiet --disable-pip-version-check "${@:2}" ||
        { cannot "$1" "pip did not install it, see $log"; return 1; }
    # A script, for a symbolic link to a virtual environment's python does not find that environment.
    rm -f "$tools/bin/python" # never write through a link of an earlier installation
    # Made beside and moved into place: writing to the name itself would follow a link that is there, into the machine's own Python.
    printf '#!/bin/sh\nexec "%s/venv/bin/python" "$@"\n' "$tools" > "$work/python"
    chmod +x "$work/python"
    mv -f "$work/python" "$tools/bin/python"
}
install_pygnmi() { pip_install pygnmi "pygnmi==$PYGNMI" && runs pygnmi "$tools/bin/python" -c 'import pygnmi.client'; }
install_aiosmtpd() {
    pip_install aiosmtpd "aiosmtpd==$AIOSMTPD" || return 1
    ln -sfn ../venv/bin/aiosmtpd "$tools/bin/aiosmtpd"
    runs aiosmtpd "$tools/bin/aiosmtpd" --version
}
install_schemathesis() {
    pip_install schemathesis "schemathesis==$SCHEMATHESIS" || return 1
    ln -sfn ../venv/bin/schemathesis "$tools/bin/schemathesis"
    runs schemathesis "$tools/bin/schemathesis" --version
}

npm_install() {
    need "$1" npm || return 1
    mkdir -p "$tools/npm"
    logged npm install --prefix "$tools/npm" --no-audit --no-fund --save-exact "$2" ||
        { cannot "$1" "npm did not install it, see $log"; return 1; }
    ln -sfn "../npm/node_modules/.bin/$1" "$tools/bin/$1"
    runs "$1" "$tools/bin/$1" --version
}
install_buf() { npm_install buf "@bufbuild/buf@$BUF"; }
install_redocly() { npm_install redocly "@redocly/cli@$REDOCLY"; }

# Jars from Maven Central into a folder; the goal copy-dependencies also brings what they need:
#   maven_copy NAME copy|copy-dependencies FOLDER GROUP:ARTIFACT:VERSION[:TYPE]...
maven_copy() {
    local name=$1 goal=$2 folder=$3 artifact group id version type items='' dependencies='' locking
    for artifact in "${@:4}"; do
        IFS=: read -r group id version type <<< "$artifact"
        items+="<dependency><groupId>$group</groupId><artifactId>$id</artifactId><version>$version</version><type>${type:-jar}</type></dependency>"
    done
    [ "$goal" = copy ] || dependencies=$items
    cat > "$work/pom.xml" << POM
<project>
  <modelVersion>4.0.0</modelVersion><groupId>dev.trimtab</groupId><artifactId>download</artifactId><version>1</version>
  <dependencies>$dependencies</dependencies>
  <build><plugins><plugin>
    <artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version>
    <configuration><artifactItems>$items</artifactItems><stripVersion>true</stripVersion></configuration>
  </plugin></plugins></build>
</project>
POM
    read -r -d '' -a locking < "$here/../../.mvn/maven.config" # the build may use the local repository at the same time
    (cd "$work" && MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${MAVEN_OPTS:-}" \
        logged "$here/../../mvnw" -B -ntp "${locking[@]}" "dependency:$goal" ${dependencies:+-DincludeScope=runtime -Dmdep.prependGroupId=true} "-DoutputDirectory=$folder") ||
        cannot "$name" "Maven did not get ${*:4}, see $log"
}
install_openapi-generator() {
    local folder=$tools/openapi-generator
    # shellcheck disable=SC2086 # lists
    maven_copy openapi-generator copy "$folder" "org.openapitools:openapi-generator-cli:$OPENAPI_GENERATOR" $JAVA_OF_CLIENTS &&
        pip_install openapi-generator $PYTHON_OF_CLIENTS && npm_install tsc "typescript@$TYPESCRIPT" || return 1
    # Each run is short: quick starts matter more than good code.
    printf '#!/bin/sh\nexec "${JAVA_HOME:+$JAVA_HOME/bin/}java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "%s/openapi-generator-cli.jar" "$@"\n' \
        "$folder" \
        > "$tools/bin/openapi-generator"
    chmod +x "$tools/bin/openapi-generator"
    runs openapi-generator "$tools/bin/openapi-generator" version
}

install_yanglint() {
    if ! command -v yanglint > /dev/null; then
        [ "$(id -u)" = 0 ] && command -v apt-get > /dev/null ||
            { cannot yanglint "it is not installed, and only root on a Debian system can add its package libyang-tools"; return 1; }
        export DEBIAN_FRONTEND=noninteractive
        logged apt-get update
        # A slimmed image may list the package as installed and lack its files.
        logged apt-get install -y --no-install-recommends --reinstall libyang-tools libyang2-tools ||
            logged apt-get install -y --no-install-recommends libyang-tools ||
            { cannot yanglint "apt-get did not install libyang-tools, see $log"; return 1; }
    fi
    ln -sfn "$(command -v yanglint)" "$tools/bin/yanglint"
    runs yanglint "$tools/bin/yanglint" --version
}

# From conda-forge where micromamba is installed; otherwise the machine's or Debian's, in whatever version that is.
install_shellcheck() {
    local found=$tools/shellcheck/bin/shellcheck
    if ! { command -v micromamba > /dev/null && logged micromamba create -y -p "$tools/shellcheck" -c conda-forge "shellcheck=$SHELLCHECK"; }; then
        add_package shellcheck
        found=$(command -v shellcheck) ||
            { cannot shellcheck "it is not installed, and only root on a Debian system can add it, see $log"; return 1; }
    fi
    ln -sfn "$found" "$tools/bin/shellcheck"
    runs shellcheck "$tools/bin/shellcheck" --version
}

# An API server with etcd and the controller manager, Helm, crane as a registry, and Flux's command line for its CRDs.
install_kubernetes() {
    need kubernetes micromamba && install helm || return 1
    local program
    # shellcheck disable=SC2086 # a list
    logged micromamba create -y -p "$tools/kubernetes" -c conda-forge "kubernetes-server=$KUBERNETES" $WITH_KUBERNETES ||
        { cannot kubernetes "micromamba did not install it, see $log"; return 1; }
    for program in kube-apiserver kube-controller-manager etcd crane flux; do
        ln -sfn "../kubernetes/bin/$program" "$tools/bin/$program"
    done
    ln -sfn ../../bin/helm "$tools/kubernetes/bin/helm" # for the PATH of test/kubernetes/inside.sh
    runs kubernetes "$tools/bin/kube-apiserver" --version
}

# From its source, because conda-forge is releases behind.
build_helm() {
    GOFLAGS=-buildvcs=false GOBIN=$work CGO_ENABLED=0 \
        logged go install -trimpath -ldflags "-s -w -X helm.sh/helm/v4/internal/version.version=v$HELM" "helm.sh/helm/v4/cmd/helm@v$HELM"
}
install_helm() { cached helm $HELM build_helm && runs helm "$tools/bin/helm" version; }

install_postgres() {
    need postgres micromamba || return 1
    logged micromamba create -y -p "$tools/postgresql" -c conda-forge "postgresql=$POSTGRESQL" ||
        { cannot postgres "micromamba did not install it, see $log"; return 1; }
    ln -sfn ../postgresql/bin/postgres "$tools/bin/postgres"
    runs postgres "$tools/bin/postgres" --version
}

install_mongod() {
    need mongod micromamba || return 1
    logged micromamba create -y -p "$tools/mongodb" -c conda-forge "mongodb=$MONGODB" ||
        { cannot mongod "micromamba did not install it, see $log"; return 1; }
    ln -sfn ../mongodb/bin/mongod "$tools/bin/mongod"
    runs mongod "$tools/bin/mongod" --version
}

# Unpacks the image. With it come bubblewrap, which runs the image, and systemd-analyze, which judges the unit.
install_umoci() {
    add_package umoci
    add_package bwrap bubblewrap
    add_package systemd-analyze systemd
    hash umoci bwrap systemd-analyze 2> /dev/null ||
        { cannot umoci "it, bubblewrap or systemd is not installed, and only root on a Debian system can add them, see $log"; return 1; }
    ln -sfn "$(command -v umoci)" "$tools/bin/umoci"
    runs umoci "$tools/bin/umoci" --version
}

# The programs that read the files of the Config Repo. Netplan runs in bubblewrap, so that it cannot reach the machine's udev or systemd.
install_config-repo() {
    need config-repo micromamba || return 1
    local program found PATH=$PATH:/usr/sbin
    logged micromamba create -y -p "$tools/config-repo" -c conda-forge "opentofu=$OPENTOFU" "bubblewrap=$BUBBLEWRAP" ||
        { cannot config-repo "micromamba did not install OpenTofu and bubblewrap, see $log"; return 1; }
    if ! hash ansible-playbook netplan named-checkzone dnsmasq 2> /dev/null && [ "$(id -u)" = 0 ] && command -v apt-get > /dev/null; then
        logged apt-get update
        DEBIAN_FRONTEND=noninteractive logged apt-get install -y --no-install-recommends ansible-core netplan.io bind9-utils dnsmasq-base
    fi
    for program in ansible-playbook netplan named-checkzone named-checkconf dnsmasq; do
        found=$(command -v $program) ||
            { cannot config-repo "$program is not installed, and only root on a Debian system can add it, see $log"; return 1; }
        ln -sfn "$found" "$tools/bin/$program"
    done
    ln -sfn ../config-repo/bin/bwrap "$tools/bin/bwrap"
    ln -sfn ../config-repo/bin/tofu "$tools/bin/tofu"
    runs config-repo "$tools/bin/tofu" version
}

# Debian's Prometheus, promtool, Alertmanager and nginx. The packages are only unpacked, so that no service is started.
install_prometheus() {
    need prometheus apt-get && need prometheus micromamba || return 1
    local package program packages=(prometheus prometheus-alertmanager nginx)
    (cd "$work" && { logged apt-get download "${packages[@]}" || { logged apt-get update && logged apt-get download "${packages[@]}"; }; }) ||
        { cannot prometheus "apt-get did not get it, see $log"; return 1; }
    for package in "${packages[@]}"; do
        dpkg-deb -x "$work/${package}_"*.deb "$tools/prometheus" || return 1
    done
    for program in bin/prometheus bin/promtool sbin/nginx; do
        ln -sfn "../prometheus/usr/$program" "$tools/bin/${program#*/}"
    done
    # Alertmanager reads its templates from /usr/share, so it runs in bubblewrap and sees the package's there.
    logged micromamba create -y -p "$tools/prometheus/bubblewrap" -c conda-forge "bubblewrap=$BUBBLEWRAP" ||
        { cannot prometheus "micromamba did not install bubblewrap, see $log"; return 1; }
    printf '#!/bin/sh\nexec "%s/bubblewrap/bin/bwrap" --dev-bind / / --ro-bind "%s/usr/share" /usr/share "%s/usr/bin/prometheus-alertmanager" "$@"\n' \
        "$tools/prometheus" "$tools/prometheus" "$tools/prometheus" > "$work/alertmanager"
    chmod +x "$work/alertmanager"
    mv -f "$work/alertmanager" "$tools/bin/prometheus-alertmanager"
    runs prometheus "$tools/bin/prometheus" --version && runs prometheus "$tools/bin/prometheus-alertmanager" --version
}

# netconfd, OpenSSH's server and ncclient. The packages are only unpacked, so that no service is started. test/tools/netconfd.sh runs them.
install_netconfd() {
    need netconfd apt-get && need netconfd micromamba && need netconfd python3 || return 1
    local package folder=$tools/netconfd
    local packages=("netconfd=$NETCONFD" "libyuma2=$NETCONFD" "libyuma-base=$NETCONFD" openssh-server openssh-client libwrap0 libnsl2 libssh2-1 libxml2)
    (cd "$work" && { logged apt-get download "${packages[@]}" || { logged apt-get update && logged apt-get download "${packages[@]}"; }; }) ||
        { cannot netconfd "apt-get did not get it, see $log"; return 1; }
    for package in "${packages[@]}"; do
        dpkg-deb -x "$work/${package%=*}_"*.deb "$folder" || return 1
    done
    logged micromamba create -y -p "$folder/bubblewrap" -c conda-forge "bubblewrap=$BUBBLEWRAP" ||
        { cannot netconfd "micromamba did not install bubblewrap, see $log"; return 1; }
    logged python3 -m venv "$folder/venv" &&
        logged "$folder/venv/bin/python" -m pip install --quiet --disable-pip-version-check "ncclient==$NCCLIENT" ||
        { cannot netconfd "pip did not install ncclient, see $log"; return 1; }
    ln -sfn ../netconfd/usr/sbin/netconfd "$tools/bin/netconfd"
    runs netconfd "$folder/venv/bin/python" -c 'import ncclient.manager'
}

# Unpacks Debian's packages, with those that they need and the machine lacks, into the folder NAME: unpack NAME PACKAGE...
unpack() {
    need "$1" apt-get || return 1
    local package archives=$work/archives-$1
    local get=(apt-get install -y --download-only --reinstall --no-install-recommends -o Debug::NoLocking=true -o "Dir::Cache::archives=$archives" "${@:2}")
    mkdir -p "$archives/partial"
    logged "${get[@]}" || { logged apt-get update && logged "${get[@]}"; } || { cannot "$1" "apt-get did not get it, see $log"; return 1; }
    rm -rf "${tools:?}/$1"
    for package in "$archives"/*.deb; do
        dpkg-deb -x "$package" "$tools/$1" || return 1
    done
}

# What test/kubernetes/node.sh needs beside the programs of "kubernetes".
install_kubernetes-node() {
    local folder=$tools/kubernetes-node
    install kubernetes && unpack kubernetes-node containerd containernetworking-plugins iptables iproute2 busybox-static || return 1
    # shellcheck disable=SC2086 # a list
    logged micromamba create -y -p "$folder/conda" -c conda-forge "runc=$RUNC" $WITH_RUNC ||
        { cannot kubernetes-node "micromamba did not install it, see $log"; return 1; }
    ln -sfn ../kubernetes-node/usr/bin/containerd "$tools/bin/containerd"
    runs kubernetes-node "$tools/bin/containerd" --version
}

# With it come iPXE and GRUB, for the management server's playbook.
install_cloud-init() {
    unpack cloud-init cloud-init ipxe grub-common grub-efi-amd64-bin || return 1
    local folder=$tools/cloud-init
    cat > "$work/grub-mkstandalone" << SCRIPT
#!/bin/sh
export LD_LIBRARY_PATH="$folder/usr/lib/x86_64-linux-gnu:$folder/lib/x86_64-linux-gnu"
exec "$folder/usr/bin/grub-mkstandalone" -d "$folder/usr/lib/grub/x86_64-efi" "\$@"
SCRIPT
    printf '#!/bin/sh\nPYTHONPATH="%s/usr/lib/python3/dist-packages" exec /usr/bin/python3 "%s/usr/bin/cloud-init" "$@"\n' \
        "$folder" "$folder" > "$work/cloud-init"
    chmod +x "$work"/{cloud-init,grub-mkstandalone}
    mv -f "$work"/{cloud-init,grub-mkstandalone} "$tools/bin"
    runs cloud-init "$tools/bin/cloud-init" --version
}

# With it come firmware, a kernel and BusyBox for its guests.
install_qemu() {
    local folder=$tools/qemu kernel
    need qemu apt-get && logged apt-get update || return 1
    kernel=$(apt-cache depends linux-image-cloud-amd64 | awk '/Depends/ { print $2 }')
    unpack qemu qemu-system-x86 qemu-system-common qemu-system-data seabios ipxe-qemu ovmf busybox-static "$kernel" || return 1
    cat > "$work/qemu" << SCRIPT
#!/bin/sh
export LD_LIBRARY_PATH="$folder/usr/lib/x86_64-linux-gnu:$folder/lib/x86_64-linux-gnu" QEMU_MODULE_DIR="$folder/usr/lib/x86_64-linux-gnu/qemu"
exec "$folder/usr/bin/qemu-system-x86_64" -L "$folder/usr/share/qemu" -L "$folder/usr/share/seabios" -L "$folder/usr/lib/ipxe/qemu" "\$@"
SCRIPT
    chmod +x "$work/qemu"
    mv -f "$work/qemu" "$tools/bin/qemu"
    runs qemu "$tools/bin/qemu" --version
}

# The package is only unpacked, so that no service is started. The tests that use it need root, for network namespaces.
install_bird() {
    local program
    add_package ip iproute2
    unpack bird "bird2=$BIRD" || return 1
    for program in bird birdcl; do
        printf '#!/bin/sh\nLD_LIBRARY_PATH="%s" exec "%s/usr/sbin/%s" "$@"\n' \
            "$tools/bird/usr/lib/$(uname -m)-linux-gnu" "$tools/bird" $program > "$work/$program"
        chmod +x "$work/$program"
        mv -f "$work/$program" "$tools/bin/$program"
    done
    runs bird "$tools/bin/bird" --version
}

# Only unpacked, so that the machine gets no firewall. The tests that use it need root, for network namespaces.
install_nft() {
    add_package ip iproute2
    unpack nft "nftables=$NFTABLES" "libnftables1=$NFTABLES" || return 1
    printf '#!/bin/sh\nLD_LIBRARY_PATH="%s" exec "%s/usr/sbin/nft" "$@"\n' \
        "$tools/nft/usr/lib/$(uname -m)-linux-gnu:$tools/nft/lib/$(uname -m)-linux-gnu" "$tools/nft" > "$work/nft"
    chmod +x "$work/nft"
    mv -f "$work/nft" "$tools/bin/nft"
    runs nft "$tools/bin/nft" --version
}

install_netconf-testtool() {
    local folder=$tools/netconf-testtool
    rm -rf "$folder"
    maven_copy netconf-testtool copy-dependencies "$folder" "org.opendaylight.netconf:netconf-testtool:$TESTTOOL" || return 1
    printf '#!/bin/sh\nexec "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "%s/*" %s "$@"\n' \
        "$folder" org.opendaylight.netconf.test.tool.Main > "$tools/bin/netconf-testtool"
    chmod +x "$tools/bin/netconf-testtool"
}

# The packages are only unpacked, so that no root is needed.
install_osmo-auc-gen() {
    need osmo-auc-gen apt-get || return 1
    local package packages=("libosmocore-utils=$OSMOCORE" "libosmocore19=$OSMOCORE" "libosmogsm18=$OSMOCORE" libtalloc2 libsctp1 libmnl0)
    (cd "$work" && { logged apt-get download "${packages[@]}" || { logged apt-get update && logged apt-get download "${packages[@]}"; }; }) ||
        { cannot osmo-auc-gen "apt-get did not get it, see $log"; return 1; }
    for package in "${packages[@]}"; do
        dpkg-deb -x "$work/${package%=*}_"*.deb "$tools/osmocore" || return 1
    done
    printf '#!/bin/sh\nLD_LIBRARY_PATH="%s" exec "%s/usr/bin/osmo-auc-gen" "$@"\n' \
        "$tools/osmocore/usr/lib/$(uname -m)-linux-gnu" "$tools/osmocore" > "$work/osmo-auc-gen"
    chmod +x "$work/osmo-auc-gen"
    mv -f "$work/osmo-auc-gen" "$tools/bin/osmo-auc-gen"
    runs osmo-auc-gen "$tools/bin/osmo-auc-gen" -3 -a MILENAGE -k 00000000000000000000000000000000 -o 00000000000000000000000000000000
}

build_prom-label-proxy() {
    GOFLAGS=-buildvcs=false GOBIN=$work CGO_ENABLED=0 \
        logged go install -trimpath -ldflags '-s -w' "github.com/prometheus-community/prom-label-proxy@v$LABEL_PROXY"
}
install_prom-label-proxy() { cached prom-label-proxy $LABEL_PROXY build_prom-label-proxy; }

build_sdcore-adapter() { SDCORE_ADAPTER_VERSION=$SDCORE_ADAPTER logged "$here/build-sdcore-adapter.sh" "$1"; }
install_sdcore-adapter() { cached sdcore-adapter $SDCORE_ADAPTER build_sdcore-adapter; }

# With it come mypy, and the library whose types mypy has to read.
install_ruff() {
    pip_install ruff "ruff==$RUFF" "mypy==$MYPY" "mcp==$MCP" || return 1
    ln -sfn ../venv/bin/ruff "$tools/bin/ruff"
    ln -sfn ../venv/bin/mypy "$tools/bin/mypy"
    runs ruff "$tools/bin/ruff" --version
}

install_flit() { pip_install flit "flit_core==$FLIT"; }

install_ansible-test() {
    pip_install ansible-test "ansible-core==$ANSIBLE" && ln -sfn ../venv/bin/ansible-test "$tools/bin/ansible-test"
}

install_mcp() {
    need mcp npm && pip_install mcp "mcp==$MCP" || return 1
    logged npm install --prefix "$tools/mcp" --no-audit --no-fund --ignore-scripts "@modelcontextprotocol/sdk@$MCP_CLIENT" ||
        { cannot mcp "npm did not install its client, see $log"; return 1; }
    ln -sfn ../venv/bin/mcp "$tools/bin/mcp"
}

install_mkdocs() {
    # shellcheck disable=SC2086 # a list
    pip_install mkdocs "mkdocs==$MKDOCS" $WITH_MKDOCS || return 1
    ln -sfn ../venv/bin/mkdocs "$tools/bin/mkdocs"
    runs mkdocs "$tools/bin/mkdocs" --version
}

# Installs the Debian package $2, or $1, if there is no program $1 and this user can.
add_package() {
    if ! command -v "$1" > /dev/null && [ "$(id -u)" = 0 ] && command -v apt-get > /dev/null; then
        export DEBIAN_FRONTEND=noninteractive
        logged apt-get update
        logged apt-get install -y --no-install-recommends "${2:-$1}"
    fi
}

# The portal is tested in it. The headless shell is Chromium without the browser's own windows, which take long to open.
install_chromium() {
    add_package chromium-headless-shell
    local found
    found=$(command -v chromium-headless-shell || command -v chromium) ||
        { cannot chromium "it is not installed, and only root on a Debian system can add chromium-headless-shell, see $log"; return 1; }
    ln -sfn "$found" "$tools/bin/chromium"
    runs chromium "$tools/bin/chromium" --version
}

# Keycloak configures itself and makes its database at its first start, which takes half a minute: the folder is kept as it is afterwards.
# test/tools/keycloak.sh runs a copy of it.
install_keycloak() {
    local kept=$cache/keycloak-$KEYCLOAK made=$work/keycloak
    if [ ! -d "$kept" ]; then
        say "keycloak $KEYCLOAK: downloading 170 MB"
        maven_copy keycloak copy "$made" "org.keycloak:keycloak-quarkus-dist:$KEYCLOAK:tar.gz" "com.unboundid:unboundid-ldapsdk:$LDAP" &&
            tar -xzf "$made/keycloak-quarkus-dist.tar.gz" -C "$made" && mv "$made/keycloak-$KEYCLOAK" "$made/home" &&
            rm "$made/keycloak-quarkus-dist.tar.gz" && first_start "$made/home" ||
            { cannot keycloak "it does not start, see $log"; return 1; }
        mkdir -p "$cache" && mv "$made" "$kept" || return 1
    fi
    ln -sfn "$kept" "$tools/keycloak"
    ln -sfn ../keycloak/home/bin/kc.sh "$tools/bin/keycloak"
}

# Starts Keycloak in a folder and stops it as soon as it serves.
first_start() {
    local port=$((20000 + RANDOM % 10000)) said=$work/first-start pid tries=0
    JAVA_OPTS_APPEND='-Xmx512m -XX:TieredStopAtLevel=1' KC_BOOTSTRAP_ADMIN_USERNAME=admin KC_BOOTSTRAP_ADMIN_PASSWORD=admin \
        nice "$1/bin/kc.sh" start-dev --http-host=127.0.0.1 --http-port=$port > "$said" 2>&1 < /dev/null &
    pid=$!
    until grep -q 'Listening on:' "$said"; do
        kill -0 $pid 2> /dev/null && [ $((tries += 1)) -lt 600 ] || break
        sleep 0.5
    done
    kill $pid 2> /dev/null
    wait $pid
    cat "$said" >> "$log"
    grep -q 'Listening on:' "$said"
}

# NetBox and its empty database take five minutes to make, so they stay in the cache. test/tools/netbox.sh runs them.
install_netbox() {
    local kept=$cache/netbox-$NETBOX
    if [ ! -e "$kept/complete" ]; then
        need netbox micromamba || return 1
        say "netbox $NETBOX: installing it, which takes minutes"
        logged "$here/netbox.sh" install "$kept" $NETBOX || { cannot netbox "its installation failed, see $log"; return 1; }
    fi
    ln -sfn "$kept" "$tools/netbox"
    ln -sfn ../netbox/programs/bin/netbox "$tools/bin/netbox"
}

version_of() {
    case $1 in
        gnmic) echo $GNMIC ;;
        opa) echo $OPA ;;
        pygnmi) echo $PYGNMI ;;
        aiosmtpd) echo $AIOSMTPD ;;
        buf) echo $BUF ;;
        redocly) echo $REDOCLY ;;
        openapi-generator) echo $OPENAPI_GENERATOR ;;
        schemathesis) echo $SCHEMATHESIS ;;
        keycloak) echo $KEYCLOAK ;;
        kubernetes) echo $KUBERNETES ;;
        kubernetes-node) echo $RUNC ;;
        config-repo) echo $OPENTOFU ;;
        lemming) echo $LEMMING ;;
        netbox) echo $NETBOX ;;
        shellcheck) echo $SHELLCHECK ;;
        prom-label-proxy) echo $LABEL_PROXY ;;
        sdcore-adapter) echo $SDCORE_ADAPTER ;;
        ruff) echo "$RUFF-$MYPY-$MCP" ;;
        ansible-test) echo $ANSIBLE ;;
        flit) echo $FLIT ;;
        mcp) echo $MCP ;;
        mkdocs) echo "$MKDOCS-${WITH_MKDOCS##*=}" ;;
        helm) echo $HELM ;;
        bird) echo $BIRD ;;
        nft) echo $NFTABLES ;;
        mongod) echo $MONGODB ;;
        postgres) echo $POSTGRESQL ;;
        netconfd) echo $NETCONFD ;;
        netconf-testtool) echo $TESTTOOL ;;
        osmo-auc-gen) echo $OSMOCORE ;;
        yanglint | chromium | prometheus | umoci | cloud-init | qemu) echo distribution ;;
    esac
}

program_of() { case $1 in pygnmi | flit) echo python ;; kubernetes) echo kube-apiserver ;; kubernetes-node) echo containerd ;; config-repo) echo tofu ;; *) echo "$1" ;; esac; }

# The stamp is written last: a run that was killed half-way is simply done again.
install() {
    local stamp=$tools/stamps/$1-$(version_of "$1")
    [ -e "$stamp" ] && [ -x "$tools/bin/$(program_of "$1")" ] && return 0
    rm -f "$tools/stamps/$1-"*
    "install_$1" || return 1
    : > "$stamp"
    say "$1 $(version_of "$1"): installed"
}

require=no
names=()
for argument in "$@"; do
    case $argument in
        --require) require=yes ;;
        gnmic | opa | pygnmi | aiosmtpd | buf | redocly | openapi-generator | schemathesis | yanglint | chromium | keycloak | lemming | shellcheck | netbox | config-repo | kubernetes | kubernetes-node | prometheus | prom-label-proxy | ruff | helm | umoci | osmo-auc-gen | netconfd | netconf-testtool | mkdocs | mongod | postgres | cloud-init | qemu | bird | nft | ansible-test | flit | mcp | sdcore-adapter) names+=("$argument") ;;
        *) say "unknown program '$argument'; known: gnmic opa pygnmi aiosmtpd buf redocly openapi-generator schemathesis yanglint chromium keycloak lemming shellcheck netbox kubernetes kubernetes-node prometheus prom-label-proxy ruff helm umoci osmo-auc-gen netconfd netconf-testtool mkdocs mongod postgres cloud-init qemu bird nft ansible-test flit mcp sdcore-adapter"; exit 2 ;;
    esac
done
[ ${#names[@]} -gt 0 ] || names=(opa pygnmi aiosmtpd buf redocly openapi-generator schemathesis yanglint chromium keycloak shellcheck config-repo kubernetes kubernetes-node netbox prometheus ruff helm umoci osmo-auc-gen netconfd netconf-testtool mkdocs mongod postgres cloud-init qemu bird nft ansible-test flit mcp gnmic lemming prom-label-proxy sdcore-adapter)

mkdir -p "$tools/bin" "$tools/stamps" || exit 1
exec 9> "$tools/.lock"
if command -v flock > /dev/null; then flock 9; fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

install_each() {
    local name missing=0
    for name in "$@"; do
        install "$name" || { missing=1; rm -f "$tools/stamps/$name-"*; }
    done
    return $missing
}

# Those that are built need the processors, and the others mostly wait for downloads: they go side by side.
built=()
loaded=()
for name in "${names[@]}"; do
    case $name in
        gnmic | lemming | prom-label-proxy | sdcore-adapter) built+=("$name") ;;
        *) loaded+=("$name") ;;
    esac
done
missing=0
install_each "${built[@]}" &
builder=$!
install_each "${loaded[@]}" || missing=1
wait $builder || missing=1
[ "$missing" = 0 ] || [ "$require" = no ]
