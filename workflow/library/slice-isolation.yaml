# Gives a slice with the leaf `isolation` a user plane or a core of its own: ./trimtab apply -f workflow/library/slice-isolation.yaml
target: system
path: /system/workflows/workflow[name=slice-isolation][version=1.0.0]
value:
  group: [operator]
  setting:
    - {name: lifecycle, value: edge} # the target of the model lifecycle
    - {name: userPlaneBundle, value: user-plane} # has one release, of the chart bess-upf
    - {name: userPlaneVersion, value: 1.0.0}
    - {name: coreBundle, value: sd-core} # has one release, of the chart sd-core
    - {name: coreVersion, value: 1.0.0}
    - {name: userPlaneAddress, value: upf.NAMESPACE.svc} # how the core reaches the user plane
    - {name: userPlaneEndpoint, value: 'http://upf-http.NAMESPACE.svc:8080'} # how this server reaches it; the Service upf has only PFCP
    - {name: coreEndpoint, value: 'http://webui.NAMESPACE.svc:5000/config'}
    - {name: within, value: PT10M} # for each wait
    - {name: settle, value: PT6S} # SD-Core's network functions fetch a change within 5 s after it is applied
  definition: |
    document:
      dsl: 1.0.0
      namespace: aether
      name: slice-isolation
      version: 1.0.0
      title: Slice isolation
      summary: Deploys a user plane or a whole core for a slice that asks for isolation, and removes it with the slice.
      metadata:
        key: '[.step // .transaction, (.request // . | .target, .keys)] | tojson'
        on-failure: compensate
    schedule:
      on:
        any:
          - with:
              type: dev.trimtab.change
              path: /site/slice
              data: '[.before, .after] | any(.isolation != null) and (map({isolation, isolated, "own-addresses"}) | .[0] != .[1])'
    do:
      # Every change starts an instance, so that none is missed. It runs the step "reconcile", one at a time for each slice.
      - describe:
          input: {from: '. + .request'}
          set:
            step: '${ .step }'
            kind: '${ .kind }'
            request: '${ {target, keys, transaction} }'
            site: '${ "/" + entry("site"; .keys | {"site-id"}) }'
            slice: '${ "/" + entry("site"; .keys | {"site-id"}) + "/" + entry("slice"; .keys | {"slice-id"}) }'
            names:
              user-plane: '${ ["upf", .keys["slice-id"], .keys["site-id"], .target] | dnslabel }'
              core: '${ ["core", .keys["slice-id"], .keys["site-id"], .target] | dnslabel }'
          export: {as: .}
      - choose:
          switch:
            - toReconcile: {when: .step == "reconcile", then: reconcile}
            - toRemove: {when: .step == "remove", then: remove}
      - takeTurns:
          try:
            - runReconcile:
                run:
                  workflow: {namespace: aether, name: slice-isolation, version: 1.0.0, input: {step: reconcile, request: '${ .request }'}}
          catch:
            errors: {with: {type: 'https://serverlessworkflow.io/spec/1.0.0/errors/runtime', status: 409}}
            retry: {delay: PT2S, limit: {duration: PT2H}}
          then: end

      - reconcile:
          do:
            - readWish:
                call: trimtab.get
                with: {target: '${ $context.request.target }', path: '${ $context.slice }'}
                export: {as: '$context + {kind: .value.isolation, addresses: .value["own-addresses"], name: $context.names[.value.isolation // "none"]}'}
            - removeOthers:
                for: {each: other, in: '["user-plane", "core"] - [$context.kind]'}
                do:
                  - runRemove:
                      run:
                        workflow: {namespace: aether, name: slice-isolation, version: 1.0.0, input: {step: remove, kind: '${ $other }', request: '${ $context.request }'}}
            - finishUnlessWanted:
                if: $context.kind == null
                set: {done: true}
                then: end
            - readCluster:
                call: trimtab.get
                with: {target: '${ $context.request.target }', path: '${ $context.site + "/provisioned/cluster" }'}
                export:
                  as: >-
                    $context + {
                      cluster: (.value // $context.request.keys["site-id"]),
                      deployment: ("/" + entry("deployment"; {name: $context.name})),
                      endpoints: ($settings | {userPlaneAddress, userPlaneEndpoint, coreEndpoint} | map_values(gsub("NAMESPACE"; $context.name)))
                    } + if $context.kind == "core"
                      then {bundle: $settings.coreBundle, version: $settings.coreVersion, upf: "omec-user-plane.config.upf"}
                      else {bundle: $settings.userPlaneBundle, version: $settings.userPlaneVersion, upf: "config.upf"}
                    end
            - readRelease:
                call: trimtab.get
                with: {target: '${ $settings.lifecycle }', path: '${ "/" + entry("bundle"; {name: $context.bundle}) + "/release" }'}
                export: {as: '$context + {release: .value[0].name}'}
            - checkBundle:
                if: $context.release == null
                raise:
                  error: {type: 'https://trimtab.dev/problems/no-bundle', status: 404, title: No such bundle, detail: '${ "\($settings.lifecycle) has no bundle \($context.bundle)" }'}
            - chartValues:
                set:
                  values:
                    - {path: '${ $context.upf + ".access.ip" }', text: '${ $context.addresses.access }'}
                    - {path: '${ $context.upf + ".core.ip" }', text: '${ $context.addresses.core }'}
                    - {path: '${ $context.upf + ".cfgFiles.upf\\.jsonc.cpiface.ue_ip_pool" }', text: '${ $context.addresses["ue-pool"] }'}
                    - {path: 5g-control-plane.config.amf.ngapp.externalIp, text: '${ $context.addresses.amf }'}
                export: {as: '$context + {override: {release: $context.release, value: (.values | map(select(.text != null)))}}'}
            - readDeployment:
                call: trimtab.get
                with: {target: '${ $settings.lifecycle }', path: '${ $context.deployment }'}
                export: {as: '$context + {exists: (.value != null)}'}
            - deploy:
                if: $context.exists | not
                call: trimtab.set
                with:
                  comment: '${ "A \($context.kind) for the slice \($context.slice) of \($context.request.target)" }'
                  allow-effects: [take-over] # the namespace is named after the slice, so nobody else's release is in it
                  operations:
                    - target: '${ $settings.lifecycle }'
                      create: '${ $context.deployment }'
                      value: '${ $context | {bundle, version, cluster, namespace: .name, override: [.override], description: "For \(.slice) of \(.request.target)."} }'
                metadata:
                  compensate:
                    - removeAgain:
                        run:
                          workflow: {namespace: aether, name: slice-isolation, version: 1.0.0, input: {step: remove, kind: '${ $context.kind }', request: '${ $context.request }'}}
            - changeAddresses:
                if: $context.exists
                call: trimtab.set
                with:
                  comment: '${ "Addresses for the slice \($context.slice) of \($context.request.target)" }'
                  operations:
                    - target: '${ $settings.lifecycle }'
                      replace: '${ $context.deployment + "/" + entry("override"; {release: $context.release}) }'
                      value: '${ $context.override }'
                metadata:
                  compensate:
                    - oldAddresses:
                        call: trimtab.undo
                        with: {transaction: '${ .output.transaction }'}
            - awaitRelease:
                try:
                  - awaitHealth:
                      call: trimtab.require
                      with:
                        target: '${ $settings.lifecycle }'
                        path: '${ "/" + entry("cluster"; {name: $context.cluster}) + "/state" + $context.deployment }'
                        condition: .health == "ready" or .health == "failed"
                        within: '${ $settings.within }'
                catch:
                  errors: {with: {status: 408}}
                  do:
                    - readReason: # it goes with the pod
                        call: trimtab.get
                        with: {target: '${ $settings.lifecycle }', path: '${ "/" + entry("cluster"; {name: $context.cluster}) + "/state" + $context.deployment }', content: state}
            - checkRelease:
                if: .value.health != "ready"
                raise:
                  error:
                    type: https://trimtab.dev/problems/not-installed
                    status: 502
                    title: The chart cannot be installed
                    detail: '${ .value.message // "it is not ready after \($settings.within)" }'
            - readProxy:
                call: trimtab.get
                with: {target: '${ $context.request.target }', path: '${ $context.site + "/proxy" }'}
                export: {as: '$context + {via: (if .value then "://via-\(.value)@" else "://" end)}'}
            # The charts have no readiness probes, so ready pods prove nothing.
            - askUserPlane:
                call: trimtab.probe
                with: {target: '${ $context.request.target }', url: '${ $context.endpoints.userPlaneEndpoint | sub("://"; $context.via) }', within: '${ $settings.within }'}
            - askCore:
                if: $context.kind == "core"
                call: trimtab.probe
                with: {target: '${ $context.request.target }', url: '${ $context.endpoints.coreEndpoint + "/v1/network-slice" | sub("://"; $context.via) }', within: '${ $settings.within }'}
            - readSlice:
                call: trimtab.get
                with: {target: '${ $context.request.target }', path: '${ $context.slice }'}
            - point:
                call: trimtab.set
                with:
                  comment: '${ "The slice \($context.slice) uses its own \($context.kind)" }'
                  operations:
                    - target: '${ $context.request.target }'
                      update: '${ $context.site + "/" + entry("upf"; {"upf-id": $context.name}) }'
                      value: {address: '${ $context.endpoints.userPlaneAddress }', port: 8805, config-endpoint: '${ $context.endpoints.userPlaneEndpoint }'}
                    - target: '${ $context.request.target }'
                      update: '${ $context.slice }'
                      value:
                        upf: '${ $context.name }'
                        isolated: >-
                          ${ {
                            deployment: $context.name,
                            "shared-upf": (.value.upf | select(. != $context.name) // null),
                            "core-endpoint": (if $context.kind == "core" then $context.endpoints.coreEndpoint else null end)
                          } | with_entries(select(.value != null)) }
            - awaitSlice:
                call: trimtab.require
                with: {transaction: '${ .transaction }', within: '${ $settings.within }'}
            - settle:
                wait: '${ $settings.settle // "PT6S" }'
          then: end

      - remove:
          do:
            - readUse:
                call: trimtab.get
                with: {target: '${ $context.request.target }', path: '${ $context.slice }'}
                export: {as: '$context + {name: $context.names[$context.kind]}'}
            - pointBack:
                call: trimtab.set
                with:
                  comment: '${ "The slice \($context.slice) gives up its own \($context.kind)" }'
                  operations: >-
                    ${ .value as $slice | $slice.isolated["shared-upf"] as $shared | [
                      (select($slice.isolated.deployment == $context.name) | {delete: ($context.slice + "/isolated")}),
                      (select($slice.upf == $context.name)
                        | if $shared then {update: $context.slice, value: {upf: $shared}} else {delete: ($context.slice + "/upf")} end),
                      {delete: ($context.site + "/" + entry("upf"; {"upf-id": $context.name}))}
                    ] | map(. + {target: $context.request.target}) }
                export: {as: '$context + {transaction: (.transaction // $context.request.transaction)}'}
            - readExisting:
                call: trimtab.get
                with: {target: '${ $settings.lifecycle }', path: '${ "/" + entry("deployment"; {name: $context.name}) }'}
            - finishUnlessDeployed:
                if: .value == null
                set: {done: true}
                then: end
            # The adapter first deletes the slice at the core. The core goes also if that fails.
            - letAdapterFinish:
                try:
                  - awaitAdapter:
                      call: trimtab.require
                      with: {transaction: '${ $context.transaction }', within: '${ $settings.within }'}
                  - letCoreFetch:
                      wait: '${ $settings.settle // "PT6S" }'
                catch: {}
            - undeploy:
                call: trimtab.set
                with:
                  comment: '${ "The slice \($context.slice) of \($context.request.target) needs no \($context.kind)" }'
                  allow-effects: [uninstall]
                  operations:
                    - {target: '${ $settings.lifecycle }', delete: '${ "/" + entry("deployment"; {name: $context.name}) }'}
