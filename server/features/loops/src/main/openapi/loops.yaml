# Control loops. A fragment of the API; see docs/contributing/add-an-endpoint.md.
tags:
  - {name: loops, description: Programs that change settings inside guard rails.}

paths:
  /api/v1/loops:
    get:
      operationId: listLoops
      x-right: known
      tags: [loops]
      summary: List the control loops
      responses:
        <<: *read
        '200':
          description: Those that the caller may see, by name.
          content:
            application/json:
              schema:
                title: Loops
                type: object
                required: [loops]
                properties:
                  loops: {type: array, items: {$ref: '#/components/schemas/Loop'}}
  /api/v1/loops/{name}:
    parameters: &loop
      - {name: name, in: path, required: true, description: The loop's service account., schema: {type: string}}
    get:
      operationId: getLoop
      x-right: known
      tags: [loops]
      summary: Read a loop's changes, and what blocks it
      responses:
        <<: *read-one
        '200':
          description: The loop with its changes, refusals, back-offs (holds) and proposals.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Loop'}}
  /api/v1/loops/{name}/release:
    parameters: *loop
    post:
      operationId: releaseLoop
      x-right: administers
      tags: [loops]
      summary: End the back-offs that other users' changes have caused for a loop
      responses:
        <<: *read-one
        '204': {description: It has no back-offs.}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}

components:
  schemas:
    Loop:
      type: object
      description: Its entry in /system/loops, with what the server knows of it.
      required: [name, mode, target, waiting]
      properties:
        name: {type: string}
        description: {type: string}
        mode: {type: string, enum: [active, propose, paused]}
        target: {type: array, items: {type: string}}
        waiting: {type: integer, description: How many proposals wait that you may see.}
        changes: {type: array, description: The newest 20., items: {$ref: '#/components/schemas/Transaction'}}
        proposals: {type: array, description: For its reviewers., items: {$ref: '#/components/schemas/ChangeSet'}}
        holds:
          type: array
          items:
            title: LoopHold
            type: object
            required: [target, path, by, until]
            properties:
              target: {type: string}
              path: {type: string}
              by: {type: string}
              until: {type: string, format: date-time}
        refusals:
          type: array
          description: The newest 20 distinct refusals.
          items:
            title: LoopRefusal
            type: object
            required: [time, reason, rule, detail]
            properties:
              time: {type: string, format: date-time}
              reason: {type: string, enum: [paused, not-owned, held, stopped, value, range, step, too-soon, lock]}
              rule: {type: string}
              detail: {type: string}
