#!/usr/bin/env bash
# The CI job of the workflow install-cluster. It installs the nodes that are missing, and stores the cluster's login in Trimtab.
#
#   SITE=berlin CLUSTER=berlin-production job.sh REPOSITORY STATE [OPTION...]
#
# REPOSITORY is the Config Repo. STATE is a folder that outlives the build. The options, such as --server, are for the command trimtab.
# BRANCH and FOLDER are the options of the adapter config-repo, if it has them.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
fail() { echo "job.sh: $1" >&2 && exit 1; }

[ $# -ge 2 ] || fail 'usage: job.sh REPOSITORY STATE [OPTION...]'
for name in "${SITE:-}" "${CLUSTER:-}"; do
    [[ $name =~ ^[a-z0-9][a-z0-9-]{0,62}$ ]] || fail "SITE and CLUSTER must be names, but one is '$name'"
done
state=$(cd "$2" && pwd)/$SITE.$CLUSTER.tfstate
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

git clone --quiet --depth 1 --branch "${BRANCH:-main}" -- "$1" "$work/repository"
module=$work/repository/${FOLDER:-.}/sites/$SITE/terraform/$CLUSTER
[ -d "$module" ] || fail "the Config Repo has no variables for $CLUSTER of $SITE; is its installer rancher?"
cp "$here/main.tf" "$module/rke2.tf"
cp "$here/node.sh" "$module"
tofu() { command tofu "-chdir=$module" "$@"; }
export TF_INPUT=0 TF_IN_AUTOMATION=1 TF_CLI_ARGS=-no-color

tofu init "-backend-config=path=$state"
tofu plan -lock-timeout=1h -out=plan
removed=$(tofu show -json plan | python3 -c 'import json, sys
print(*(one["index"] for one in json.load(sys.stdin)["resource_changes"] if one["change"]["actions"] == ["delete"]))')
[ -z "$removed" ] || fail "this job only adds nodes, but the plan removes $removed, or changes its roles"

# Credentials are never replaced: they may be those of another cluster with this name.
has_credentials() {
    trimtab get "$@" --target system "/system/credentials/credential[name=$CLUSTER]/name" >/dev/null 2>"$work/error" && return
    grep -q 'does not exist' "$work/error" || fail "$(<"$work/error")"
    return 1
}
export CREDENTIALS=''
! has_credentials "${@:3}" || CREDENTIALS=$CLUSTER
tofu apply -parallelism=1 plan # etcd takes one new member at a time

if [ -z "$CREDENTIALS" ]; then
    LOGIN=$(tofu output -raw login) KEY=$(tofu output -raw key) "$here/node.sh" credentials "$work"
    ! has_credentials "${@:3}" || fail "another job has stored credentials named $CLUSTER meanwhile; rename this cluster"
    trimtab credentials set "${@:3}" "$CLUSTER" "$work/ca.crt" "$work/token"
fi
