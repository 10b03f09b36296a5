# The only cluster in berlin belongs to acme, so the deployment of globex has nowhere to run.
targets:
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

input:
  globex-edge-app:
    edge-app: [{name: counter, site: berlin, slice: globex-video}]

refused: There is no cluster of
