target: acme
value:
  traffic-class: [{traffic-class-id: standard, qci: 9, arp: 9}]
  site:
    - site-id: berlin
      imsi-definition: {mcc: "208", mnc: "93", enterprise: 1, format: CCCNNEESSSSSSSS}
      connectivity-service: {core-5g: {endpoint: "http://webui.shared.svc:5000/config"}}
      small-cell: [{small-cell-id: hall, address: 10.1.0.11, tac: "1"}]
      upf: [{upf-id: local, address: upf.shared.svc, port: 8805}]
      ip-domain: [{ip-domain-id: cameras, dnn: video, subnet: 172.21.0.0/16}]
      device-group:
        - {device-group-id: cameras, ip-domain: cameras, traffic-class: standard, mbr: {uplink: 20000000, downlink: 2000000}}
      slice:
        - {slice-id: video, sst: "1", sd: "010203", upf: local, default-behavior: ALLOW-ALL, device-group: [{device-group: cameras}]}
