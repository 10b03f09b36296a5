# From ready machines to a registered cluster; needs register-cluster.yaml too: ./trimtab apply -f workflow/library/install-cluster.yaml
target: system
path: /system/workflows/workflow[name=install-cluster][version=1.0.0]
value:
  group: [operator]
  setting:
    - {name: jenkins, value: 'https://jenkins.example.org'}
    - {name: job, value: install-kubernetes} # with the parameters SITE, CLUSTER and TRIMTAB_RUN
    - {name: credentials, value: jenkins}
    - {name: within, value: PT4H} # for each machine, and again for the job
    - {name: answer_within, value: PT10M} # for the Config Repo, and again for the new cluster
  definition: |
    document:
      dsl: 1.0.0
      namespace: provisioning
      name: install-cluster
      version: 1.0.0
      title: Install a cluster
      summary: Waits for a cluster's machines, runs the Jenkins job that installs Kubernetes, and registers the cluster when it answers.
      metadata:
        key: .target + " " + .site + " " + .cluster
    input:
      schema:
        format: json
        document:
          type: object
          required: [target, site, cluster]
          properties:
            target: {type: string, title: Target, x-choose: targets}
            site: {type: string, title: Site, x-choose: /site}
            cluster: {type: string, title: Cluster}
    do:
      - findNodes:
          try:
            - readNodes:
                call: trimtab.get
                with: {target: '${ .target }', path: '${ "/" + entry("site"; {name: .site}) }'}
                output:
                  as: >-
                    (.value // {}) as $site | [($site.device // [])[].name] as $devices | ("/" + entry("site"; {name: $input.site})) as $at
                    | [($site.cluster // [])[] | select(.name == $input.cluster)][0] as $cluster
                    | $input + {path: ($at + "/" + entry("cluster"; {name: $input.cluster})), inCloud: ($cluster.installer == "cloud"),
                      places: [($cluster.node // [])[].name as $name | (if any($devices[]; . == $name) then "device" else "virtual-machine" end) as $list
                        | {target: $input.target, path: ($at + "/" + entry($list; {name: $name}) + "/installation")}]}
                export: {as: '{target, site, cluster, path}'}
            - checkNodes:
                if: .places == [] and (.inCloud | not)
                raise:
                  error: {type: 'https://trimtab.dev/problems/not-found', status: 404, title: 'The site has no such cluster, or the cluster has no nodes'}
          catch: {retry: {limit: {attempt: {count: 1}}}} # here and below: "workflows retry" repeats the whole list, and nothing before it
      - awaitEach: # so that the instance names the machine that it waits for
          for: {each: machine, in: .places}
          do:
            - awaitMachine:
                call: trimtab.require
                with: {places: '${ [$machine] }', condition: .status == "ready", within: '${ $settings.within }'}
          output: {as: $input}
      - awaitAllAtOnce:
          if: .places != []
          call: trimtab.require
          with: {places: '${ .places }', condition: .status == "ready", within: '${ $settings.within }'}
      - runJob:
          try:
            - readRevision:
                call: trimtab.get
                with: {target: '${ $context.target }', path: '${ $context.path + "/name" }'}
                export: {as: '$context + {revision}'}
            - awaitConfigRepo: # the job must not find older files
                call: trimtab.require
                with:
                  target: system
                  path: '${ "/system/targets/" + entry("target"; {name: $context.target}) }'
                  condition: >-
                    .state as $state | all(.connection + {name: "default"}, (.backend // [])[] | select(.adapter == "config-repo");
                      .name as $name | ([($state.backend // [$state + {name: $name}])[] | select(.name == $name)][0]["applied-revision"] // 0 | tonumber) >= $context.revision)
                  within: '${ $settings.answer_within }'
            - install:
                call: jenkins.build
                with:
                  url: '${ $settings.jenkins }'
                  job: '${ $settings.job }'
                  credentials: '${ $settings.credentials }'
                  parameters: {SITE: '${ $context.site }', CLUSTER: '${ $context.cluster }'}
                  run: '${ $workflow.id }'
                  within: '${ $settings.within }'
                export: {as: '$context + {build: .}'}
          catch: {retry: {limit: {attempt: {count: 1}}}}
      - readApiServer:
          call: trimtab.get
          with: {target: '${ $context.target }', path: '${ $context.path + "/api-server" }'}
      - endWithoutApiServer: # register-cluster starts by itself when an address is added
          if: .value == null
          set: {done: true}
          then: end
      - reachCluster:
          try:
            - awaitCluster:
                try:
                  - awaitAnswer:
                      call: trimtab.require
                      with: {target: '${ $context.target }', path: '${ $context.path + "/state" }', condition: .reachable == true, within: '${ $settings.answer_within }'}
                catch:
                  errors: {with: {status: 408}}
                  do:
                    - readReason:
                        call: trimtab.get
                        with: {target: '${ $context.target }', path: '${ $context.path + "/state/message" }', content: state}
                    - checkAnswer:
                        raise:
                          error:
                            type: https://trimtab.dev/problems/no-answer
                            status: 504
                            title: The job has succeeded, but the cluster does not answer
                            detail: '${ .value // "nothing has asked it; its target needs a backend with the adapter kubernetes" }'
          catch: {retry: {limit: {attempt: {count: 1}}}}
      - register:
          try:
            - runRegisterCluster:
                run:
                  workflow: {namespace: provisioning, name: register-cluster, version: 1.0.0, input: {target: '${ $context.target }', path: '${ $context.path }', isCalled: true}}
            - checkRegistration:
                if: .problem != null
                raise:
                  error: {type: 'https://trimtab.dev/problems/not-registered', status: 424, title: 'The cluster answers, but is not registered', detail: '${ .problem }'}
          catch: {retry: {limit: {attempt: {count: 1}}}}
    output: {as: $context.build}
