# One change at many places, in waves: ./trimtab apply -f workflow/library/rolling-change.yaml
target: system
path: /system/workflows/workflow[name=rolling-change][version=1.1.0]
value:
  group: [operator]
  setting:
    - {name: soak, value: PT5M} # how long each wave has to be healthy before the next one
    - {name: within, value: PT15M} # how long a wave has to become so
    - {name: maxAbsent, value: 10%} # how many places may be on devices that do not answer: a number, or a share
  definition: |
    document:
      dsl: 1.0.0
      namespace: trimtab
      name: rolling-change
      version: 1.1.0
      title: Rolling change
      summary: Makes one change at 10 % of the places, then at 25 %, then at the rest. If a wave is not healthy, everything is as before.
      metadata:
        on-failure: compensate
    input:
      schema:
        format: json
        document:
          type: object
          required: [places, value]
          properties:
            places:
              type: array
              title: Places
              description: In this order
              items:
                type: object
                required: [target, path]
                properties:
                  target: {type: string, title: Target, x-choose: targets}
                  path: {type: string, title: Path}
                  health: {type: string, title: What has to be healthy, description: A path; in place of the one below}
            value: {title: New value, description: Each place gets it}
            health:
              type: object
              title: Healthy if
              description: Without it, each wave only waits
              required: [condition]
              properties:
                path: {type: string, title: Path, description: Below each place}
                condition: {type: string, title: Condition, description: In jq}
    do:
      - plan:
          call: rollout.plan-places
          with:
            request: '${ . }'
            soak: '${ $settings.soak }'
            within: '${ $settings.within }'
            max-absent: '${ $settings.maxAbsent // "10%" }'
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
      - finish:
          call: rollout.finish
          with: {rollout: '${ $context }'}
          export: {as: $context + .}
      - stop:
          if: $context.problem != null
          raise:
            error: {type: 'https://trimtab.dev/problems/rollout', status: 409, title: The rollout stopped, detail: '${ $context.problem }'}
    output: {as: '$context | {places, waves: (.waves | length), absent}'}
