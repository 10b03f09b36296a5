# A new slice with the values of a template: ./trimtab apply -f workflow/library/slice-from-template.yaml
target: system
path: /system/workflows/workflow[name=slice-from-template][version=1.0.0]
value:
  group: [operator]
  setting:
    - {name: capacity, value: '10000000000'} # of each site in bit/s, in each direction
    - {name: within, value: PT10M} # how long the backends have
    - {name: settle, value: PT6S} # SD-Core's network functions fetch a change within 5 s after it is applied
  definition: |
    document:
      dsl: 1.0.0
      namespace: aether
      name: slice-from-template
      version: 1.0.0
      title: Slice from a template
      summary: Creates a slice with the values of a template, if the site has the capacity, and waits until the backends have it.
      metadata:
        key: .target + " " + .site + " " + .name
    input:
      schema:
        format: json
        document:
          type: object
          required: [target, site, name, template]
          properties:
            target: {type: string, title: Enterprise, x-choose: targets}
            site: {type: string, title: Site, x-choose: /site}
            name: {type: string, title: Name of the new slice}
            template: {type: string, title: Template, x-choose: /template}
            values: {type: object, title: Other values, description: In place of those of the template}
    do:
      - create:
          try:
            - readSite:
                call: trimtab.get
                with: {target: '${ .target }', path: '${ "/" + entry("site"; {"site-id": .site}) }'}
                output: {as: '$input + {revision: .revision, isSite: (.value != null), cores: .value["connectivity-service"], slices: (.value.slice // [] | map({"slice-id", mbr, sst, sd, "connectivity-service", isolated}))}'}
            - checkSite:
                if: .isSite | not
                raise:
                  error: {type: 'https://trimtab.dev/problems/no-site', status: 404, title: No such site, detail: '${ "there is no site " + .site }'}
            - checkName:
                if: .name as $name | .slices | any(.["slice-id"] == $name)
                raise:
                  error: {type: 'https://trimtab.dev/problems/name-taken', status: 409, title: The name is taken, detail: '${ "site " + .site + " has a slice " + .name + " already" }'}
            - readTemplate:
                call: trimtab.get
                with: {target: '${ .target }', path: '${ "/" + entry("template"; {"template-id": .template}) }'}
                output:
                  as: >-
                    $input + {
                      found: (.value != null),
                      slice: ((.value // {} | {sst, sd, mbr, "default-behavior"} | with_entries(select(.value != null)))
                        + ($input.values // {}))
                    }
            - checkTemplate:
                if: .found | not
                raise:
                  error: {type: 'https://trimtab.dev/problems/no-template', status: 404, title: No such template, detail: '${ "there is no template " + .template }'}
            - addUp:
                set: >-
                  ${ . + {rates: ([.slices[].mbr, .slice.mbr] | {
                    uplink: (map(.uplink // 0 | tonumber) | add),
                    downlink: (map(.downlink // 0 | tonumber) | add)})} }
            - checkCapacity:
                if: ([.rates.uplink, .rates.downlink] | max) > ($settings.capacity | tonumber)
                raise:
                  error:
                    type: https://trimtab.dev/problems/no-capacity
                    status: 409
                    title: The site has no capacity for it
                    detail: '${ "the slices of " + .site + " would have " + ([.rates.uplink, .rates.downlink] | max | tostring) + " bit/s, and " + $settings.capacity + " are allowed" }'
            - findTwin: # a core has one set of rules for each SST and SD
                set: >-
                  ${ ([.slice] + .slices | map({name: .["slice-id"], known: [(.sst, .sd | tostring | ascii_downcase | sub("^0+"; "")),
                    .["connectivity-service"] // "5g", .isolated["core-endpoint"]]})) as $all
                  | . + {twin: ($all[1:] | map(select(.known == $all[0].known))[0].name)} }
            - checkTwin:
                if: .twin != null and .cores["core-" + (.slice["connectivity-service"] // "5g")].endpoint != null
                raise:
                  error:
                    type: https://trimtab.dev/problems/sd-taken
                    status: 409
                    title: The SST and SD are taken
                    detail: '${ "the slice " + .twin + " has them, and a core cannot tell two such slices apart: give the new one another sd in values" }'
            - write:
                call: trimtab.set
                with:
                  comment: '${ "Slice " + .name + " from template " + .template }'
                  expected: '${ {(.target): .revision} }'
                  operations:
                    - target: '${ .target }'
                      create: '${ "/" + entry("site"; {"site-id": .site}) + "/" + entry("slice"; {"slice-id": .name}) }'
                      value: '${ .slice }'
                output: {as: '$input + {transaction: .transaction}'}
                metadata:
                  compensate:
                    - remove:
                        call: trimtab.set
                        with:
                          comment: '${ "Slice " + .input.name + " is not wanted any more" }'
                          operations:
                            - target: '${ .input.target }'
                              delete: '${ "/" + entry("site"; {"site-id": .input.site}) + "/" + entry("slice"; {"slice-id": .input.name}) }'
          catch: # somebody else has changed the target meanwhile: the capacity has to be looked at again
            errors: {with: {type: 'https://serverlessworkflow.io/spec/1.0.0/errors/runtime', status: 409}}
            retry: {jitter: {from: PT0.05S, to: PT0.5S}, backoff: {exponential: {}}, limit: {attempt: {count: 12}}}
      - ready:
          call: trimtab.require
          with: {transaction: '${ .transaction }', outcome: applied, within: '${ $settings.within }'}
          output: {as: '{target: $input.target, site: $input.site, slice: $input.name, transaction: $input.transaction, ready: (.outcome == "applied")}'}
      - settle:
          if: .ready
          wait: '${ $settings.settle // "PT6S" }'
