# Models and OpenAPI documents. A fragment of the API; see docs/contributing/add-an-endpoint.md.
paths:
  /api/v1/models:
    get:
      operationId: listModels
      x-right: known
      x-cacheable: true
      tags: [models]
      summary: List the models
      responses:
        <<: *read
        '200':
          description: The models, by name and version.
          content:
            application/json:
              schema:
                title: ModelList
                type: object
                required: [models]
                properties:
                  models: {type: array, items: {$ref: '#/components/schemas/Model'}}
                  loading: {type: array, items: {type: string}, description: Large models that are still being loaded.}
  /api/v1/models/{model}/{version}:
    parameters: &model
      - name: model
        in: path
        required: true
        description: Name of the model.
        schema: {type: string, pattern: '^[a-z][a-z0-9\-]{0,62}$'}
      - name: version
        in: path
        required: true
        description: Its version.
        schema: {type: string, pattern: '^[0-9]{1,9}\.[0-9]{1,9}\.[0-9]{1,9}$'}
    get:
      operationId: getModel
      x-right: known
      x-cacheable: true
      tags: [models]
      summary: Read a model's details and status
      responses:
        <<: *read-one
        '200':
          description: The model, with its state where you may read that.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Model'}}
    put:
      operationId: addModel
      x-right: conditional
      tags: [models]
      summary: Add a model
      parameters: *transaction-options
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/ModelSource'}}
      responses:
        <<: *change
        '201': {$ref: '#/components/responses/Created'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
    delete:
      operationId: removeModel
      x-right: known
      tags: [models]
      summary: Remove a model that no target uses
      parameters: *transaction-options
      responses: *change
  /api/v1/models/{model}/{version}/schema:
    parameters: *model
    get:
      operationId: getSchema
      x-right: known
      x-cacheable: true
      tags: [models]
      summary: Read the JSON schema of one node, to draw a form
      parameters:
        - name: path
          in: query
          description: Path of the node without keys, such as /site/slice; the root when left out.
          schema: {type: string}
      responses:
        <<: *read-one
        '200':
          description: The schema. It includes containers below the node in full, and lists only by name.
          content:
            application/json: {schema: {$ref: '#/components/schemas/NodeSchema'}}
  /api/v1/models/{model}/{version}/nodes:
    parameters: *model
    get:
      operationId: findNodes
      x-right: known
      x-cacheable: true
      tags: [models]
      summary: Find the nodes of a model by words in their paths
      parameters:
        - {name: q, in: query, description: At most 10 words., schema: {type: string, maxLength: 1024}}
        - name: kind
          in: query
          description: >-
            A leaf is any that is not secret, and a value is one that is no key either. A setting is a configurable value, and a measurement
            a number or boolean of the state. Configuration is any configurable node but a key.
          schema: {type: string, enum: [configuration, setting, measurement, value, leaf], default: configuration}
        - {name: limit, in: query, description: How many at most., schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        <<: *read-one
        '200':
          description: The nodes, the upper levels first.
          content:
            application/json:
              schema:
                title: FoundNodes
                type: object
                required: [nodes, more]
                properties:
                  more: {type: boolean}
                  nodes:
                    type: array
                    items:
                      title: FoundNode
                      type: object
                      required: [path, description, has-members, keys]
                      properties:
                        path: {type: string}
                        title: {type: string, description: Where a hint gives it one.}
                        description: {type: string}
                        has-members: {type: boolean}
                        keys: {type: array, items: {type: string}, description: The paths of the keys of the lists above it.}
  /api/v1/models/{model}/{version}/yang/{module}:
    parameters:
      - name: model
        in: path
        required: true
        description: Name of the model.
        schema: {type: string}
      - name: version
        in: path
        required: true
        description: Its version.
        schema: {type: string}
      - name: module
        in: path
        required: true
        description: Name of a module or submodule, with or without its revision.
        schema: {type: string}
    get:
      operationId: getYang
      x-right: known
      tags: [models]
      summary: Read the text of a module
      responses:
        <<: *read-one
        '200':
          description: The module.
          content:
            application/yang: {schema: {type: string}}
  /openapi:
    get:
      operationId: listDocuments
      x-right: known
      x-cacheable: true
      tags: [documents]
      summary: List the OpenAPI documents
      responses:
        <<: *read
        '200':
          description: The documents. A large model has several.
          content:
            application/json:
              schema:
                title: DocumentList
                type: object
                required: [documents]
                properties:
                  documents:
                    type: array
                    items:
                      title: Document
                      type: object
                      required: [name, title, url]
                      properties:
                        name: {type: string}
                        title: {type: string}
                        url: {type: string, format: uri-reference}
  /openapi/{model}/{document}:
    parameters:
      - name: model
        in: path
        required: true
        description: Name of a model, or api for this document.
        schema: {type: string}
      - name: document
        in: path
        required: true
        description: Name of the document, such as v2.1.x.json, or with yaml at its end.
        schema: {type: string}
    get:
      operationId: getDocument
      x-right: known
      x-route: /openapi/{model}/<document>
      tags: [documents]
      summary: Read an OpenAPI document
      responses:
        <<: *read-one
        '200':
          description: The document.
          content:
            application/json: {schema: {type: object}}
            application/yaml: {schema: {type: object}}

components:
  schemas:
    Model:
      type: object
      required: [name, version, title, openapi, modules]
      properties:
        name: {type: string}
        version: {type: string}
        title: {type: string}
        openapi: {type: string, format: uri-reference, description: Its OpenAPI document; of a large model the first one.}
        modules:
          type: array
          items:
            title: ModelModule
            type: object
            required: [name, revision, namespace, yang]
            properties:
              name: {type: string}
              revision: {type: string}
              namespace: {type: string}
              yang: {type: string, format: uri-reference, description: Where its text is.}
        state:
          type: object
          description: The status of the model's plugin.
    ModelSource:
      type: object
      description: The entry of the model in the configuration of the target system, whose document describes it in full.
      required: [source]
      properties:
        title: {type: string, description: One line for people.}
        source:
          type: array
          minItems: 1
          items:
            title: SourceFile
            type: object
            required: [file-name, text]
            properties:
              file-name: {type: string, description: 'Such as lamp.yang.'}
              text: {type: string}
              implemented: {type: boolean, description: 'Whether the module has nodes; otherwise it is there to be imported from.'}
    NodeSchema:
      type: object
      description: A JSON schema (2020-12) with members that begin with x-yang-. docs/reference/rest.md lists them.
      properties:
        title: {type: string, description: What people call the node.}
        x-hint: {$ref: '#/components/schemas/Hint'}
        x-menu:
          type: array
          description: 'Of the root: the nodes that make the menu, in their order.'
          items: {$ref: '#/components/schemas/MenuHint'}
    Hint:
      type: object
      description: How a node is displayed.
      properties: &hint
        plural: {type: string, description: The plural of the node's display name.}
        icon: {type: string, enum: [place, flow, group, device, card, antenna, application, template, gauge]}
        menu: {type: integer, description: 'Its place in the menu, from above.'}
        first: {type: array, items: {type: string}, description: Members that come first.}
        column: {type: array, items: {type: string}, description: 'Of a list: the members that its table shows.'}
        left: {type: string, description: A list in the entry that is drawn to its left.}
        right: {type: string, description: A list in the entry that is drawn to its right.}
        template: {type: string, description: 'For a list, the list whose entries are templates for a new entry.'}
        guide: {type: object, additionalProperties: true, description: 'Of a list: a short form that makes an entry with all that it needs. See /system/hints/hint/guide.'}
        setup: {type: array, items: {type: string}, description: 'Of the root: the lists whose guides lead through an empty target.'}
        adapter: {type: string, description: 'Of the root: the adapter that the setup gives a new target.'}
    MenuHint:
      type: object
      required: [path, isList]
      properties:
        <<: *hint
        title: {type: string, description: What people call the node.}
        path: {type: string, description: 'Its path without keys, such as /site/slice.'}
        isList: {type: boolean}
