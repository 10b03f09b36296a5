targets:
  acme-l3vpn: {model: l3vpn, version: 1.0.0, labels: {enterprise: acme, ports: "pe1:eth1"}}
  pe1:
    model: openconfig
    version: 1.0.0
    config:
      interfaces: {interface: [{name: eth1, config: {name: eth1, type: ethernetCsmacd}}]}

input:
  acme-l3vpn:
    l3vpn: [{name: shops, customer-as: 64512, endpoint: [{name: berlin, pe: pe1, pe-port: eth1}]}]

refused: pe1 has no BGP
