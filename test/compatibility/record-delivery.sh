# shellcheck shell=bash disable=SC2154
# The part of record.sh that makes the folder "delivery", with what 0.6.0 stores about backends. StoredHoldsTest goes on with it.

add_delivery() {
    local password
    mkdir delivery
    printf '%s\n' "data = $PWD/delivery/data" 'gnmi-port = 0' 'rest-port = 19080' 'call-home-port = 19334' > "$work/delivery"
    "$release/trimtab" up --config "$work/delivery" > "$work/delivery.log" 2>&1 &
    local server=$!
    await grep 'REST at' "$work/delivery.log"
    password=$(first_password "$work/delivery.log")
    printf %s "$password" > delivery/admin-password
    echo "$password" | trimtab login --server "$url" --user admin
    add_unrestored_target
    add_consent
    trimtab models add "$work/net" --name net --version 1.0.0 --implement net
    trimtab models add "$here/input/old-net" --name net --version 0.9.0 --implement net
    trimtab models waive net 0.9.0 leafref:/net/alias --reason 'any alias will do'
    add_holds
    add_proxied_device
    add_caller
    add_request_to_install
    kill -9 "$server"
}

# add_device NAME [MORE OF ITS CONNECTION] [VERSION]
add_device() {
    add_target "$1" "{\"model\": \"net\", \"version\": \"${3:-1.0.0}\",
        \"connection\": {\"address\": \"$backend_host\", \"port\": 19339, \"tls\": false, \"drift\": \"report\"${2:+, $2}}}"
}

set_connection() { trimtab set --target system "/system/targets/target[name=$1]/connection/$2" "$3"; }

# A colleague gives the target $1 of the first gNMI device the configuration $2.
edit_by_hand() { curl -sSf "http://$backend_host:19301/$1" -d "$2"; }

has_state() { api "/api/v1/targets/$1" | jq -c .state | grep "$2"; }

last_transaction() { api "/api/v1/transactions?target=$1" | jq '[.transactions[].transaction] | max'; }

# The repository has a target without files.
add_unrestored_target() {
    local repository=$work/recovered
    mkdir -p "$repository/system/system/targets/target"
    echo '{"name": "unrestored", "model": "aether", "version": "2.1.0", "connection": {"adapter": "sd-core"}}' \
        > "$repository/system/system/targets/target/unrestored.yaml"
    git -C "$repository" init -q -b main
    git -C "$repository" add .
    git -C "$repository" -c user.name=recorder -c user.email=recorder@example.org commit -qm 'a target without files'
    git clone -q --bare "$repository" "$repository.git"
    trimtab recover "$repository.git" --no-hold
    await has_state unrestored 'not restored'
}

# The hold after a restore is in the folder "held".
add_holds() {
    local name
    add_device moved
    trimtab set --target moved /net/note ours --wait 60
    curl -sSf "http://$backend_host:19301/second/moved" -d '{"note": "theirs"}'
    set_connection moved port 19340

    add_device returned
    trimtab set --target returned /net/note ours --wait 60
    trimtab targets remove returned --yes
    edit_by_hand returned '{"note": "theirs"}'
    trimtab undo "$(last_transaction system)" --yes

    for name in watched managed; do
        edit_by_hand $name '{"note": "first"}'
        add_device $name '"observe-only": true'
        await api /net/v1.0.x/$name/net/note
    done
    edit_by_hand managed '{"note": "theirs"}'
    trimtab targets manage managed --yes

    edit_by_hand unimported '{"note": "theirs"}'
    add_device unimported
    trimtab import unimported --wait
    name=$(last_transaction unimported)
    set_connection unimported exclusive true
    await has_state unimported in-sync
    trimtab undo "$name" --yes

    edit_by_hand migrated '{"note": "theirs", "vlan": [{"id": 7}]}'
    add_device migrated '' 0.9.0
    trimtab import migrated --wait
    set_connection migrated exclusive true
    await has_state migrated '"connected"'
    trimtab migrate migrated --to 1.0.0 --yes

    for name in moved returned managed unimported migrated; do await has_state $name '"held"'; done
}

add_proxied_device() {
    printf trimtab > "$work/username"
    printf a:b > "$work/password"
    trimtab credentials set tunnel "proxy-username=$work/username" "proxy-password=$work/password"
    trimtab set --target system '/system/proxies/proxy[name=berlin]' "{\"url\": \"http://$backend_host:19380\", \"credentials\": \"tunnel\"}"
    add_target remote '{"model": "net", "version": "1.0.0", "connection": {"proxy": "berlin", "address": "10.0.0.1", "port": 9339, "tls": false}}'
    trimtab set --target remote /net/note 'through the proxy' --wait 60
}

add_caller() {
    local fingerprint
    fingerprint=$(ssh-keygen -lf backends/host-key.pub | cut -d ' ' -f 2)
    curl -sSf "http://$backend_host:19301/call-home"
    await sh -c "'$release/trimtab' targets callers | grep -F '$fingerprint'"
    printf netconf > "$work/username"
    printf secret > "$work/password"
    trimtab credentials set caller "username=$work/username" "password=$work/password" --ssh-host "$fingerprint" --yes
    trimtab models add "$work/radio" --name radio --version 1.0.0 --implement radio
    trimtab import caller --call-home "$fingerprint" --credentials caller --model radio/1.0.0 --wait
}

add_request_to_install() {
    local repository=$work/sites.git install='/site[name=berlin]/device[name=node1]/install'
    git init -q --bare -b main "$repository"
    add_target sites "{\"model\": \"provisioning\", \"version\": \"1.0.0\", \"adapter-access\": {\"repository\": [\"$repository\"]},
        \"connection\": {\"adapter\": \"config-repo\", \"option\": [{\"name\": \"repository\", \"value\": \"$repository\"}]}}"
    await has_state sites in-sync
    trimtab set --target sites / --wait 60 "$(jq 'del(.. | ."api-server"?) | ."trimtab-provisioning:site"[0].services |= del(.installer) + {autoinstall:
        {kernel: "http://10.0.0.129/vmlinuz", initrd: "http://10.0.0.129/initrd", image: "http://10.0.0.129/ubuntu.iso",
        "ssh-key": ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIERKBoOUAOtkV/vnxyCy5heTPfGN75YiiSMnoMq8EzPq"]}}' \
        "$release/yang/provisioning/1.0.0/examples/site.json")"
    trimtab call --target sites "$install" "$("$release/trimtab" call --target sites "$install" -o json)"
    { git -C "$repository" show main:sites/berlin/boot/node1.{ipxe,user-data}; } | openssl dgst -sha256 -r | cut -c -64 > delivery/fingerprint
    api /provisioning/v1.0.x/sites/site/berlin/device/node1/installation > delivery/installation.json
}
