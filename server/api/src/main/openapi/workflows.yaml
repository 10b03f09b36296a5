# Workflows and their instances. A fragment of the API; see docs/contributing/add-an-endpoint.md.
paths:
  /api/v1/workflows:
    get:
      operationId: listWorkflows
      x-right: known
      tags: [workflows]
      summary: List the workflows that you may see
      responses:
        <<: *read
        '200':
          description: By name, the newest version first.
          content:
            application/json:
              schema:
                x-record: WorkflowList
                type: object
                required: [workflows]
                properties:
                  workflows: {type: array, items: {$ref: '#/components/schemas/Workflow'}}
  /api/v1/workflows/{name}:
    parameters: &workflow
      - name: name
        in: path
        required: true
        description: Name of a workflow.
        schema: {type: string}
    get:
      operationId: getWorkflow
      x-right: known
      tags: [workflows]
      summary: Read a workflow with its tasks
      parameters:
        - name: version
          in: query
          description: The newest one if it is left out.
          schema: {type: string}
      responses:
        <<: *read-one
        '200':
          description: The workflow.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Workflow'}}
  /api/v1/workflows/{name}/instances:
    parameters: *workflow
    post:
      operationId: startWorkflow
      x-right: administers
      tags: [workflows]
      summary: Start a workflow, or see what it would do
      parameters:
        - {$ref: '#/components/parameters/allow-effects'}
        - name: version
          in: query
          description: The newest enabled one if it is left out.
          schema: {type: string}
        - name: dry-run
          in: query
          description: Simulates the workflow, and lists the transactions that it would make.
          schema: {type: boolean, default: false}
        - name: Idempotency-Key
          in: header
          description: A repeated request with the same key returns the first request's instance, while that instance is kept. With another workflow, version or input the answer is 422.
          schema: {type: string, maxLength: 200}
      requestBody:
        description: Input of the workflow.
        content:
          application/json: {schema: {$ref: '#/components/schemas/Value'}}
      responses:
        <<: *read-one
        '200':
          description: What it would do; only with dry-run.
          content:
            application/json: {schema: {$ref: '#/components/schemas/WorkflowPlan'}}
        '201':
          description: The instance that was started.
          headers:
            Location: {description: Where it is., schema: {type: string, format: uri-reference}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/WorkflowInstance'}}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/Invalid'}
  /api/v1/workflows/{name}/cancel-failed:
    parameters: *workflow
    post:
      operationId: cancelFailedWorkflowInstances
      x-right: administers
      tags: [workflows]
      summary: Cancel the failed instances of a workflow
      description: Cancels at most 1,000 instances, oldest first. Their changes stay.
      requestBody:
        content:
          application/json:
            schema:
              x-record: Reason
              type: object
              additionalProperties: false
              required: [reason]
              x-lenient: [reason]
              properties:
                reason: {type: string, minLength: 1, maxLength: 1000}
      responses:
        <<: *read-one
        '200':
          description: What became of them.
          content:
            application/json:
              schema:
                x-record: CancelledInstances
                type: object
                required: [cancelled, left]
                properties:
                  cancelled: {type: integer, description: How many have ended.}
                  left: {type: integer, description: The number of failed instances that remain.}
        '403': {$ref: '#/components/responses/Denied'}
  /api/v1/workflow-instances:
    get:
      operationId: listWorkflowInstances
      x-right: known
      tags: [workflows]
      summary: List running and finished instances
      parameters:
        - {name: workflow, in: query, description: Only those of this workflow., schema: {type: string}}
        - name: status
          in: query
          description: Only those with this status.
          schema: {type: string, enum: [running, failed, completed, cancelled, compensated]}
        - name: limit
          in: query
          description: How many at most.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
      responses:
        <<: *read
        '200':
          description: The newest first.
          content:
            application/json:
              schema:
                x-record: WorkflowInstanceList
                type: object
                required: [total, instances]
                properties:
                  total: {type: integer, description: How many there are.}
                  instances: {type: array, items: {$ref: '#/components/schemas/WorkflowInstance'}}
  /api/v1/workflow-instances/{id}:
    parameters: &instance
      - name: id
        in: path
        required: true
        description: Id of an instance.
        schema: {type: string}
    get:
      operationId: getWorkflowInstance
      x-right: known
      tags: [workflows]
      summary: Read an instance with its steps
      responses:
        <<: *read-one
        '200': &instance-now
          description: The instance.
          content:
            application/json: {schema: {$ref: '#/components/schemas/WorkflowInstance'}}
  /api/v1/workflow-instances/{id}/retry:
    parameters: *instance
    post:
      operationId: retryWorkflowInstance
      x-right: administers
      tags: [workflows]
      summary: Retry the failed step of an instance
      parameters: [{$ref: '#/components/parameters/allow-effects'}]
      responses: &steered
        <<: *read-one
        '200': *instance-now
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/workflow-instances/{id}/resume:
    parameters: *instance
    post:
      operationId: resumeWorkflowInstance
      x-right: administers
      tags: [workflows]
      summary: Resume a paused instance
      responses: *steered
  /api/v1/workflow-instances/{id}/skip:
    parameters: *instance
    post:
      operationId: skipWorkflowStep
      x-right: administers
      tags: [workflows]
      summary: Skip the failed step of an instance
      requestBody:
        content:
          application/json:
            schema:
              x-record: Reason
              type: object
              additionalProperties: false
              required: [reason]
              x-lenient: [reason]
              properties:
                reason: {type: string, minLength: 1, maxLength: 1000}
      responses: *steered
  /api/v1/workflow-instances/{id}/cancel:
    parameters: *instance
    post:
      operationId: cancelWorkflowInstance
      x-right: administers
      tags: [workflows]
      summary: Cancel an instance
      requestBody:
        content:
          application/json:
            schema:
              x-record: Cancellation
              type: object
              additionalProperties: false
              required: [reason]
              x-lenient: [reason]
              properties:
                reason: {type: string, minLength: 1, maxLength: 1000}
                compensate: {type: boolean, default: true, description: Whether the instance's changes are undone first.}
      responses: *steered
  /api/v1/workflow-instances/{id}/approval:
    parameters: *instance
    post:
      operationId: decideWorkflowApproval
      x-right: administers
      tags: [workflows]
      summary: Approve or reject an instance that waits for one of your groups
      requestBody:
        content:
          application/json:
            schema:
              x-record: WorkflowDecision
              type: object
              additionalProperties: false
              required: [approved]
              properties:
                approved: {type: boolean}
                comment: {type: string, maxLength: 1000}
                question: {type: integer, minimum: 1, default: 1, description: 'The number of the question that is answered, as in `waiting.number`. An answer to any other than the open question is refused.'}
      responses: *steered

components:
  schemas:
    Workflow:
      type: object
      required: [name, version, title, summary, enabled, triggers]
      properties:
        name: {type: string}
        version: {type: string}
        title: {type: string}
        summary: {type: string}
        enabled: {type: boolean, description: Whether it can be started in this version.}
        triggers: {type: array, items: {type: string}, description: The triggers that start the workflow without a request.}
        warnings: {type: array, items: {type: string}, description: Errors in a stored definition for which a new definition would be refused.}
        versions: {type: array, items: {type: string}, description: 'Newest first. Only when a single workflow is read, like the next member.'}
        input:
          type: object
          description: The workflow's input, as JSON Schema. Empty if the definition has no schema.
          additionalProperties: true
        tasks: {type: array, items: {$ref: '#/components/schemas/WorkflowTask'}}
    WorkflowTask:
      type: object
      required: [place, name, kind, next, tasks]
      properties:
        place: {type: string, description: Where it is in the definition.}
        name: {type: string}
        kind: {type: string, description: 'Such as `set`, `switch` or `trimtab.set`.'}
        next:
          type: array
          description: The tasks that can follow, other than the next task.
          items:
            title: WorkflowBranch
            type: object
            required: [to]
            properties:
              when: {type: string, description: Name of the case.}
              to: {type: string, description: 'Name of a task of the same list, `continue`, `exit` or `end`.'}
        tasks: {type: array, items: {$ref: '#/components/schemas/WorkflowTask'}, description: The tasks in it.}
    WorkflowError:
      type: object
      required: [type, status, title, detail]
      properties:
        type: {type: string}
        status: {type: integer}
        title: {type: string}
        detail: {type: string}
    WorkflowInstance:
      type: object
      required: [id, workflow, version, status, by, started]
      properties:
        id: {type: string}
        workflow: {type: string}
        version: {type: string}
        status: {type: string, enum: [running, failed, completed, cancelled, compensated]}
        by: {type: string, description: On whose behalf it acts.}
        started: {type: string, format: date-time}
        ended: {type: string, format: date-time}
        key: {type: string, description: The object that it is about.}
        parent: {type: string, description: The instance that waits for it.}
        undoing: {type: boolean, description: Whether it undoes what it has done.}
        error: {$ref: '#/components/schemas/WorkflowError'}
        waiting:
          title: WorkflowWaiting
          type: object
          required: [for, since]
          properties:
            for: {type: string}
            since: {type: string, format: date-time}
            until: {type: string, format: date-time}
            group: {type: string, description: Who is asked for an approval.}
            excluded: {type: string, description: 'Who may not approve, because they asked for it.'}
            paused: {type: boolean, description: Whether it waits for somebody to resume it.}
            question: {type: string}
            number: {type: integer, description: 'The number of the question, from 1. An answer names it.'}
        title: {type: string, description: 'Only when a single instance is read, like the next members.'}
        at: {type: string, description: List of the present task and its index in it.}
        input: {$ref: '#/components/schemas/Value'}
        output: {$ref: '#/components/schemas/Value'}
        steps:
          type: array
          description: The newest 100, the oldest first.
          items:
            title: WorkflowStep
            type: object
            required: [number, task, began, ended, result]
            properties:
              number: {type: integer}
              task: {type: string}
              began: {type: string, format: date-time}
              ended: {type: string, format: date-time}
              result: {type: string, enum: [done, unchanged, skipped, failed]}
              transaction: {type: integer, format: int64}
              note: {type: string}
        tasks: {type: array, items: {$ref: '#/components/schemas/WorkflowTask'}}
    WorkflowPlan:
      type: object
      required: [status, transactions, assumed]
      properties:
        status: {type: string, description: How it would end.}
        error: {$ref: '#/components/schemas/WorkflowError'}
        output: {$ref: '#/components/schemas/Value'}
        transactions:
          type: array
          items:
            title: WorkflowTransaction
            type: object
            required: [comment, operations]
            properties:
              comment: {type: string}
              operations:
                type: array
                items:
                  x-record: Operation
                  title: WorkflowOperation
                  type: object
                  required: [operation, target, path]
                  properties:
                    operation: {type: string, enum: [create, update, replace, delete, allocate]}
                    target: {type: string}
                    path: {type: string}
                    value: {$ref: '#/components/schemas/Value'}
        assumed: {type: array, items: {type: string}, description: 'The events that the workflow would wait for, and that the dry run assumes.'}
        effects: {type: array, items: {$ref: '#/components/schemas/ApiEffect'}, description: 'What its transactions together would do that an undo cannot repair; left out where there is nothing.'}
