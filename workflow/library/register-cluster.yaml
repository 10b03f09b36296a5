# A provisioned cluster whose API server answers appears in lifecycle: ./trimtab apply -f workflow/library/register-cluster.yaml
target: system
path: /system/workflows/workflow[name=register-cluster][version=1.0.0]
value:
  group: [operator]
  setting:
    - {name: lifecycle, value: edge} # the target of the model lifecycle that gets the clusters
  definition: |
    document:
      dsl: 1.0.0
      namespace: provisioning
      name: register-cluster
      version: 1.0.0
      title: Register cluster
      summary: Adds a provisioned cluster to lifecycle when its API server answers, and keeps its labels and address the same there.
      metadata:
        key: '[.transaction, .target, .path] | tojson'
    schedule:
      on:
        any:
          - with: {type: dev.trimtab.state, path: /site/cluster/state, data: .after.reachable == true}
          - with:
              type: dev.trimtab.change
              path: /site/cluster
              data: .before != null and .after != null and (.before["label"] != .after["label"] or .before["api-server"] != .after["api-server"])
    input:
      from: >-
        {target, isCalled, hadProxy: (.before["api-server"].proxy != null), former: [(.before["label"] // [])[].name]}
        + (.path | capture("site\\[name=(?<site>[^\\]]+)\\]/cluster\\[name=(?<cluster>[^\\]]+)\\]"))
        | . + {there: ("/" + entry("cluster"; {name: .cluster}))}
    do:
      - registerOrReport:
          try:
            - register:
                try:
                  - readRegistered:
                      call: trimtab.get
                      with: {target: '${ $settings.lifecycle }', path: '${ .there }'}
                      output: {as: '$input + {registered: .value, revision}'}
                  - readProvisioned:
                      call: trimtab.get
                      with: {target: '${ .target }', path: '${ "/" + entry("site"; {name: .site}) + .there }', content: all}
                      output: {as: '$input + {provisioned: (.value // {} | {labels: (.["label"] // []), server: .["api-server"], reachable: .state.reachable})}'}
                  - write: # a cluster of this name that somebody has added by hand stays as it is
                      if: >-
                        if .registered == null then .provisioned.reachable == true
                        else .registered.provisioned == {target, site, cluster} and .provisioned.server != null end
                      call: trimtab.set
                      with:
                        comment: '${ "Cluster " + .cluster + " of site " + .site }'
                        expected: '${ {($settings.lifecycle): .revision} }'
                        operations: >-
                          ${ .there as $there | $settings.lifecycle as $lifecycle
                          | [(.former - [.provisioned.labels[].name])[] | {target: $lifecycle, delete: ($there + "/" + entry("label"; {name: .}))}]
                          + [select(.hadProxy and .provisioned.server.proxy == null) | {target: $lifecycle, delete: ($there + "/proxy")}]
                          + [{target: $lifecycle, update: $there, value: ({"label": .provisioned.labels, provisioned: {target, site, cluster}}
                              + (if .registered.method == "fleet" then {} else
                                  .provisioned.server | {"api-server": .url, credentials, proxy} | with_entries(select(.value != null)) end))}] }
                      output: {as: '$input + {transaction}'}
                  - checkWritten:
                      if: .isCalled and (has("transaction") | not)
                      raise:
                        error:
                          type: https://trimtab.dev/problems/not-registered
                          status: 424
                          detail: '${ if .provisioned.reachable then $settings.lifecycle + " has another cluster of this name" else "it no longer answers" end }'
                catch: # somebody else has changed lifecycle meanwhile
                  errors: {with: {type: 'https://serverlessworkflow.io/spec/1.0.0/errors/runtime', status: 409}}
                  retry: {jitter: {from: PT0.05S, to: PT0.5S}, backoff: {exponential: {}}, limit: {attempt: {count: 12}}}
          catch: # install-cluster fails in place of this instance, so that it can be retried there
            when: $workflow.input.isCalled == true
            do:
              - report:
                  set: {problem: '${ $error.detail // $error.title }'}
    output: {as: 'if .problem then {problem} else {site, cluster, transaction} end'}
