#!/usr/bin/env bash
# Makes the data key, a CA and the certificates that the Helm chart needs, and prints them as three secrets.
#
#   deploy/make-secrets.sh FOLDER RELEASE NAMESPACE [HOST...] | kubectl apply -f -
#
# The files stay in FOLDER. A second run keeps the data key and the CAs, and renews the certificates for two years.
# HOST: further names or addresses at which clients reach the server. CLUSTER_DOMAIN: default cluster.local.
set -euo pipefail
if [ $# -lt 3 ] || [[ $1 == -* ]]; then
    echo 'usage: make-secrets.sh FOLDER RELEASE NAMESPACE [HOST...]' >&2
    exit 2
fi
for word in "${@:2}"; do
    [[ $word =~ ^[A-Za-z0-9*:][A-Za-z0-9.:-]*$ ]] || { echo "make-secrets.sh: '$word' is no name or address" >&2; exit 2; }
done
name=$2
namespace=$3
[[ $name == *trimtab* ]] || name=$name-trimtab
domain=$namespace.svc.${CLUSTER_DOMAIN:-cluster.local}
umask 077
mkdir -p "$1"
cd "$1"

new_key() { openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out "$1"; }

# Makes a certificate in folder $1 for the uses $2 and the names $3. Each folder has its own CA.
issue() {
    mkdir -p "$1"
    if [ ! -e "$1/ca.crt" ]; then
        new_key "$1/ca.key"
        openssl req -x509 -new -key "$1/ca.key" -subj "/CN=Trimtab $1 CA" -days 3650 -addext keyUsage=critical,keyCertSign -out "$1/ca.crt"
    fi
    [ -e "$1/tls.key" ] || new_key "$1/tls.key"
    local said
    said=$(openssl req -new -key "$1/tls.key" -subj "/CN=$name" |
        openssl x509 -req -CA "$1/ca.crt" -CAkey "$1/ca.key" -set_serial "0x$(openssl rand -hex 16)" -days 730 -out "$1/tls.crt" \
            -extfile <(printf 'extendedKeyUsage=%s\nsubjectAltName=%s\n' "$2" "$3") 2>&1) || { echo "$said" >&2; exit 1; }
}

# Prints the secret $1 of type $2 with the files $3...
secret() {
    local file
    printf -- '---\napiVersion: v1\nkind: Secret\nmetadata:\n  name: %s\n  namespace: "%s"\ntype: %s\ndata:\n' "$1" "$namespace" "$2"
    for file in "${@:3}"; do
        printf '  %s: %s\n' "${file##*/}" "$(openssl base64 -A -in "$file")"
    done
}

hosts=DNS:$name,DNS:$name.$namespace,DNS:$name.$namespace.svc,DNS:$name.$domain,DNS:localhost,IP:127.0.0.1
for host in "${@:4}"; do
    if [[ $host =~ ^[0-9.]+$ || $host == *:* ]]; then hosts+=,IP:$host; else hosts+=,DNS:$host; fi
done
[ -e data.key ] || openssl rand -base64 -out data.key 32
issue server serverAuth "$hosts"
issue cluster serverAuth,clientAuth "DNS:*.$name-nodes.$domain"

secret "$name-data-key" Opaque data.key
echo 'immutable: true' # another key would make all data unreadable
secret "$name-tls" kubernetes.io/tls server/{tls.crt,tls.key,ca.crt}
secret "$name-cluster-tls" kubernetes.io/tls cluster/{tls.crt,tls.key,ca.crt}
