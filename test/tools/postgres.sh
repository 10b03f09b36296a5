#!/usr/bin/env bash
# Runs a new PostgreSQL in the foreground, with its data and its socket in a folder. Its superuser is postgres, and others need a password.
#
#   test/tools/postgres.sh FOLDER
set -euo pipefail
programs=${TRIMTAB_TOOLS:-$(dirname "$(readlink -f "$0")")/../../.tools}/postgresql/bin

# PostgreSQL refuses to run as root.
not_root=()
[ "$(id -u)" != 0 ] || not_root=(unshare --user --map-user=65534 --map-group=65534)

"${not_root[@]}" "$programs/initdb" -D "$1" -U postgres -E UTF8 --no-locale --no-sync >/dev/null 2>&1
printf 'local all postgres trust\nlocal all all scram-sha-256\n' >"$1/pg_hba.conf"
exec "${not_root[@]}" "$programs/postgres" -D "$1" -k "$1" -c listen_addresses= -c fsync=off
