#!/usr/bin/env bash
# Builds examples/adapter outside the checkout, on the kit's Maven artifacts, as docs/how-to/add-an-adapter.md says.
set -euo pipefail
home=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# The artifacts go into a repository of their own; the user's is only read.
maven() {
    "$home/mvnw" -B -ntp -Dmaven.repo.local="$home/target/example-repository" -Dmaven.repo.local.tail="$HOME/.m2/repository" "$@" \
        </dev/null >"$work/log" 2>&1 || { tail -n 40 "$work/log"; return 1; }
}

cd "$home"
maven -pl adapters/adapter-kit -am -DskipTests \
    -Dmaven.compiler.useIncrementalCompilation=false install

cp -R examples/adapter/pom.xml examples/adapter/src "$work"
cd "$work"
maven package
grep -q 'Tests run: [1-9]' log
"$JAVA_HOME/bin/jar" --list --file target/hosts-adapter.jar >contents
grep -qx META-INF/services/dev.trimtab.adapter.kit.Adapter contents
