#!/usr/bin/env bash
# Builds the portal into target/site/portal; Maven runs it and packs that for the server's class path. Quick when nothing has changed.
#
# The build needs Node 26. The first of these that there is builds it: the Node that is installed, one that npm
# installs into .tools/, one that a Maven plugin downloads into .tools/. Without any the build goes on, and the server has no portal.
# On CI a missing portal is a failure.
#
# The build checks no types, which would take as long again. `build.sh --types` checks them, and the unit tests call that.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")"
node_version=26.15.1
maven_plugin=com.github.eirslett:frontend-maven-plugin:2.0.2
tools=$(cd .. && pwd)/.tools
output=target/site/portal
stamp=target/portal.inputs
# The features' pages, and what generate.mjs reads.
others=(../server/features/*/portal ../server/{api,app,onboarding,features/*}/src/main/openapi ../api-gen/src/main/resources/openapi/components.json
    ../workflow/library ../distribution/manual/settings.txt)

say() { printf 'portal: %s\n' "$1"; }

without() {
    rm -rf "$output" target/classes
    say "the server will have no portal: $1. Install Node.js $node_version or newer, touch portal/package-lock.json and build again."
    [ -z "${CI:-}" ] || exit 1
    exit 0
}

# What the portal is made of, as one number.
inputs() {
    find src public package-lock.json angular.json tsconfig*.json build.sh generate.mjs "${others[@]}" -type f ! -name '*.spec.ts' -print0 | LC_ALL=C sort -z | xargs -0 cksum | cksum
}

# Whether the Node in folder $1 is new enough.
is_new_enough() {
    [ -x "$1/node" ] && "$1/node" -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)' 2>/dev/null
}

# Puts a Node that is new enough, and its npm, first on PATH.
find_node() {
    local installed by_npm=$tools/node/node_modules/node/bin by_maven=$tools/node-maven/node
    installed=$(dirname "$(command -v node || echo /nonexistent/node)")
    if is_new_enough "$installed" && command -v npm >/dev/null; then return; fi
    if command -v npm >/dev/null; then
        is_new_enough "$by_npm" || npm install --prefix "$tools/node" --no-audit --no-fund "node@$node_version" >&2 || true
        if is_new_enough "$by_npm"; then PATH=$by_npm:$PATH; return; fi
    fi
    if ! is_new_enough "$by_maven"; then
        say "downloading Node.js $node_version"
        (cd .. && ./mvnw -B -ntp -q -N "$maven_plugin:install-node-and-npm" -DnodeVersion="v$node_version" \
            -DinstallDirectory="$tools/node-maven" ${TRIMTAB_NODE_DOWNLOADS:+-DnodeDownloadRoot="$TRIMTAB_NODE_DOWNLOADS"}) >&2 || true
    fi
    is_new_enough "$by_maven" || without "there is no Node.js that can build it, and none could be downloaded"
    PATH=$by_maven:$PATH
}

libraries() {
    if cmp -s package-lock.json node_modules/.installed-for; then return; fi
    say 'installing its libraries'
    npm ci --ignore-scripts --no-audit --no-fund --prefer-offline >&2 || without 'its libraries cannot be installed'
    cp package-lock.json node_modules/.installed-for
}

if [ "${1:-}" = --libraries ]; then # for the tests, which need them even if nothing is to be built; prints the folder of Node
    without() { say "$1"; exit 1; }
    { find_node; libraries; } >&2
    dirname "$(command -v node)"
    exit 0
fi
now=$(inputs)
if [ "${1:-}" = --types ]; then # after --libraries and generate.mjs
    [ "$now" = "$(cat target/portal.checked 2>/dev/null)" ] || node_modules/.bin/ngc --project tsconfig.app.json --noEmit
    printf '%s\n' "$now" >target/portal.checked
    exit 0
fi
if [ -e "$output/index.html" ] && [ "$now" = "$(cat "$stamp" 2>/dev/null)" ]; then exit 0; fi
find_node
libraries
say 'building'
rm -rf "$stamp" target/classes # Maven adds files there and deletes none
node generate.mjs
# Maven has the other processors, and each worker would load the compiler again.
NG_BUILD_TYPE_CHECK=0 NG_BUILD_PARALLEL_TS=0 NG_BUILD_MAX_WORKERS=1 node node_modules/@angular/cli/bin/ng.js build --no-progress
printf '%s\n' "$now" >"$stamp"
