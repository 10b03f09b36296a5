# What `--rollout` runs. The server has it built in; apply a copy only to change its groups, settings or steps.
target: system
path: /system/workflows/workflow[name=change-rollout][version=1.0.0]
value:
  group: [operator]
  setting:
    - {name: gateWithin, value: P7D} # how long an approval or a Jenkins job may take
    - {name: catchUpWithin, value: P30D} # how long skipped targets have to catch up
  definition: |
    document:
      dsl: 1.0.0
      namespace: trimtab
      name: change-rollout
      version: 1.0.0
      title: Rollout of a change
      summary: Brings a change or a new template to many targets, wave by wave. If too many fail, it goes back. Start it with --rollout.
      metadata:
        key: .service // ""
        on-failure: compensate
    do:
      - plan:
          call: rollout.plan-change
          with: {}
          export: {as: .}
      - begin:
          set: '${ {} }'
          metadata:
            compensate:
              - awaitBack:
                  call: rollout.await-back
                  with: {rollout: '${ $context }'}
                  export: {as: $context + .}
      - waves:
          for: {each: number, in: '[range(1; ($context.waves | length) + 1)]'}
          do:
            - startWave:
                call: rollout.start-wave
                with: {rollout: '${ $context }', wave: '${ $number }'}
                export: {as: $context + .}
                metadata:
                  compensate:
                    - goBack:
                        call: rollout.go-back
                        with: {rollout: '${ $context }', transaction: '${ .output.transaction }'}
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
                  question: '${ "Wave \($number) of \($context.waves | length) has \($context.deployment). Go on?" }'
                  within: '${ $settings.gateWithin }'
            - condition:
                if: $context.gate.condition != null
                call: trimtab.require
                with:
                  target: '${ $context.gate.condition.target }'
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
            - settle:
                call: rollout.settle
                with: {rollout: '${ $context }'}
                export: {as: $context + .}
            - again:
                if: $context.stage == "catching-up" and $context.problem == null
                set: '${ {} }'
                then: catchUp
          catch: # the change is accepted by now, so nothing goes back
            do:
              - leaveBehind:
                  set: '${ {problem: ("targets could not catch up: " + $error.detail)} }'
                  export: {as: $context + .}
    output: {as: '$context | {failed: (.failed | keys), skipped: (.skipped | keys), absent}'}
