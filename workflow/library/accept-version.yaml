# Checks a component's source repository, then adds the version to its chart: ./trimtab apply -f workflow/library/accept-version.yaml
target: system
path: /system/workflows/workflow[name=accept-version][version=1.0.0]
value:
  group: [operator]
  definition: |
    document:
      dsl: 1.0.0
      namespace: lifecycle
      name: accept-version
      version: 1.0.0
      title: Accept a version
      summary: Adds a version to a chart if its tag has the same number in the file VERSION, and the number has not gone backwards.
    input:
      schema:
        format: json
        document:
          type: object
          required: [target, chart, version]
          properties:
            target: {type: string, title: Target, x-choose: targets}
            chart: {type: string, title: Chart, x-choose: /chart}
            version: {type: string, title: Version}
            provides: {type: array, title: APIs that it provides, items: {type: string}}
            needs: {type: array, title: APIs that it needs, items: {type: string}}
    do:
      - check:
          call: source.check
          with: {target: '${ .target }', chart: '${ .chart }', version: '${ .version }'}
          output: {as: $input + .}
      - add:
          call: trimtab.set
          with:
            comment: '${ "Chart \(.chart) \(.version), from commit \(.commit)" }'
            operations:
              - target: '${ .target }'
                update: '${ "/" + entry("chart"; {name: .chart}) + "/" + entry("version"; {version}) }'
                value: '${ {version, provides, needs} | with_entries(select(.value != null)) }'
          output: {as: '{commit: $input.commit, transaction}'}
