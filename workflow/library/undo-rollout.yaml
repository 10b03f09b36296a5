# What `trimtab rollouts undo` runs. The server has it built in; apply a copy only to change its groups or steps.
target: system
path: /system/workflows/workflow[name=undo-rollout][version=1.0.0]
value:
  group: [operator]
  definition: |
    document:
      dsl: 1.0.0
      namespace: trimtab
      name: undo-rollout
      version: 1.0.0
      title: Undo of a rollout
      summary: Takes a finished rollout back, the last wave first. If a device fails, it stops. Start it with rollouts undo.
      metadata:
        key: .undoes // ""
    do:
      - plan:
          call: rollout.plan-change
          with: {}
          export: {as: .}
      - waves:
          for: {each: number, in: '[range(1; ($context.waves | length) + 1)]'}
          do:
            - undoWave:
                call: rollout.undo-wave
                with: {rollout: '${ $context }', wave: '${ $number }'}
                export: {as: $context + .}
            - awaitBack:
                call: rollout.await-back
                with: {rollout: '${ $context }'}
                export: {as: $context + .}
      - finish: # somebody may have skipped a step
          if: $context.wentBack and $context.wave == ($context.waves | length)
          set: {stage: done}
          export: {as: $context + .}
    output: {as: '$context | {skipped: (.skipped | keys), absent}'}
