# A VRF with route targets, a VLAN on a trunk, NTP servers and an ACL, on OpenConfig's models.
devices: {pe: oc}
setup: |
  set system /system/targets/target[name=pe] {model: oc, version: 1.0.0, connection: {address: pe, port: 9339, tls: false, drift: correct}}
  set system /system/targets/target[name=acme] {model: item, version: 1.0.0}
  set pe /interfaces/interface[name=up] {config: {name: up, type: ethernetCsmacd}, ethernet: {switched-vlan: {config: {interface-mode: TRUNK}}}}
  service item vpn
templates:
  vpn: |
    model: item
    version: 1.0.0
    instances: /item
    allocate: [{leaf: vlan, pool: 5..9}]
    targets:
      d: {model: oc, version: 1.0.0, name: pe}
    rules:
      - name: vrf
        target: d
        path: /network-instances/network-instance[name={name}]
        value:
          config: {name: "{name}", type: L3VRF, route-distinguisher: "65000:{vlan}"}
          inter-instance-policies:
            import-export-policy:
              config: {import-route-target: ["65000:{vlan}"], export-route-target: ["65000:{vlan}"]}
      - name: port
        target: d
        path: /interfaces/interface[name={name}]
        value: {config: {name: "{name}", type: ethernetCsmacd, mtu: "{mtu}"}}
      - {name: trunk, target: d, path: "/interfaces/interface[name=up]/ethernet/switched-vlan/config/trunk-vlans", value: ["{vlan}"]}
      - name: ntp
        when: fixed
        target: d
        path: /system/ntp/servers/server[address={fixed}]
        value: {config: {address: "{fixed}", iburst: true}}
      - {name: search, target: d, path: /system/dns/config/search, value: ["{search}"]}
variables:
  name: [x, x, y]
  mtu: [1500, 9000]
  ntp: [192.0.2.1, 192.0.2.2]
  device: [pe]
  service: [item]
  instance: ["acme /item[name=$name]"]
  probe: ["acme /item[name=probe]"]
  order: ["{}", "{mtu: $mtu}", "{fixed: $ntp, search: [a.example]}", "{fixed: $ntp, service: {adopt: true}}"]
  edit: ["$instance/mtu $mtu", "$instance/fixed $ntp"]
  tuning: ["$instance/mtu $mtu"]
  port: ["pe /interfaces/interface[name=$name]"]
  trunk: ["pe /interfaces/interface[name=up]/ethernet/switched-vlan/config/trunk-vlans"]
  write: ["$port/config/description mine", "$port {config: {name: $name, type: ethernetCsmacd, mtu: 1500}}", "$trunk [5, 30]"]
  removal: [$port, $port/config/description, $trunk]
  place: [pe /interfaces]
  emergency: [merge $port/config/mtu 1400, delete $port]
  protected: [pe /interfaces/interface/config/mtu, pe /network-instances]
  foreign: ["$trunk [10, 20]", "pe /system/dns/config/search [theirs.example]"]
