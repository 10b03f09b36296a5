#!/usr/bin/env bash
# Checks the types of the portal, and runs the unit tests, *.spec.ts beside what they test.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
PATH=$(./build.sh --libraries):$PATH
rm -rf target/unit
node generate.mjs
./build.sh --types
find src ../server/features/*/portal -name '*.spec.ts' -print0 |
    xargs -0 node_modules/.bin/esbuild --bundle --platform=node --format=esm --target=node26 --tsconfig=tsconfig.json \
        --outdir=target/unit --out-extension:.js=.mjs --log-level=warning
find target/unit -name '*.mjs' -print0 | xargs -0 node --test --test-reporter=spec
