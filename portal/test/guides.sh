#!/usr/bin/env bash
# Follows the tutorials and how-to guides: runs their commands, compares the output, and takes their steps in the portal.
#
#   portal/test/guides.sh [--record] [NAME...]
#
# A NAME is a page without its folder and ending. --record writes the output into the pages, and takes the pictures.
# It needs a build, and Chromium on PATH or in CHROMIUM. TRIMTAB names another launcher.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
./build.sh --libraries >/dev/null
CHROMIUM=${CHROMIUM:-$(command -v chromium-headless-shell || command -v chromium || command -v chromium-browser || command -v google-chrome)}
export CHROMIUM GUIDES="$*"
node --test --test-force-exit --test-reporter=spec --test-timeout=3600000 test/guides/all.mjs
