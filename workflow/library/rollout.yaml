# What `trimtab rollout start` runs. The server has it built in; apply a copy only to change its groups, settings or steps.
target: system
path: /system/workflows/workflow[name=rollout][version=1.0.0]
value:
  group: [operator]
  setting:
    - {name: gateWithin, value: P7D} # how long an approval or a Jenkins job may take
    - {name: catchUpWithin, value: P30D} # how long skipped clusters have to catch up
  definition: |
    document:
      dsl: 1.0.0
      namespace: lifecycle
      name: rollout
      version: 1.0.0
      title: Rollout
      summary: Brings a version of a bundle to the clusters of a deployment, wave by wave. If too many fail, it goes back.
      metadata:
        key: .target + " " + .deployment
        on-failure: compensate
    input:
      schema:
        format: json
        document:
          type: object
          required: [target, deployment, version]
          properties:
            target: {type: string, title: Target, x-choose: targets}
            deployment: {type: string, title: Deployment, x-choose: /deployment}
            version: {type: string, title: Version}
            downgrade: {type: boolean, title: Allow a lower version}
    do:
      - plan:
          call: rollout.plan
          with: {request: '${ . }'}
          export: {as: .}
      - begin:
          set: '${ {sources} }'
          metadata:
            compensate:
              - goBack:
                  call: rollout.go-back
                  with: {rollout: '${ $context }'}
              - awaitBack:
                  call: rollout.await-back
                  with: {rollout: '${ $context }'}
      - checkSources:
          for: {each: source, in: .sources}
          do:
            - checkSource:
                call: source.check
                with: {target: '${ $context.target }', chart: '${ $source.chart }', version: '${ $source.version }'}
      - waves:
          for: {each: number, in: '[range(1; ($context.waves | length) + 1)]'}
          do:
            - startWave:
                call: rollout.start-wave
                with: {rollout: '${ $context }', wave: '${ $number }'}
                export: {as: $context + .}
            - soak:
                if: $context.problem == null
                call: rollout.soak
                with: {rollout: '${ $context }'}
                export: {as: $context + .}
            - stop:
                if: $context.problem != null
                raise:
                  error: {type: 'https://trimtab.dev/problems/rollout', status: 409, title: The rollout stopped, detail: '${ $context.problem }'}
            - approval:
                if: $context.gate.approval != null
                call: trimtab.approve
                with:
                  group: '${ $context.gate.approval.role // "operator" }'
                  question: '${ "Wave \($number) of \($context.waves | length) runs \($context.deployment) \($context.version). Go on?" }'
                  within: '${ $settings.gateWithin }'
            - condition:
                if: $context.gate.condition != null
                call: trimtab.require
                with:
                  target: '${ $context.gate.condition.target // $context.target }'
                  path: '${ $context.gate.condition.path }'
                  condition: . != null and tostring == $context.gate.condition.equals
                  within: '${ {seconds: $context.gate.timeout} }'
            - jenkins:
                if: $context.gate.jenkins != null
                call: jenkins.build
                with:
                  url: '${ $context.gate.jenkins.url }'
                  job: '${ $context.gate.jenkins.job }'
                  credentials: '${ $context.gate.jenkins.credentials }'
                  parameters: '${ $context.gate.jenkins.parameter // [] | from_entries }'
                  optional-parameters:
                    TRIMTAB_DEPLOYMENT: '${ $context.deployment }'
                    TRIMTAB_VERSION: '${ $context.version }'
                    TRIMTAB_WAVE: '${ $number }'
                  within: '${ $settings.gateWithin }'
      - finish:
          call: rollout.finish
          with: {rollout: '${ $context }'}
          export: {as: $context + .}
      - stop:
          if: $context.problem != null
          raise:
            error: {type: 'https://trimtab.dev/problems/rollout', status: 409, title: The rollout stopped, detail: '${ $context.problem }'}
      - stragglers:
          try:
            - catchUp:
                if: $context.stage == "catching-up"
                call: rollout.catch-up
                with: {rollout: '${ $context }', within: '${ $settings.catchUpWithin }'}
                export: {as: $context + .}
                then: catchUp
          catch: # the version is accepted by now, so nothing goes back
            do:
              - leaveBehind:
                  set: '${ {problem: ("clusters could not catch up: " + $error.detail)} }'
                  export: {as: $context + .}
    output: {as: '$context | {target, deployment, version, failed: (.failed | keys), skipped: (.skipped | keys)}'}
