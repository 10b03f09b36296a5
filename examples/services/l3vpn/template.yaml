title: L3VPN
description: Connects sites in one VRF, with BGP to the customer's routers and a filter.
model: l3vpn
version: 1.0.0
instances: /l3vpn

targets:
  pe: {model: openconfig, version: 1.0.0}
  ce: {model: ietf, version: 1.0.0}

# All enterprises on the provider's routers draw from the same pools.
allocate:
  - {leaf: vpn-id, pool: 100..9999, target: pe}
  - {leaf: endpoint/vlan, pool: 100..3999, target: pe}
  - {leaf: endpoint/link, pool: 10.64.0.0/16, length: 30, target: pe}

let:
  vrf: "{$enterprise}-{name}"
  # One for the whole VPN, also where the routers have different AS numbers. Put your own number here.
  route-target: "65000:{vpn-id}"

tables:
  pe-actions: {permit: ACCEPT, deny: DROP}
  ce-actions: {permit: accept, deny: drop}

rules:
  # The port must exist, and the offer's label must list it: ports=pe1:eth1,pe2:eth4.
  # The provider's router is the first host of the link, and the customer's the second.
  - name: subinterface
    for-each: endpoint
    offered: {ports: ["{pe}", "{pe-port}"]}
    target: pe
    target-name: "{pe}"
    path: /interfaces/interface[name={pe-port}]/subinterfaces/subinterface[index={vlan}]
    value:
      config: {index: "{vlan}", description: "{$vrf} {name}"}
      vlan: {match: {single-tagged: {config: {vlan-id: "{vlan}"}}}}
      ipv4:
        addresses:
          address:
            - ip: "{ip-host(link, 1)}"
              config: {ip: "{ip-host(link, 1)}", prefix-length: "{ip-length(link)}"}

  - name: vrf
    for-each: endpoint
    let:
      as: "{$pe/network-instances/network-instance[name = 'default']/protocols/protocol/bgp/global/config/as}"
      neighbor: "{ip-host(link, 2)}"
    must: $as
    error-message: "{pe} has no BGP in its default network instance."
    target: pe
    target-name: "{pe}"
    path: /network-instances/network-instance[name={$vrf}]
    value:
      config: {name: "{$vrf}", type: L3VRF, route-distinguisher: "{$as}:{../vpn-id}"}
      inter-instance-policies:
        import-export-policy:
          config: {import-route-target: ["{$route-target}"], export-route-target: ["{$route-target}"]}
      interfaces:
        interface:
          - id: "{pe-port}.{vlan}"
            config: {id: "{pe-port}.{vlan}", interface: "{pe-port}", subinterface: "{vlan}"}
      protocols:
        protocol:
          - identifier: BGP
            name: BGP
            config: {identifier: BGP, name: BGP}
            bgp:
              global: {config: {as: "{$as}"}}
              neighbors:
                neighbor:
                  - neighbor-address: "{$neighbor}"
                    config: {neighbor-address: "{$neighbor}", peer-as: "{../customer-as}"}

  # The first entry lets BGP pass on the links. OpenConfig orders entries by their numbers.
  - name: pe-filter
    for-each: {endpoint: endpoint, rule: $instance/rule}
    let: {number: "{position() * 10}"}
    target: pe
    target-name: "{$endpoint/pe}"
    path: /acl/acl-sets/acl-set[name={$vrf}-{$endpoint/name}][type=ACL_IPV4]
    value:
      config: {name: "{$vrf}-{$endpoint/name}", type: ACL_IPV4}
      acl-entries:
        acl-entry:
          - sequence-id: 1
            config: {sequence-id: 1, description: link}
            ipv4: {config: {source-address: "{$endpoint/link}"}}
            actions: {config: {forwarding-action: ACCEPT}}
          - sequence-id: "{$number}"
            config: {sequence-id: "{$number}", description: "{name}"}
            ipv4: {config: {source-address: "{source}"}}
            actions: {config: {forwarding-action: "{lookup('pe-actions', action)}"}}

  - name: pe-filter-in
    for-each: endpoint
    when: ../rule
    target: pe
    target-name: "{pe}"
    path: /acl/interfaces/interface[id={pe-port}.{vlan}]
    value:
      config: {id: "{pe-port}.{vlan}"}
      interface-ref: {config: {interface: "{pe-port}", subinterface: "{vlan}"}}
      ingress-acl-sets:
        ingress-acl-set:
          - set-name: "{$vrf}-{name}"
            type: ACL_IPV4
            config: {set-name: "{$vrf}-{name}", type: ACL_IPV4}

  # Without a value for ce, the next rules write nothing.
  - name: ce-interface
    for-each: endpoint
    target: ce
    target-name: "{ce}"
    path: /interfaces/interface[name={ce-port}.{vlan}]
    value:
      type: l2vlan
      description: "{$vrf} {name}"
      ipv4: {address: [{ip: "{ip-host(link, 2)}", prefix-length: "{ip-length(link)}"}]}

  # The IETF's entries keep the order of the rules.
  - name: ce-filter
    for-each: {endpoint: endpoint, rule: $instance/rule}
    target: ce
    target-name: "{$endpoint/ce}"
    path: /acls/acl[name={$vrf}]
    value:
      type: ipv4-acl-type
      aces:
        ace:
          - name: "{name}"
            matches: {ipv4: {source-ipv4-network: "{source}"}}
            actions: {forwarding: "{lookup('ce-actions', action)}"}

  # As on the provider's router, BGP passes first. No rule's name begins with an underscore.
  - name: ce-filter-link
    for-each: endpoint
    when: ../rule
    target: ce
    target-name: "{ce}"
    path: /acls/acl[name={$vrf}]/aces/ace[name=_link-{name}]
    order: -1
    value:
      matches: {ipv4: {source-ipv4-network: "{link}"}}
      actions: {forwarding: accept}

  - name: ce-filter-out
    for-each: endpoint
    when: ../rule
    target: ce
    target-name: "{ce}"
    path: /acls/attachment-points/interface[interface-id={ce-port}.{vlan}]
    value: {egress: {acl-sets: {acl-set: [{name: "{$vrf}"}]}}}
