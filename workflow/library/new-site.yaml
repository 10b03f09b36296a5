# The VLANs, prefixes and DNS zones of a new site: ./trimtab apply -f workflow/library/new-site.yaml
target: system
path: /system/workflows/workflow[name=new-site][version=1.0.0]
value:
  group: [operator]
  setting:
    - {name: prefix_length, value: '25'} # of each prefix; a /22 holds two deployments
    - {name: block_length, value: '22'} # of a block that is allocated
  definition: |
    document:
      dsl: 1.0.0
      namespace: provisioning
      name: new-site
      version: 1.0.0
      title: New site
      summary: Creates a site with the VLANs, prefixes and DNS zones of its deployments, in one transaction.
      metadata:
        key: .target + " " + .name
    input:
      schema:
        format: json
        document:
          type: object
          required: [target, name]
          properties:
            target: {type: string, title: Inventory, x-choose: targets}
            name: {type: string, title: Name of the new site}
            block: {type: string, title: Block, description: 'Such as 10.0.0.0/22. If left out, the next free one of the organisation.'}
            organisation: {type: string, title: Organisation, description: Needed if there are several., x-choose: /organisation}
            deployments: {type: array, items: {type: string}, title: Deployments, default: [production]}
    do:
      - readOrganisations:
          call: trimtab.get
          with: {target: '${ .target }', path: '/organisation[name=*]/name'}
          output:
            as: '{deployments: ["production"]} + $input + {organisation: ($input.organisation // ([.value[]] | if length == 1 then .[0] else null end))}'
      - checkOrganisation:
          if: .organisation == null
          raise:
            error: {type: 'https://trimtab.dev/problems/no-organisation', status: 400, title: Name the organisation, detail: the target does not have exactly one organisation}
      - checkDeployments:
          if: .deployments | length == 0 or length != (unique | length)
          raise:
            error: {type: 'https://trimtab.dev/problems/no-deployment', status: 400, title: Name the deployments, detail: 'a site needs at least one deployment, and each name once'}
      - layOut: # The first deployment has the plain names. Each further one adds its name, and 10 to the VLAN IDs.
          set: >-
            ${ [.deployments | to_entries[] | {name: .value, offset: (.key * 10), suffix: (if .key == 0 then "" else "-" + .value end)}] as $all
            | . + {
              site: ("/" + entry("site"; {name: .name})),
              vlans: ([{name: "ADMIN", id: 1}, {name: "UPLINK", id: 10}] + [$all[] |
                {name: ("MGMT" + .suffix), id: (800 + .offset), deployment: .name},
                {name: ("FABRIC" + .suffix), id: (801 + .offset), deployment: .name}]),
              prefixes: ([{name: "admin", role: "admin", vlan: "ADMIN", zone: "admin", deployment: $all[0].name}] + [$all[] |
                {name: ("mgmt" + .suffix), role: "management", vlan: ("MGMT" + .suffix), zone: "mgmt", deployment: .name},
                {name: ("fab1" + .suffix), role: "fabric", vlan: ("FABRIC" + .suffix), zone: "fab1", deployment: .name},
                {name: ("fab2" + .suffix), role: "fabric", vlan: ("FABRIC" + .suffix), zone: "fab2", deployment: .name}])} }
      - write:
          call: trimtab.set
          with:
            comment: '${ "New site " + .name }'
            operations: >-
              ${ .target as $target | .site as $site
              | [{create: $site, value: ({organisation, block, vlan: .vlans, prefix: .prefixes,
                    deployment: [.deployments[] | {name: .} + (if . == "staging" or . == "development" then {stage: .} else {} end)]}
                  | with_entries(select(.value != null)))}]
              + (if .block then [] else [{allocate: ($site + "/block"), value: {length: ($settings.block_length | tonumber)}}] end)
              + [.prefixes[] | ($site + "/" + entry("prefix"; {name: .name})) as $prefix
                  | {allocate: ($prefix + "/cidr"), value: {length: ($settings.prefix_length | tonumber)}}, {allocate: ($prefix + "/gateway")}]
              | map(. + {target: $target}) }
          output: {as: '$input + {transaction: .transaction}'}
          metadata:
            compensate:
              - undo:
                  call: trimtab.undo
                  with: {transaction: '${ .output.transaction }'}
      - readBack:
          call: trimtab.get
          with: {target: '${ .target }', path: '${ .site }'}
          output:
            as: '{target: $input.target, site: $input.name, transaction: $input.transaction, block: .value.block, prefixes: (.value.prefix // [] | map({(.name): .cidr}) | add)}'
