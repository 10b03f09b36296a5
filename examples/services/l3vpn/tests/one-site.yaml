# The filter keeps its order on both routers, and the VRF has the AS of the default instance. The route target does not depend on that.
targets:
  acme-l3vpn: {model: l3vpn, version: 1.0.0, labels: {enterprise: acme, ports: "pe1:eth1"}}
  ce1: {model: ietf, version: 1.0.0}
  pe1:
    model: openconfig
    version: 1.0.0
    config:
      interfaces: {interface: [{name: eth1, config: {name: eth1, type: ethernetCsmacd}}]}
      network-instances:
        network-instance:
          - name: default
            config: {name: default, type: DEFAULT_INSTANCE}
            protocols:
              protocol: [{identifier: BGP, name: BGP, config: {identifier: BGP, name: BGP}, bgp: {global: {config: {as: 65001}}}}]

input:
  acme-l3vpn:
    l3vpn:
      - name: shops
        customer-as: 64512
        endpoint: [{name: berlin, pe: pe1, pe-port: eth1, ce: ce1, ce-port: wan}]
        rule:
          - {name: tills, source: 10.1.0.0/24}
          - {name: all, source: 0.0.0.0/0, action: deny}

expect:
  ce1:
    acls:
      acl:
        - name: acme-shops
          type: ipv4-acl-type
          aces:
            ace:
              - name: _link-berlin
                matches: {ipv4: {source-ipv4-network: 10.64.0.0/30}}
                actions: {forwarding: accept}
              - name: tills
                matches: {ipv4: {source-ipv4-network: 10.1.0.0/24}}
                actions: {forwarding: accept}
              - name: all
                matches: {ipv4: {source-ipv4-network: 0.0.0.0/0}}
                actions: {forwarding: drop}
      attachment-points:
        interface:
          - interface-id: wan.100
            egress:
              acl-sets:
                acl-set:
                  - name: acme-shops
    interfaces:
      interface:
        - name: wan.100
          description: acme-shops berlin
          type: l2vlan
          ipv4:
            address:
              - ip: 10.64.0.2
                prefix-length: 30
  pe1:
    acl:
      interfaces:
        interface:
          - id: eth1.100
            config: {id: eth1.100}
            interface-ref: {config: {interface: eth1, subinterface: 100}}
            ingress-acl-sets:
              ingress-acl-set:
                - set-name: acme-shops-berlin
                  type: ACL_IPV4
                  config: {set-name: acme-shops-berlin, type: ACL_IPV4}
      acl-sets:
        acl-set:
          - name: acme-shops-berlin
            type: ACL_IPV4
            config: {name: acme-shops-berlin, type: ACL_IPV4}
            acl-entries:
              acl-entry:
                - sequence-id: 1
                  config: {sequence-id: 1, description: link}
                  actions: {config: {forwarding-action: ACCEPT}}
                  ipv4: {config: {source-address: 10.64.0.0/30}}
                - sequence-id: 10
                  config: {sequence-id: 10, description: tills}
                  actions: {config: {forwarding-action: ACCEPT}}
                  ipv4: {config: {source-address: 10.1.0.0/24}}
                - sequence-id: 20
                  config: {sequence-id: 20, description: all}
                  actions: {config: {forwarding-action: DROP}}
                  ipv4: {config: {source-address: 0.0.0.0/0}}
    interfaces:
      interface:
        - name: eth1
          subinterfaces:
            subinterface:
              - index: 100
                config: {index: 100, description: acme-shops berlin}
                ipv4:
                  addresses:
                    address:
                      - ip: 10.64.0.1
                        config: {ip: 10.64.0.1, prefix-length: 30}
                vlan: {match: {single-tagged: {config: {vlan-id: 100}}}}
    network-instances:
      network-instance:
        - name: acme-shops
          config: {name: acme-shops, type: L3VRF, route-distinguisher: "65001:100"}
          inter-instance-policies:
            import-export-policy: {config: {export-route-target: ["65000:100"], import-route-target: ["65000:100"]}}
          interfaces:
            interface:
              - id: eth1.100
                config: {id: eth1.100, interface: eth1, subinterface: 100}
          protocols:
            protocol:
              - identifier: BGP
                name: BGP
                config: {identifier: BGP, name: BGP}
                bgp:
                  global: {config: {as: 65001}}
                  neighbors:
                    neighbor:
                      - neighbor-address: 10.64.0.2
                        config: {peer-as: 64512, neighbor-address: 10.64.0.2}
