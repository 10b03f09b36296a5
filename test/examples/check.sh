#!/usr/bin/env bash
# Makes an adapter's project outside the checkout, and builds it on the kit's Maven repository, as its README says.
set -euo pipefail
home=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

"$home/distribution/kit.sh" "$home/target/maven"
"$JAVA_HOME/bin/java" -jar "$home/cli/target/trimtab-cli.jar" new-adapter "$work/dns-zone" --language java

# The kit's artifacts go into a repository of their own, so that none of an earlier build is used. The user's is only read.
rm -rf "$home/target/example-repository/dev/trimtab"
cd "$work/dns-zone"
"$home/mvnw" -B -ntp -Dmaven.repo.local="$home/target/example-repository" -Dmaven.repo.local.tail="$HOME/.m2/repository" \
    package </dev/null >log 2>&1 || { tail -n 40 log; exit 1; }
grep -q 'Tests run: 1, Failures: 0' log
"$JAVA_HOME/bin/jar" --list --file target/dns-zone-adapter.jar >contents
grep -qx META-INF/services/dev.trimtab.adapter.kit.Adapter contents
