#!/bin/sh
# Runs a site's end of its tunnel, with the variables of /etc/trimtab-tunnel/settings. Its arguments go to ssh.
set -eu

# OpenSSH 8.7 to 9.1 drop the first entry of PermitRemoteOpen, and an empty list permits everything. So the list is given twice.
case $PERMIT in
    any | none) allowed=$PERMIT ;;
    *) allowed="$PERMIT $PERMIT" ;;
esac

exec ssh "$@" -F none -N -i "$CREDENTIALS_DIRECTORY/key" -o UserKnownHostsFile=/etc/trimtab-tunnel/known_hosts \
    -o BatchMode=yes -o ConnectTimeout=30 -o ExitOnForwardFailure=yes -o ServerAliveInterval=10 -o "PermitRemoteOpen=$allowed" \
    -R "$LISTEN" -p "$HUB_PORT" "tunnel@$HUB"
