# Two enterprises share a router whose model has every shape.
devices: {router: dev}
setup: |
  set system /system/targets/target[name=router] {model: dev, version: 1.0.0, connection: {address: router, port: 9339, tls: false, drift: correct}}
  set system /system/targets/target[name=acme] {model: item, version: 1.0.0}
  set system /system/targets/target[name=globex] {model: item, version: 1.0.0}
  service item full
templates:
  full: |
    model: item
    version: 1.0.0
    instances: /item
    allocate: [{leaf: vlan, pool: 5..9}]
    targets:
      d: {model: dev, version: 1.0.0, name: router}
    rules:
      - {name: port, target: d, path: "/port[name={name}]", priority: "{priority}", value: {mtu: "{mtu}", fixed: "{fixed}"}}
      - {name: lldp, when: fixed, target: d, path: "/port[name={name}]/lldp", value: {tlv: [port, system]}}
      - {name: trunk, target: d, path: "/port[name=up]", value: {vlan: ["{vlan}"]}}
      - {name: rule, when: "filtered = 'true'", target: d, path: "/rule[name={name}]", value: {action: permit}}
      - name: vrf
        when: "filtered = 'true'"
        target: d
        path: /vrfs/vrf[name={name}]
        value: {config: {name: "{name}", type: l3}, policy: {config: {route-target: ["65000:{vlan}"]}}}
      - {name: search, target: d, path: /dns/search, value: ["{search}"]}
      - {name: login, when: k, target: d, path: "/login[name={name}]", value: {secret: "{k}"}}
  plain: |
    model: item
    version: 1.0.0
    instances: /item
    targets:
      d: {model: dev, version: 1.0.0, name: router}
    rules:
      - {name: port, target: d, path: "/port[name={name}]", priority: "{priority}", value: {mtu: "{mtu}"}}
      - {name: rule, when: "filtered = 'true'", target: d, path: "/rule[name={name}]", value: {action: permit}}
  choice: |
    model: item
    version: 1.0.0
    instances: /item
    targets:
      d: {model: dev, version: 1.0.0, name: router}
    rules:
      - {name: ppp, when: "filtered = 'true'", target: d, path: "/port[name={name}]", value: {ppp: {user: "{name}", auth: [chap, eap], link: [{id: a, weight: 1}, {id: own}]}}}
      - {name: tunnel, when: "filtered = 'false' and not(fixed)", target: d, path: "/port[name={name}]", value: {tunnel: {peer: "{name}"}}}
      - {name: realm, when: fixed, target: d, path: "/port[name={name}]", value: {ppp: {realm: "{fixed}"}}}
  legacy: |
    model: item
    version: 1.0.0
    instances: /item
    targets:
      d: {model: dev, version: 1.0.0, name: router}
    rules:
      - {name: port, target: d, path: "/port[name={name}]", value: {mtu: "{mtu}", legacy: "{fixed}"}}
      - {name: dhcp, when: "filtered = 'true'", target: d, path: "/port[name={name}]", value: {dhcp: true}}
  ordered: |
    model: item
    version: 1.0.0
    instances: /item
    targets:
      d: {model: dev, version: 1.0.0, name: router}
    rules:
      - {name: port, target: d, path: "/port[name={name}]", priority: "{priority}", value: {mtu: "{mtu}"}}
      - {name: rule, when: "filtered = 'true'", target: d, path: "/rule[name={name}]", value: {action: permit}}
      - {name: steps, for-each: search, target: d, path: "/rule[name={../name}-{.}]", value: {action: deny, note: "{position()}"}}
      - {name: before, when: "filtered = 'true'", target: d, path: "/rule[name={name}-first]", before: "{name}", value: {action: deny}}
      - {name: after, for-each: search, when: "../filtered = 'true'", target: d, path: "/rule[name={../name}-after-{.}]", after: "{../name}", value: {action: deny}}
  owning: |
    model: item
    version: 1.0.0
    instances: /item
    targets:
      d: {model: dev, version: 1.0.0, name: router}
    rules:
      - {name: port, target: d, path: "/port[name={name}]", priority: "{priority}", value: {mtu: "{mtu}"}}
      - {name: rules, when: "filtered = 'true'", target: d, path: /rule, value: [{name: "{name}", action: permit}], owns-list: true}
      - {name: search, when: search, target: d, path: /dns/search, value: ["{search}"], owns-list: true}
  strict: |
    model: item
    version: 1.0.0
    instances: /item
    targets:
      d: {model: dev, version: 1.0.0, name: router}
    rules:
      - name: port
        must: mtu < 9000
        error-message: no jumbo frames
        target: d
        path: /port[name={name}]
        priority: "{priority}"
        value: {mtu: "{mtu}"}
variables:
  name: [x, x, x, y]
  home: [acme, acme, acme, globex]
  mtu: [1500, 9000, 2000]
  device: [router]
  service: [item]
  definition: [item full, item plain, item strict, item ordered, item owning]
  migration: [router 1.0.0, router 2.0.0]
  instance: ["$home /item[name=$name]"]
  probe: ["acme /item[name=probe]"]
  order:
    - "{}"
    - "{mtu: $mtu}"
    - "{filtered: true}"
    - "{filtered: true, search: [a, b]}"
    - "{fixed: 192.0.2.1, k: $key}"
    - "{mtu: $mtu, priority: 1}"
    - "{filtered: true, service: {adopt: true}}"
    - "{vlan: 30, service: {adopt: true}}"
  edit: ["$instance/mtu $mtu", "$instance/mtu $mtu", "$instance/filtered true", "$instance/filtered false", "$instance/search [b, a]"]
  tuning: ["acme /item[name=$name]/mtu $mtu"]
  write:
    - router /port[name=$name]/note mine
    - router /port[name=$name]/mtu $mtu
    - router /port[name=$name]/mtu 1500
    - router /port[name=$name]/dhcp true
    - router /port[name=up]/vlan [5, 30]
    - "router /rule[name=$name] {action: permit}"
    - "router /rule[name=last] {action: deny}"
    - "router /vrfs/vrf[name=$name] {config: {name: $name, type: l3}}"
    - router /vrfs/vrf[name=$name]/config/description mine
    - router /dns/search [c]
  removal:
    - router /port[name=$name]
    - router /port[name=$name]/note
    - router /port[name=$name]/mtu
    - router /port[name=up]/vlan
    - router /rule[name=$name]
    - router /rule[name=last]
    - router /vrfs/vrf[name=$name]/config/description
    - router /dns
  place: [router /, router /port]
  emergency:
    - merge router /port[name=$name]/mtu 1400
    - merge router /port[name=$name]/mtu 1400
    - delete $removal
    - merge $write
  protected: [router /port, router /port/mtu, router /rule, acme /item]
  foreign:
    - router /port[name=up]/vlan [10, 20]
    - router /port[name=up]/vlan [5, 10]
    - router /port[name=probe]/mtu 1500
    - router /port[name=$name]/speed 100
    - router /port[name=$name]/mtu 1400
    - router /port[name=$name]/dhcp true
    - "router /rule[name=theirs] {action: permit}"
    - router /dns/search [theirs]
  file:
    - "router/port/$name.yaml {name: $name, mtu: $mtu}"
    - "router/port/$name.yaml {name: $name, note: from Git}"
    - "acme/item/$name.yaml {name: $name, mtu: $mtu}"
