# Two enterprises choose the same name. Each gets its own app on its own cluster.
targets:
  acme-edge-app: {model: edge-app, version: 1.0.0, labels: {enterprise: acme, addresses: 10.70.1.64/26}}
  acme:
    model: aether
    version: 2.1.0
    config:
      site:
        - site-id: berlin
          imsi-definition: {mcc: "208", mnc: "93", enterprise: 1, format: CCCNNEEESSSSSSS}
          slice: [{slice-id: acme-video, sst: "1", sd: "1", default-behavior: DENY-ALL}]
  globex-edge-app: {model: edge-app, version: 1.0.0, labels: {enterprise: globex, addresses: 10.70.2.64/26}}
  globex:
    model: aether
    version: 2.1.0
    config:
      site:
        - site-id: berlin
          imsi-definition: {mcc: "208", mnc: "93", enterprise: 2, format: CCCNNEEESSSSSSS}
          slice: [{slice-id: globex-video, sst: "1", sd: "2", default-behavior: DENY-ALL}]
  edge:
    model: lifecycle
    version: 1.0.0
    config:
      chart: [{name: analytics, repository: "oci://registry.example.org/charts", version: [{version: 1.0.0}]}]
      bundle:
        - name: analytics
          release: [{name: analytics, chart: analytics}]
          version: [{version: 1.0.0, release: [{name: analytics, chart-version: 1.0.0}]}]
      cluster:
        - name: edge-01
          api-server: https://edge-01.example.org
          label: [{name: enterprise, value: acme}, {name: site, value: berlin}]
        - name: edge-02
          api-server: https://edge-02.example.org
          label: [{name: enterprise, value: globex}, {name: site, value: berlin}]

input:
  acme-edge-app:
    edge-app: [{name: counter, site: berlin, slice: acme-video}]
  globex-edge-app:
    edge-app: [{name: counter, site: berlin, slice: globex-video}]

expect:
  acme:
    application: [{application-id: counter-app, address: 10.70.1.64/32, endpoint: [{endpoint-id: https, port-start: 443}]}]
    site: [{site-id: berlin, slice: [{slice-id: acme-video, filter: [{application: counter-app, allow: true}]}]}]
  globex:
    application: [{application-id: counter-app, address: 10.70.2.64/32, endpoint: [{endpoint-id: https, port-start: 443}]}]
    site: [{site-id: berlin, slice: [{slice-id: globex-video, filter: [{application: counter-app, allow: true}]}]}]
  edge:
    deployment:
      - name: acme-counter-app
        bundle: analytics
        version: 1.0.0
        cluster: edge-01
        namespace: acme-counter-app
        override: [{release: analytics, value: [{path: service.loadBalancerIP, text: 10.70.1.64}]}]
      - name: globex-counter-app
        bundle: analytics
        version: 1.0.0
        cluster: edge-02
        namespace: globex-counter-app
        override: [{release: analytics, value: [{path: service.loadBalancerIP, text: 10.70.2.64}]}]
