target: system
path: /system/workflows/workflow[name=gold-class][version=1.0.0]
value:
  group: [operator]
  definition: |
    document: {dsl: 1.0.0, namespace: example, name: gold-class, version: 1.0.0}
    do:
      - ask:
          call: trimtab.approve
          with: {group: administrator, question: '${ "Add class " + .name + "?" }', within: P3650D}
          output: {as: '{name: $input.name}'}
      - write:
          call: trimtab.set
          with:
            operations:
              - {target: acme, update: '${ "/traffic-class[traffic-class-id=" + .name + "]" }', value: {qci: 4}}
