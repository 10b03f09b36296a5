title: Camera network
description: A slice for the cameras of a site, with its own VLAN, addresses and video recorder.
model: camera-network
version: 1.0.0
instances: /camera-network

# Give each enterprise its own pools. The subnets lie in the block of its site.
allocate:
  - leaf: vlan
    pool: "{$label.vlans}"
    skip: ["{$fabric/vlan/id}", "{$inventory/site[name = $instance/site]/vlan/id}"]
  - leaf: subnet
    pool: "{$label.subnets}"
    length: 28
    skip: "{$inventory/site[name = $instance/site]/prefix/cidr}"

targets:
  core: {model: aether, version: 2.1.0, name: "{$enterprise}"}
  fabric: {model: fabric, version: 1.0.0, name: "{site}-fabric"}
  inventory: {model: provisioning, version: 1.0.0}
  apps: {model: lifecycle, version: 1.0.0}

rules:
  - name: site-vlan
    must: $inventory/site[name = $instance/site]/organisation = $enterprise
    error-message: "The inventory has no site {site} of {$enterprise}."
    target: inventory
    path: /site[name={site}]/vlan[name={name}-cameras]
    value: {id: "{vlan}"}

  - name: prefix
    target: inventory
    path: /site[name={site}]/prefix[name={name}-cameras]
    value: {cidr: "{subnet}", vlan: "{name}-cameras"}

  - name: vlan
    target: fabric
    path: /vlan[id={vlan}]
    value: {description: "{$enterprise}-{name}-cameras"}

  # A trunk that is added later gets the VLAN, too.
  - name: trunks
    for-each: $fabric/switch/port[not(untagged)]
    target: fabric
    path: /switch[name={../name}]/port[number={number}]/tagged
    value: ["{$instance/vlan}"]

  # All instances share this entry. It goes with the last of them.
  - name: traffic-class
    target: core
    path: /traffic-class[traffic-class-id=camera-network]
    value: {qci: 9, arp: 9}

  - name: ip-domain
    target: core
    path: /site[site-id={site}]/ip-domain[ip-domain-id={name}-cameras]
    value: {dnn: "{name}", subnet: "{subnet}"}

  # Enterprises may share a core, so groups and slices have the enterprise in their names.
  - name: device-group
    target: core
    path: /site[site-id={site}]/device-group[device-group-id={$enterprise}-{name}-cameras]
    value:
      ip-domain: "{name}-cameras"
      traffic-class: camera-network
      mbr: {uplink: "{uplink * 1000000}", downlink: 1000000}

  - name: cameras
    for-each: camera
    target: core
    path: /site[site-id={../site}]/device-group[device-group-id={$enterprise}-{../name}-cameras]/device[device-id={.}]

  - name: slice
    target: core
    path: /site[site-id={site}]/slice[slice-id={$enterprise}-{name}-cameras]
    value:
      sst: "1"
      sd: "{vlan}"
      upf: "{upf}"
      default-behavior: ALLOW-ALL
      device-group: [{device-group: "{$enterprise}-{name}-cameras"}]

  # The cluster's labels choose it, so nobody can name that of another enterprise.
  - name: recorder
    must: $apps/cluster[label[name = 'enterprise']/value = $enterprise][label[name = 'site']/value = $instance/site]
    error-message: "There is no cluster of {$enterprise} at the site {site}."
    target: apps
    path: /deployment[name={$enterprise}-{name}-cameras]
    value:
      bundle: recorder
      version: 1.0.0
      cluster: "{$apps/cluster[label[name = 'enterprise']/value = $enterprise][label[name = 'site']/value = $instance/site]/name}"
      namespace: "{$enterprise}-{name}-cameras"
      override:
        - release: recorder
          value:
            - {path: cameras.subnet, text: "{subnet}"}
            - {path: cameras.vlan, json: "{vlan}"}
