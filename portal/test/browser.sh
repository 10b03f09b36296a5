#!/usr/bin/env bash
# Runs the tests in a browser against a real server; with names, such as `lists`, those of these files only. It needs a build, and Chromium on
# PATH or in CHROMIUM; TRIMTAB names another launcher. Without names, the tests with Keycloak run only if THOROUGH is set.
# `--except NAME...` runs all other files.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
./build.sh --libraries >/dev/null
CHROMIUM=${CHROMIUM:-$(command -v chromium-headless-shell || command -v chromium || command -v chromium-browser || command -v google-chrome)}
export CHROMIUM TESTS="$*"
node --test --test-force-exit --test-reporter=spec --test-timeout=3600000 test/browser/all.mjs
