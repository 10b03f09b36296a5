# Questions over many targets. A fragment of the API; see docs/contributing/add-an-endpoint.md.
paths:
  /api/v1/rows:
    get:
      operationId: askTargets
      x-right: known
      tags: [data]
      summary: Find the entries of many targets that match a filter
      description: Reads the configuration and the last reported state, with defaults. Targets whose model lacks the path are skipped. The query is refused if it fits none of the selected targets' models.
      parameters:
        - {$ref: '#/components/parameters/selector'}
        - {name: path, in: query, required: true, description: 'A list, such as /interfaces/interface; or a container, or /.', schema: {type: string, maxLength: 1024}}
        - {name: filter, in: query, description: 'As for a list, such as `config/mtu != 9000`.', schema: {type: string, maxLength: 2000}}
        - {name: fields, in: query, description: 'Up to 50 leaves, with commas between them. Those of the filter when left out. A leaf with `?` after it stays empty in a model that lacks it.', schema: {type: string}}
        - {name: search, in: query, description: 'Words that each row must have, in the name of its target, its keys or its values. Case does not count. A number of up to four digits is found whole, or inside a range such as 25..35.', schema: {type: string, maxLength: 200}}
        - {name: count, in: query, description: 'With false, a page asks only the targets that fill it. It has no `count` and `targets`, and `unchecked` is about those targets.', schema: {type: boolean}}
        - {name: defaults, in: query, description: 'With false, a column is empty where its leaf only has its default. The filter still sees defaults.', schema: {type: boolean}}
        - {name: devices, in: query, description: 'Reads the configuration from the devices now, and stores nothing.', schema: {type: boolean}}
        - {name: archive, in: query, description: 'Answers from the newest archived version of each device, and reads none.', schema: {type: boolean}}
        - {$ref: '#/components/parameters/rows-limit'}
        - {$ref: '#/components/parameters/rows-cursor'}
        - {$ref: '#/components/parameters/rows-format'}
      responses:
        <<: *read-one
        '200':
          description: The rows, by target and path. The entries of an ordered list keep their order.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Rows'}}
            text/csv: {schema: {type: string}}
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
  /api/v1/data:
    get:
      operationId: getSelectedData
      x-right: known
      tags: [data]
      summary: Read one node of many targets
      description: Each target has the value or the problem that a read of that target alone would give. A page ends early after 8 MiB or two seconds, so go on until there is no `next`.
      parameters:
        - {$ref: '#/components/parameters/selector'}
        - {$ref: '#/components/parameters/path'}
        - {$ref: '#/components/parameters/depth'}
        - {$ref: '#/components/parameters/content'}
        - {$ref: '#/components/parameters/defaults'}
        - {name: ordered, in: query, description: 'Also sorts the inner lists by their keys, unless the user orders them.', schema: {type: boolean, default: false}}
        - {name: limit, in: query, description: The most targets in a page., schema: {type: integer, minimum: 1, maximum: 10000, default: 10000}}
        - {$ref: '#/components/parameters/rows-cursor'}
      responses:
        <<: *read-one
        '200':
          description: The targets, by name.
          content:
            application/json:
              schema:
                title: SelectedData
                type: object
                required: [targets]
                properties:
                  targets:
                    type: array
                    items:
                      title: TargetData
                      type: object
                      required: [target]
                      properties:
                        target: {type: string}
                        value: {$ref: '#/components/schemas/Value'}
                        warnings: {type: array, description: 'What the value lacks, such as state that a device has not given.', items: {type: string}}
                        problem: {$ref: '#/components/schemas/ApiProblem'}
                  next: {type: string, description: The `cursor` of the next page; left out on the last.}
  /api/v1/overview:
    get:
      operationId: getOverview
      x-right: known
      tags: [targets]
      summary: Count the targets and their objects by health
      description: Counts only what you may read, from the state that was reported last. The hints of a model name its figures.
      parameters:
        - {name: target, in: query, description: Only this target., schema: {type: string}}
      responses:
        <<: *read-one
        '200':
          description: The kinds of targets; those with figures first.
          content:
            application/json:
              schema:
                title: Overview
                type: object
                required: [kinds]
                properties:
                  faults:
                    description: The entries of figures that should work and do not.
                    type: array
                    items:
                      title: FigureFault
                      type: object
                      required: [text, count, model, figure, health]
                      properties:
                        text: {type: string, description: 'For people, such as `1 port down on leaf-2`.'}
                        count: {type: integer}
                        model: {type: string}
                        figure: {type: string, description: The path of the figure.}
                        health: {type: string, description: The title of the entries' health.}
                        target: {type: string, description: 'The target that has all of these entries, if it is among the listed targets.'}
                  sites:
                    description: At most 8 values of the label `site`. The sites with a target in trouble come first.
                    type: array
                    items:
                      title: SiteStatus
                      type: object
                      required: [name, count, health, sync]
                      properties:
                        name: {type: string}
                        count: {type: integer}
                        health: {type: object, additionalProperties: {type: integer}}
                        sync: {type: object, additionalProperties: {type: integer}}
                  siteCount: {type: integer}
                  sandbox: {type: string, description: The first target with the label `sandbox=true`. The portal offers a first change there.}
                  kinds:
                    type: array
                    items:
                      title: TargetKind
                      type: object
                      required: [model, count, sync, figures, targets]
                      properties:
                        model: {type: string}
                        version: {type: string, description: Version of the model.}
                        name: {type: string, description: 'What hints call such targets, such as Enterprises.'}
                        count: {type: integer}
                        sync:
                          description: The number of targets for each value of `sync`.
                          type: object
                          additionalProperties: {type: integer}
                        health: {type: object, description: The number of targets for each value of `health`., additionalProperties: {type: integer}}
                        devices: {type: boolean, description: 'Whether the model has ports, or one of the targets is connected by an address.'}
                        ports: {type: string, description: The path of the model's list of ports.}
                        figures: {type: array, description: The figures of all targets of this kind together., items: {$ref: '#/components/schemas/Figure'}}
                        targets:
                          description: At most 8, by name. Those that are unhealthy or not in sync are chosen first.
                          type: array
                          items:
                            title: TargetFigures
                            type: object
                            required: [name, sync, figures]
                            properties:
                              name: {type: string}
                              description: {type: string}
                              health: {type: string, description: As in the list of targets.}
                              sync: {type: string, description: 'Its `state.sync`, `partly-in-effect`, or `unknown` if you may not read that.'}
                              figures: {type: array, items: {$ref: '#/components/schemas/Figure'}}

components:
  schemas:
    Figure:
      type: object
      required: [title, path]
      properties:
        title: {type: string}
        path: {type: string, description: 'A list, or a leaf whose sum is in the history of dials.'}
        unknown: {type: integer, description: 'Of a list: its entries whose health is not known.'}
        uncounted: {type: integer, description: 'Of a list: the targets whose entries are not known, or hidden from you.'}
        counts:
          description: 'Of a list: its entries by health.'
          type: array
          items:
            title: HealthCount
            type: object
            required: [title, tone, count]
            properties:
              title: {type: string}
              tone: {type: string, enum: [good, waiting, bad, neutral, unused]}
              count: {type: integer}
    Rows:
      type: object
      required: [columns, rows]
      properties:
        columns: {type: array, items: {type: string}}
        rows:
          type: array
          items:
            title: Row
            type: object
            required: [target, path, values]
            properties:
              target: {type: string}
              path: {type: string}
              values: {type: object, additionalProperties: {type: string}, description: 'By column; without those that have no value. Several values have commas between them.'}
              since: {type: string, format: date-time, description: When a compliance rule found it first.}
        count: {type: integer, description: 'On the first page: how many rows all pages have.'}
        targets: {type: integer, description: 'On the first page: how many targets were asked.'}
        unchecked:
          type: array
          description: 'On the first page: the targets for which the answer is missing or incomplete. With `devices`, later pages have their own.'
          items:
            title: UncheckedTargets
            type: object
            required: [reason, targets]
            properties:
              reason: {type: string}
              targets: {type: array, items: {type: string}}
              stored: {type: boolean, description: 'True if the answer is complete for the stored configuration, and only the device may have more.'}
        next: {type: string, description: The `cursor` of the next page; left out on the last.}
        oldest: {type: string, format: date-time, description: 'Of an answer from the archive: the earliest of the times at which its devices were last read.'}
