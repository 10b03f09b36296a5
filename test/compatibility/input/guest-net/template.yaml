title: Guest network
model: guest-net
version: 1.0.0
instances: /guest-net
allocate:
  - {leaf: vlan, pool: 800..899}
targets:
  switch: {model: net, version: 1.0.0, name: office}
rules:
  - name: vlan
    target: switch
    path: /net/vlan[id={vlan}]
    value: {name: "{name}", mtu: 1400}
