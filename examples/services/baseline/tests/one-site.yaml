# Both kinds of device get the servers in the order that is given. The router at the other site gets nothing.
targets:
  provider: {model: baseline, version: 1.0.0}
  pe1: {model: openconfig, version: 1.0.0, labels: {site: berlin}}
  pe2: {model: openconfig, version: 1.0.0, labels: {site: paris}}
  ce1:
    model: ietf
    version: 1.0.0
    labels: {site: berlin}
    config: {system: {ntp: {server: [{name: old, udp: {address: 198.51.100.1}}]}}}

input:
  provider:
    baseline:
      - {site: berlin, ntp: [192.0.2.1], dns: [192.0.2.54, 192.0.2.53], search: [lab.example.org, example.org], syslog: [192.0.2.14]}

expect:
  ce1:
    system:
      ntp:
        server:
          - name: 192.0.2.1
            udp: {address: 192.0.2.1}
            iburst: true
      dns-resolver:
        search: [lab.example.org, example.org]
        server:
          - name: 192.0.2.54
            udp-and-tcp: {address: 192.0.2.54}
          - name: 192.0.2.53
            udp-and-tcp: {address: 192.0.2.53}
  pe1:
    system:
      dns:
        config: {search: [lab.example.org, example.org]}
        servers:
          server:
            - address: 192.0.2.54
              config: {address: 192.0.2.54}
            - address: 192.0.2.53
              config: {address: 192.0.2.53}
      ntp:
        config: {enabled: true}
        servers:
          server:
            - address: 192.0.2.1
              config: {address: 192.0.2.1, iburst: true}
      logging:
        remote-servers:
          remote-server:
            - host: 192.0.2.14
              config: {host: 192.0.2.14}
