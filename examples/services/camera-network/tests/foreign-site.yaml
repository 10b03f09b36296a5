# Globex calls a site berlin, too. But in the inventory, berlin belongs to acme.
targets:
  globex-camera-network:
    model: camera-network
    version: 1.0.0
    labels: {enterprise: globex, vlans: 900..949, subnets: 10.0.3.128/25}
  globex:
    model: aether
    version: 2.1.0
    config:
      site:
        - site-id: berlin
          imsi-definition: {mcc: "208", mnc: "93", enterprise: 1, format: CCCNNEEESSSSSSS}
          upf: [{upf-id: upf-yard, address: 10.0.1.5, port: 8805}]
          device: [{device-id: gate}]
  berlin-fabric:
    model: fabric
    version: 1.0.0
  sites:
    model: provisioning
    version: 1.0.0
    config:
      organisation: [{name: acme, domain: example.org}]
      site: [{name: berlin, organisation: acme, block: 10.0.0.0/22}]
  edge: {model: lifecycle, version: 1.0.0}

input:
  globex-camera-network:
    camera-network: [{name: yard, site: berlin, upf: upf-yard, camera: [gate]}]

refused: The inventory has no site
