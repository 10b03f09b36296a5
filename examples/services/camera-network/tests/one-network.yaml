# One instance reaches four targets. Of the two ports, only the trunk gets the VLAN. Allocation skips what is in use.
targets:
  acme-camera-network:
    model: camera-network
    version: 1.0.0
    labels: {enterprise: acme, vlans: 899..949, subnets: 10.0.3.0/24}
  acme:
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
    config:
      vlan: [{id: 100}, {id: 899}]
      switch:
        - name: leaf1
          role: leaf
          address: 10.0.0.2
          pipeconf: org.stratumproject.fabric
          node-sid: 101
          loopback: 192.168.0.1
          router-mac: "00:aa:00:00:00:01"
          port: [{number: 1, untagged: 100}, {number: 2, tagged: [100]}]
  sites:
    model: provisioning
    version: 1.0.0
    config:
      organisation: [{name: acme, domain: example.org}]
      site: [{name: berlin, organisation: acme, block: 10.0.0.0/22, prefix: [{name: office, cidr: 10.0.3.0/25}]}]
  edge:
    model: lifecycle
    version: 1.0.0
    config:
      chart: [{name: recorder, repository: "oci://registry.example.org/charts", version: [{version: 1.0.0}]}]
      bundle:
        - name: recorder
          release: [{name: recorder, chart: recorder}]
          version: [{version: 1.0.0, release: [{name: recorder, chart-version: 1.0.0}]}]
      cluster:
        - name: edge-01
          api-server: https://edge-01.example.org
          label: [{name: enterprise, value: acme}, {name: site, value: berlin}]

input:
  acme-camera-network:
    camera-network: [{name: yard, site: berlin, upf: upf-yard, camera: [gate]}]

expect:
  acme:
    traffic-class: [{traffic-class-id: camera-network, qci: 9, arp: 9}]
    site:
      - site-id: berlin
        ip-domain: [{ip-domain-id: yard-cameras, dnn: yard, subnet: 10.0.3.128/28}]
        device-group:
          - device-group-id: acme-yard-cameras
            ip-domain: yard-cameras
            traffic-class: camera-network
            mbr: {uplink: 8000000, downlink: 1000000}
            device: [{device-id: gate}]
        slice:
          - slice-id: acme-yard-cameras
            sst: "1"
            sd: "900"
            upf: upf-yard
            default-behavior: ALLOW-ALL
            device-group: [{device-group: acme-yard-cameras}]
  berlin-fabric:
    vlan: [{id: 900, description: acme-yard-cameras}]
    switch: [{name: leaf1, port: [{number: 2, tagged: [900]}]}]
  sites:
    site:
      - name: berlin
        vlan: [{name: yard-cameras, id: 900}]
        prefix: [{name: yard-cameras, cidr: 10.0.3.128/28, vlan: yard-cameras}]
  edge:
    deployment:
      - name: acme-yard-cameras
        bundle: recorder
        version: 1.0.0
        cluster: edge-01
        namespace: acme-yard-cameras
        override:
          - release: recorder
            value: [{path: cameras.subnet, text: 10.0.3.128/28}, {path: cameras.vlan, json: "900"}]
