# The endpoints of Aether's ROC. A fragment of the API; see docs/contributing/add-an-endpoint.md.
tags:
  - {name: aether, description: Operations for clients of Aether's ROC.}

paths:
  /targets:
    get:
      operationId: listTargetNames
      x-right: known
      x-cacheable: true
      tags: [aether]
      summary: List the names of the targets
      parameters: [{$ref: '#/components/parameters/change-set'}]
      responses:
        <<: *read
        '200':
          description: The targets that you may read.
          content:
            application/json:
              schema:
                type: array
                items:
                  title: TargetName
                  type: object
                  required: [name]
                  properties:
                    name: {type: string}
  /transactions:
    get:
      operationId: listAetherTransactions
      x-right: known
      x-cacheable: true
      tags: [aether]
      summary: List the newest 500 transactions, oldest first, in the format of Aether's ROC
      parameters:
        - name: before
          in: query
          description: Only transactions below this number. The header Link has the URL of the page before.
          schema: {type: integer, format: int64, minimum: 1}
      responses:
        <<: *read
        '200':
          description: The transactions that you may see.
          content:
            application/json:
              schema:
                type: array
                items:
                  title: AetherTransaction
                  type: object
                  required: [id, index, meta, status]
                  properties:
                    id: {type: string}
                    index: {type: integer, format: int64}
                    username: {type: string}
                    meta: {type: object}
                    status: {type: object, description: 'Its state is COMMITTED, APPLIED or FAILED.'}
                    details: {type: object}
  /sdcore/synchronize/{service}:
    parameters:
      - name: service
        in: path
        required: true
        description: Has no effect. Only the backends that the targets have are contacted.
        schema: {type: string}
    post:
      operationId: synchronizeAether
      x-right: administers
      x-cacheable: true
      tags: [aether]
      summary: Resend the configuration of all enterprises that you may change
      responses:
        <<: *read
        '200':
          description: It has begun.
          content:
            application/json:
              schema:
                title: AetherSynchronization
                type: object
                required: [response]
                properties:
                  response: {type: string}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /spec:
    get:
      operationId: getAetherSpec
      x-right: known
      tags: [aether]
      summary: Read this OpenAPI document at the path that Aether's ROC uses
      responses: &aether-document
        <<: *read-one
        '200':
          description: The document.
          content:
            application/json: {schema: {type: object}}
            application/yaml: {schema: {type: object}}
  /spec/{document}:
    parameters:
      - name: document
        in: path
        required: true
        description: The name that ROC has for it, such as aether-2.1.0-openapi3.yaml.
        schema: {type: string}
    get:
      operationId: getAetherDocument
      x-right: known
      tags: [aether]
      summary: Read the document of a version of the model aether
      responses: *aether-document
  /aether-roc-api:
    patch:
      operationId: patchAether
      x-right: known
      tags: [aether]
      summary: Change many objects of several enterprises, in the form that clients of Aether send
      parameters: *transaction-options
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/AetherPatch'}}
      responses: *change

components:
  schemas:
    AetherPatch:
      type: object
      additionalProperties: false
      properties:
        default-target: {type: string}
        Updates: {type: object, description: 'Objects by their node and version, such as site-2.1.0.'}
        Deletes: {type: object, description: 'The objects to delete, in the same form as the updates.'}
        Extensions: {type: object}
