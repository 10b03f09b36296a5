# A SIM that a core knows and no device has becomes a device: ./trimtab apply -f workflow/library/device-onboarding.yaml
target: system
path: /system/workflows/workflow[name=device-onboarding][version=1.0.0]
value:
  group: [operator]
  setting:
    - {name: group, value: new-devices} # device group of each site that new devices come into
    - {name: approvers, value: operator} # who is asked about a SIM that does not fit the site
    - {name: within, value: P7D} # how long they have, and the core after them
    - {name: settle, value: PT6S} # SD-Core's network functions fetch a change within 5 s after it is applied
  definition: |
    document:
      dsl: 1.0.0
      namespace: aether
      name: device-onboarding
      version: 1.0.0
      title: Device onboarding
      summary: Adds a device for each SIM that a core reports and no device has, and puts it into a group.
    schedule:
      on:
        one: {with: {type: dev.trimtab.state, path: /site/unknown-subscriber}}
    do:
      - readSite:
          call: trimtab.get
          with: {target: '${ .target }', path: '${ "/" + entry("site"; {"site-id": .keys["site-id"]}) + "/imsi-definition" }'}
          output: # does the IMSI have the digits that its site's format asks for? S stands for any digit
            as: >-
              (.value // {}) as $is
              | ($is.format // "") as $format
              | {C: $is.mcc, N: $is.mnc, E: ($is.enterprise | tostring)} as $numbers
              | $input.keys.imsi as $imsi
              | {target: $input.target, site: $input.keys["site-id"], imsi: $imsi, id: $workflow.id,
                 fits: (($format | length) == ($imsi | length) and ([range($format | length) | . as $i
                   | $format[$i:$i + 1] as $letter
                   | if $letter == "S" then true else
                       ([$format | scan($letter)] | length) as $places
                       | ([$format[:$i] | scan($letter)] | length) as $place
                       | (("000000" + $numbers[$letter])[-$places:])[$place:$place + 1] == $imsi[$i:$i + 1]
                     end] | all))}
      - ask:
          if: .fits | not
          call: trimtab.approve
          with:
            group: '${ $settings.approvers }'
            question: '${ "SIM " + .imsi + " does not fit site " + .site + ". Add a device for it?" }'
            within: '${ $settings.within }'
          output: {as: $input}
      - onboard:
          try:
            - readReports: # of several sites that report the SIM, only one may take it
                call: trimtab.get
                with: {target: '${ .target }', path: '${ "/site[site-id=*]/" + entry("unknown-subscriber"; {imsi}) }', content: state}
                output: {as: '$input + {expected: (if (.value | length) > 1 then {($input.target): .revision} else {} end)}'}
            - readCards:
                call: trimtab.get
                with: {target: '${ .target }', path: '/site[site-id=*]/sim-card[sim-id=*]/imsi'}
                output:
                  as: >-
                    $input + {cards: [.value | to_entries[] | select(.value == $input.imsi)
                      | .key | capture("site-id=(?<site>[^\\]]+).*sim-id=(?<card>[^\\]]+)")]}
            - readDevices: # a card may be in stock, without a device
                if: .cards != []
                call: trimtab.get
                with: {target: '${ .target }', path: '/site[site-id=*]/device[device-id=*]/sim-card'}
                output:
                  as: >-
                    $input + {isOwned: ([$input.cards[] as $one | .value | to_entries[] | select(.value == $one.card)
                      | .key | contains("[site-id=" + $one.site + "]")] | any)}
            - add:
                if: .isOwned | not
                call: trimtab.set
                with:
                  comment: '${ "Device for a new SIM at site " + .site }'
                  expected: '${ .expected }'
                  operations: >-
                    ${ .target as $target | ("/" + entry("site"; {"site-id": .site})) as $site
                    | (.site as $here | (.cards | map(select(.site == $here)))[0].card // ("sim-" + .id)) as $card | [
                      {target: $target, update: ($site + "/" + entry("sim-card"; {"sim-id": $card})), value: {imsi: .imsi}},
                      {target: $target, update: ($site + "/" + entry("device"; {"device-id": ("device-" + .id)})), value: {"sim-card": $card}},
                      {target: $target, update: ($site + "/" + entry("device-group"; {"device-group-id": $settings.group})
                        + "/" + entry("device"; {"device-id": ("device-" + .id)})), value: {enable: true}}
                    ] }
                output: {as: '$input + {device: ("device-" + $input.id), transaction: .transaction}'}
                metadata:
                  compensate:
                    - remove:
                        call: trimtab.undo
                        with: {transaction: '${ .output.transaction }'}
          catch: # somebody else has changed the target meanwhile: the SIM may have a device by now
            errors: {with: {type: 'https://serverlessworkflow.io/spec/1.0.0/errors/runtime', status: 409}}
            retry: {jitter: {from: PT0.05S, to: PT0.5S}, backoff: {exponential: {}}, limit: {attempt: {count: 12}}}
      - applied:
          if: .transaction != null
          call: trimtab.require
          with: {transaction: '${ .transaction }', within: '${ $settings.within }'}
          output: {as: '$input + {outcome}'}
      - settle:
          if: (.outcome // "none") != "none"
          wait: '${ $settings.settle // "PT6S" }'
    output: {as: '{site, device}'}
