#!/usr/bin/env bash
# Installs the clients outside the checkout, from their packages and from Git, and uses them with the demo. Needs a build.
set -euo pipefail
home=$(cd "$(dirname "$(readlink -f "$0")")/../.." && pwd)
work=$(mktemp -d)
export PATH=$work/python/bin:$home:$home/.tools/venv/bin:$PATH LC_ALL=C.UTF-8 PYTHONDONTWRITEBYTECODE=1
export PYTHONPATH=$work/python ANSIBLE_HOME=$work/ansible TRIMTAB_SESSION=$work/session.json
cd "$work"

trimtab demo --rest-port 0 --gnmi-port 0 --stage switches,phone,service >demo.log 2>&1 &
demo=$!
trap 'kill $demo; wait $demo || true; rm -rf "$work"' EXIT

"$home/test/tools/install.sh" --require pygnmi
for client in ansible python typed; do
    "$home/distribution/clients.sh" "$work/client" $client
done
ansible-galaxy collection install client/*.tar.gz
pip install --quiet --no-index --target python client/*.whl

git init -q repository
mkdir repository/client
cp -RP "$home/client/python" repository/client
git -C repository add .
git -C repository -c user.name=test -c user.email=test@example.org commit -qm clients
ANSIBLE_HOME=$work/from-git ansible-galaxy collection install "git+file://$work/repository#/client/python"
pip install --quiet --no-index --no-build-isolation --no-deps --target from-git "trimtab[mcp] @ git+file://localhost$work/repository#subdirectory=client/python"
diff -r {ansible,from-git}/collections/ansible_collections/trimtab/control/plugins
diff -r -x __pycache__ {python,from-git}/trimtab

until grep -q 'gNMI is at' demo.log; do
    kill -0 $demo || { cat demo.log; exit 1; }
    sleep 0.2
done
TRIMTAB_SERVER=$(sed -n 's/.*--server \([^ ]*\).*/\1/p' demo.log)
awk '$1 == "admin" && $2 == "password" { print $3 }' demo.log | trimtab login --server "$TRIMTAB_SERVER" --user admin
trimtab models add "$home/test/clients/safe.yang" --name safe --version 1.0.0
trimtab models secrets safe --secret /user/password --secret /community/name
trimtab service-accounts add root --groups administrator
TRIMTAB_TOKEN=$(trimtab service-accounts token root tests)
export TRIMTAB_SERVER TRIMTAB_TOKEN

status=0
node "$home/test/clients/mcp.test.mjs" || status=1
python -m unittest discover -v -s "$home/test/clients" || status=1
exit $status
