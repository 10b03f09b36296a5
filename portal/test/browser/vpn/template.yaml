title: VPN
model: vpn
version: 1.0.0
instances: /vpn
allocate:
  - {leaf: endpoint/vlan, pool: "{$label.vlans}"}
targets:
  routers: {model: router, version: 1.0.0}
rules:
  - name: vlan
    for-each: endpoint
    target: routers
    target-name: "{router}"
    path: /port[name={port}]/vlan[id={vlan}]
    value: {mtu: "{../mtu}"}
