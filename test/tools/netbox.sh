#!/usr/bin/env bash
# A real NetBox for the tests, with its PostgreSQL and Redis. It listens on the loopback address and calls nobody.
#
#   test/tools/netbox.sh install FOLDER VERSION   makes the programs and an empty database in FOLDER; test/tools/install.sh calls this
#   test/tools/netbox.sh run FOLDER PORT          runs on a copy of that database until it is stopped
#
# "run" prints a line that begins with "listening" when NetBox serves. The user "admin" with the password "admin" may change all.
set -euo pipefail
FROM_CONDA=(python=3.12 pip postgresql=16 redis-server=7)
home=$(realpath -m "$2")
work=$(mktemp -d)
trap 'trap - EXIT; kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$work"' EXIT
trap 'exit 1' TERM INT
export PATH=$home/programs/bin:$PATH NETBOX_ROOT=$work/netbox PYTHONPATH=$work/netbox

# PostgreSQL refuses to run as root.
not_root=()
[ "$(id -u)" != 0 ] || not_root=(unshare --user --map-user=65534 --map-group=65534)

# Waits until the command succeeds, as long as the last background job runs: await LOG COMMAND...
await() {
    until "${@:2}" > /dev/null 2>&1; do
        kill -0 $! 2> /dev/null || { cat "$1" >&2; exit 1; }
        sleep 0.2
    done
}

# Starts PostgreSQL on the data folder $1 and Redis, both on sockets in the work folder, and configures NetBox for them.
start_databases() {
    redis-server --port 0 --unixsocket "$work/redis" --save '' --dir "$work" > "$work/redis.log" 2>&1 &
    await "$work/redis.log" redis-cli -s "$work/redis" ping
    "${not_root[@]}" postgres -D "$1" -k "$work" -c listen_addresses= -c fsync=off -c jit=off > "$work/postgres.log" 2>&1 &
    postgres=$!
    await "$work/postgres.log" pg_isready -h "$work" -U netbox
    mkdir -p "$NETBOX_ROOT/conf"
    cat > "$NETBOX_ROOT/conf/configuration.py" << PYTHON
ALLOWED_HOSTS = ['127.0.0.1', 'localhost']
DATABASES = {'default': {'ENGINE': 'django.db.backends.postgresql', 'NAME': 'postgres', 'USER': 'netbox', 'HOST': '$work', 'CONN_MAX_AGE': 300}}
REDIS = {'tasks': {'URL': 'unix://$work/redis?db=0'}, 'caching': {'URL': 'unix://$work/redis?db=1'}}
SECRET_KEY = 'only for tests ' * 4
API_TOKEN_PEPPERS = {1: 'only for tests ' * 4}
ISOLATED_DEPLOYMENT = True
CENSUS_REPORTING_ENABLED = False
COPILOT_ENABLED = False
RELEASE_CHECK_URL = None
PYTHON
}

install() {
    rm -rf "$home"
    micromamba create -y -p "$home/programs" -c conda-forge "${FROM_CONDA[@]}"
    # NetBox asks for a PostgreSQL driver that must be compiled. Its makers also publish it compiled, so that takes its place.
    python -m pip install --quiet --no-deps --no-compile "netbox==$1"
    python -c 'import importlib.metadata as m; print(*m.requires("netbox"), sep="\n")' |
        sed '/extra *==/d; s/^psycopg\[c,/psycopg[binary,/' > "$work/requirements.txt"
    python -m pip install --quiet --no-compile -r "$work/requirements.txt"

    "${not_root[@]}" initdb -D "$home/database" -U netbox -A trust -E UTF8 --no-locale --no-sync
    start_databases "$home/database"
    # The tables are made from NetBox's models, for its 336 migrations take many minutes. Its triggers and seed data are then missing.
    # This PostgreSQL has no ICU, so names sort by their bytes.
    psql -h "$work" -U netbox postgres -c 'create extension ltree' -c 'create collation natural_sort from "C"'
    cat > "$NETBOX_ROOT/without_migrations.py" << 'PYTHON'
from netbox.settings import *


class Nothing(dict):
    def __contains__(self, key):
        return True

    def __getitem__(self, key):
        return None


MIGRATION_MODULES = Nothing()
PYTHON
    netbox migrate --run-syncdb --skip-checks --settings without_migrations
    DJANGO_SUPERUSER_PASSWORD='admin' netbox createsuperuser --noinput --skip-checks --username admin --email admin@example.org \
        --settings without_migrations
    kill -INT "$postgres"
    wait "$postgres"
    : > "$home/complete"
}

run() {
    cp -r "$home/database" "$work/database"
    start_databases "$work/database"
    gunicorn -b "127.0.0.1:$1" --timeout 600 --graceful-timeout 1 --threads 2 --preload netbox.wsgi > "$work/netbox.log" 2>&1 &
    await "$work/netbox.log" grep 'Booting worker' "$work/netbox.log"
    echo "listening http://127.0.0.1:$1"
    wait $!
}

case $1 in
    install | run) "$1" "$3" ;;
    *) echo "netbox.sh takes install or run, not: $1" >&2; exit 2 ;;
esac
