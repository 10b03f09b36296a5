# A service makes SIM cards in Aether. Another rule copies the key of a card that people have made to a router.
devices: {acme: aether, router: dev}
setup: |
  set system /system/targets/target[name=acme] {model: aether, version: 2.1.0, connection: {address: core, port: 9339, tls: false, drift: correct}}
  set system /system/targets/target[name=router] {model: dev, version: 1.0.0, connection: {address: router, port: 9339, tls: false, drift: correct}}
  set system /system/targets/target[name=shop] {model: item, version: 1.0.0}
  set acme /site[site-id=lab] {}
  service item card
templates:
  card: |
    model: item
    version: 1.0.0
    instances: /item
    targets:
      core: {model: aether, version: 2.1.0, name: acme}
      d: {model: dev, version: 1.0.0, name: router}
    rules:
      - name: card
        when: card
        target: core
        path: /site[site-id=lab]/sim-card[sim-id={name}]
        value: {imsi: "{card}", status: retired, display-name: "MTU {mtu}", keys: {k: "{k}", opc: "{opc | k[not(../opc)]}"}}
      - name: copy
        for-each: $core/site/sim-card[sim-id = 'own' and $instance/filtered = 'true']/keys
        when: k
        target: d
        path: /login[name={$instance/name}]
        value: {secret: "{k}"}
variables:
  name: [x]
  sim: [x, x, own]
  mtu: [1500, 9000]
  device: [acme]
  service: [item]
  instance: ["shop /item[name=$name]"]
  probe: ["shop /item[name=probe]"]
  order: ["{card: '001010000000001', k: $key}", "{card: '001010000000001', k: $key, filtered: true}", "{filtered: true}"]
  edit: ["$instance/k $key", "$instance/mtu $mtu", "$instance/filtered false"]
  tuning: ["$instance/mtu $mtu"]
  card: ["acme /site[site-id=lab]/sim-card[sim-id=$sim]"]
  write:
    - "acme /site[site-id=lab]/sim-card[sim-id=own] {imsi: '001010000000002', status: retired, keys: {k: $key, opc: $key}}"
    - "acme /site[site-id=lab]/sim-card[sim-id=own] {imsi: '001010000000002', status: retired, keys: {k: $key, opc: $key}}"
    - $card/description mine
  removal: [$card, $card/keys, $card/description, $instance/k]
  place: [acme /site]
  emergency: [delete $card/keys, "merge $card/display-name other", "merge $card/keys {k: $key, opc: $key}"]
  protected: [acme /site/sim-card, router /login]
  foreign: ["acme /site[site-id=lab]/sim-card[sim-id=theirs] {imsi: '001010000000003'}"]
