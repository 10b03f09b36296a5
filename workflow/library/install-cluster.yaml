# Starts the CI job that installs Kubernetes when a cluster's machines are ready: ./trimtab apply -f workflow/library/install-cluster.yaml
target: system
path: /system/workflows/workflow[name=install-cluster][version=1.0.0]
value:
  group: [operator]
  setting:
    - {name: jenkins, value: 'https://jenkins.example.org'}
    - {name: job, value: install-kubernetes} # with the parameters SITE and CLUSTER
    - {name: credentials, value: jenkins}
    - {name: within, value: PT4H} # for each machine, and again for the job
  definition: |
    document:
      dsl: 1.0.0
      namespace: provisioning
      name: install-cluster
      version: 1.0.0
      title: Install a cluster
      summary: Waits until all machines of a cluster are ready, then runs the Jenkins job that installs Kubernetes.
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
      - readNodes:
          call: trimtab.get
          with: {target: '${ .target }', path: '${ "/" + entry("site"; {name: .site}) }'}
          output:
            as: >-
              (.value // {}) as $site | [($site.device // [])[].name] as $devices
              | $input + {places: [($site.cluster // [])[] | select(.name == $input.cluster) | (.node // [])[].name as $name
                | (if any($devices[]; . == $name) then "device" else "virtual-machine" end) as $list
                | {target: $input.target, path: ("/" + entry("site"; {name: $input.site}) + "/" + entry($list; {name: $name}) + "/installation")}]}
      - checkNodes:
          if: .places == []
          raise:
            error: {type: 'https://trimtab.dev/problems/not-found', status: 404, title: 'The site has no such cluster, or the cluster has no nodes'}
      - awaitEach: # so that the instance names the machine that it waits for
          for: {each: machine, in: .places}
          do:
            - awaitMachine:
                call: trimtab.require
                with: {places: '${ [$machine] }', condition: .status == "ready", within: '${ $settings.within }'}
          output: {as: $input}
      - awaitAllAtOnce:
          call: trimtab.require
          with: {places: '${ .places }', condition: .status == "ready", within: '${ $settings.within }'}
          output: {as: '$input | {site, cluster}'}
      - install:
          call: jenkins.build
          with:
            url: '${ $settings.jenkins }'
            job: '${ $settings.job }'
            credentials: '${ $settings.credentials }'
            parameters: {SITE: '${ .site }', CLUSTER: '${ .cluster }'}
            within: '${ $settings.within }'
