# Targets and their data, of whatever model. A fragment of the API; see docs/contributing/add-an-endpoint.md.
paths:
  /api/v1/targets:
    get:
      operationId: listTargets
      x-right: known
      x-cacheable: true
      tags: [targets]
      summary: List the targets that you may read
      parameters:
        - {$ref: '#/components/parameters/change-set'}
        - {$ref: '#/components/parameters/selector'}
        - {name: search, in: query, description: Only those with this text in their name., schema: {type: string, maxLength: 253}}
        - {name: search-address, in: query, description: Also finds those with the text of `search` in their address., schema: {type: boolean, default: false}}
        - {name: sync, in: query, description: 'Only those whose `state.sync` is one of these, such as `drifted,unreachable`. `partly-in-effect` counts as one too.', schema: {type: string}}
        - {name: figure, in: query, description: 'The `path` of a figure in the overview; needs `health`.', schema: {type: string}}
        - {name: health, in: query, description: 'Only those whose `health` is one of these, such as `degraded,unreachable`. With `figure`, only those where an entry of that figure has the health with this title, such as `down`.', schema: {type: string}}
        - {name: sort, in: query, description: '`name`, `address`, `model`, `health`, `sync`, `ports-down`, `drift` or `alarms`; a minus before it reverses the order. `leaf-2` comes before `leaf-10`, and unknown values come last.', schema: {type: string}}
        - &target-counts {name: counts, in: query, description: 'Includes `health`, `ports-down` and `alarms`.', schema: {type: boolean, default: false}}
        - {name: details, in: query, description: 'Includes settings, labels and state, as when a single target is read.', schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/limit'}
        - {name: cursor, in: query, description: The `next` value of the previous page., schema: {type: string}}
      responses:
        <<: *read-one
        '200':
          description: The targets; without `sort`, by the characters of their names.
          content:
            application/json:
              schema:
                title: TargetList
                type: object
                required: [targets]
                properties:
                  targets: {type: array, items: {$ref: '#/components/schemas/Target'}}
                  loading: {type: array, items: {type: string}, description: Targets whose model is still being loaded.}
                  count: {type: integer, description: 'With a limit, the number of items on all pages.'}
                  next: {type: string, description: The `cursor` of the next page; left out on the last.}
    post:
      operationId: addTarget
      x-right: conditional
      tags: [targets]
      summary: Add a target
      parameters: &write-options
        - {$ref: '#/components/parameters/dry-run'}
        - {$ref: '#/components/parameters/comment'}
        - {$ref: '#/components/parameters/if-match'}
        - {$ref: '#/components/parameters/idempotency-key'}
        - {$ref: '#/components/parameters/prefer'}
        - {$ref: '#/components/parameters/undo-if-refused'}
        - {$ref: '#/components/parameters/no-overwrite'}
        - {$ref: '#/components/parameters/allow-effects'}
        - {$ref: '#/components/parameters/confirm-within'}
        - {$ref: '#/components/parameters/propose'}
      requestBody:
        required: true
        content: &target-settings
          application/json: {schema: {$ref: '#/components/schemas/TargetSettings'}}
      responses: &write
        <<: *change
        '201': {$ref: '#/components/responses/Created'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
  /api/v1/targets/{target}:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getTarget
      x-right: known
      x-cacheable: true
      tags: [targets]
      summary: Read a target's settings and status
      parameters: [{$ref: '#/components/parameters/change-set'}, *target-counts]
      responses:
        <<: *read-one
        '200':
          description: The target, with its state where you may read that.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Target'}}
    patch:
      operationId: updateTarget
      x-right: conditional
      tags: [targets]
      summary: Change a target's settings; a member that is null is deleted
      parameters: *write-options
      requestBody:
        required: true
        content: *target-settings
      responses: &write-existing
        <<: *change
        '412': {$ref: '#/components/responses/PreconditionFailed'}
    delete:
      operationId: deleteTarget
      x-right: conditional
      tags: [targets]
      summary: Remove a target and its configuration
      parameters: *write-options
      responses: *write-existing
  /api/v1/targets/{target}/accounting:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getAccounting
      x-right: known
      x-cacheable: true
      tags: [targets]
      summary: List the values that an adapter does not send or sends differently, and why
      parameters:
        - name: path
          in: query
          description: Only the remarks about this node, about what is above it and about what is below it.
          schema: {type: string}
      responses:
        <<: *read-one
        '200':
          description: The remarks about nodes that the caller may read. A configured leaf without a remark at or above it is sent.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Accounting'}}
  /api/v1/targets/{target}/drift:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getDrift
      x-right: known
      x-cacheable: true
      tags: [targets]
      summary: Check a backend for drift
      responses:
        <<: *read-one
        '200':
          description: What differs now.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Drift'}}
  /api/v1/targets/{target}/drift/correct:
    parameters: [{$ref: '#/components/parameters/target'}]
    post:
      operationId: correctDrift
      x-right: administers
      x-cacheable: true
      tags: [targets]
      summary: Correct drift by resending the configuration
      description: This also ends a hold.
      parameters:
        - &free-values {name: free-values, in: query, description: Lets pools allocate the values again that were found on the backend after a restore., schema: {type: boolean}}
        - &access {name: access, in: query, description: 'Needed at a backend that a restore holds, if the drift has `revoked`. With withhold, a transaction first takes that access away in the configuration too.', schema: {type: string, enum: [restore, withhold]}}
        - &correction-plan {name: dry-run, in: query, description: Reads the backends and answers with the plan; nothing is changed., schema: {type: boolean, default: false}}
        - &corrected-backend {name: backend, in: query, description: Corrects only this backend; by default all., schema: {type: string, maxLength: 63}}
        - &delete-most {name: delete-most, in: query, description: 'Allows a correction that deletes most of the values of an exclusive device. Without it, such a correction is refused.', schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/allow-effects'}
        - {name: trust, in: query, description: 'Says that the backend which answers now is the right one, although it has what was sent to another. For an adapter it is the name of a system, which then loses the objects that were meant for others. For a device it is the name of the target.', schema: {type: string, maxLength: 255}}
      responses:
        <<: *read-one
        '202':
          description: 'The backend gets the configuration as soon as it is connected. With dry-run, the answer is the plan.'
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Correction'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/targets/{target}/drift/adopt:
    parameters: [{$ref: '#/components/parameters/target'}]
    post:
      operationId: adoptDrift
      x-right: known
      tags: [targets]
      summary: Adopt a backend's drift into the configuration
      parameters: *write-options
      responses: *write
  /api/v1/targets/{target}/import:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: previewImport
      x-right: guarded-read
      x-cacheable: true
      tags: [targets]
      summary: Preview the import of a backend's configuration
      parameters:
        - &import-backend {name: backend, in: query, description: Which of the target's backends; needed where it has several., schema: {type: string, maxLength: 63}}
        - &import-paths {name: paths, in: query, description: 'Imports only these paths of a device, separated by commas. At most 100, without wildcards.', schema: {type: string}}
      responses:
        <<: *read-one
        '200':
          description: What fits the model of the target, and what does not.
          content:
            application/json:
              schema:
                title: ImportPreview
                type: object
                required: [configuration, foreign]
                properties:
                  configuration: {type: object, description: What would become the configuration at the chosen paths., additionalProperties: true}
                  refusal: {type: string, description: Why the import would be refused.}
                  violations:
                    type: array
                    description: 'The violations that the target has after the import. At most 1,000; a warning has their number.'
                    items:
                      title: ImportViolation
                      type: object
                      required: [path, rule, message]
                      properties:
                        path: {type: string}
                        rule: {type: string}
                        message: {type: string}
                  warnings: {type: array, items: {type: string}}
                  waivers:
                    type: array
                    description: The must and when rules that the whole device breaks wherever they apply. An import that has just built the model adds them to its list waiver.
                    items:
                      title: ImportWaiver
                      type: object
                      required: [rule, reason]
                      properties:
                        rule: {type: string}
                        reason: {type: string}
                  watched: {type: array, items: {type: string}, description: 'What the standard hints can watch in the model, such as ports.'}
                  vendor-misfits: {type: array, items: {type: string}, description: "The places of the user's vendor file that have no effect in the model."}
                  deleted: {type: array, description: 'The configured nodes that the import deletes, since the backend lacks them or has them with an attribute.', items: {type: string}}
                  foreign:
                    type: array
                    description: 'What is skipped: nodes that the model lacks, values of a wrong type, masks, and nodes with an attribute. It stays on the backend.'
                    items:
                      title: ForeignNode
                      type: object
                      required: [path, rule, message]
                      properties:
                        path: {type: string}
                        rule: {type: string}
                        message: {type: string}
        '409': {$ref: '#/components/responses/Conflict'}
    post:
      operationId: importConfiguration
      x-right: guarded-change
      tags: [targets]
      summary: Import a backend's configuration
      parameters:
        - {$ref: '#/components/parameters/dry-run'}
        - {$ref: '#/components/parameters/comment'}
        - {$ref: '#/components/parameters/if-match'}
        - {$ref: '#/components/parameters/idempotency-key'}
        - {$ref: '#/components/parameters/prefer'}
        - {$ref: '#/components/parameters/undo-if-refused'}
        - {$ref: '#/components/parameters/no-overwrite'}
        - {$ref: '#/components/parameters/allow-effects'}
        - {$ref: '#/components/parameters/confirm-within'}
        - {$ref: '#/components/parameters/propose'}
        - *import-backend
        - *import-paths
      responses: *write
  /api/v1/targets/{target}/import/progress:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getImportProgress
      x-right: guarded-read
      x-cacheable: true
      tags: [targets]
      summary: Read the progress of an import
      parameters:
        - *import-backend
      responses:
        <<: *read-one
        '200':
          description: What the backend's adapter is doing for an import.
          content:
            application/json:
              schema:
                title: ImportProgress
                type: object
                required: [progress]
                properties:
                  progress: {type: string, description: 'A line for people. Empty if no import is being read, or the backend does not tell.'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/drift:
    get:
      operationId: compareSelected
      x-right: known
      tags: [targets]
      summary: Check the targets that a selector matches for drift
      description: Each request handles one page of targets, and skips targets without a backend. `selector` is required.
      parameters:
        - {$ref: '#/components/parameters/selector'}
        - &backends-limit {name: limit, in: query, description: How many targets this request handles., schema: {type: integer, minimum: 1, maximum: 500, default: 100}}
        - &backends-after {name: after, in: query, description: The `next` of the page before., schema: {type: string}}
      responses: &backend-outcomes
        <<: *read-one
        '200':
          description: The outcome of each target of the page.
          content:
            application/json: {schema: {$ref: '#/components/schemas/BackendOutcomes'}}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/drift/correct:
    post:
      operationId: correctSelected
      x-right: known
      tags: [targets]
      summary: Correct the drift of the targets that a selector matches
      description: &by-pages Each request handles one page of targets. The first page is refused unless you may change every selected target completely.
      parameters: [{$ref: '#/components/parameters/selector'}, *backends-limit, *backends-after, *free-values, *access, *correction-plan, *corrected-backend, {$ref: '#/components/parameters/allow-effects'}, *delete-most]
      responses: *backend-outcomes
  /api/v1/drift/adopt:
    post:
      operationId: adoptSelected
      x-right: known
      tags: [targets]
      summary: Adopt the drift of the targets that a selector matches, in one transaction for each
      description: *by-pages
      parameters:
        - {$ref: '#/components/parameters/selector'}
        - {$ref: '#/components/parameters/allow-effects'}
        - *backends-limit
        - *backends-after
        - {$ref: '#/components/parameters/dry-run'}
        - {$ref: '#/components/parameters/comment'}
      responses: *backend-outcomes
  /api/v1/import:
    post:
      operationId: importSelected
      x-right: known
      tags: [targets]
      summary: Import the backends of the targets that a selector matches, in one transaction for each
      description: *by-pages
      parameters:
        - {$ref: '#/components/parameters/selector'}
        - {$ref: '#/components/parameters/allow-effects'}
        - *backends-limit
        - *backends-after
        - {$ref: '#/components/parameters/dry-run'}
        - {$ref: '#/components/parameters/comment'}
        - *import-backend
        - *import-paths
      responses: *backend-outcomes
  /api/v1/targets/{target}/url:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getUrl
      x-right: known
      x-cacheable: true
      tags: [targets]
      summary: Find the URL of a path
      parameters:
        - {$ref: '#/components/parameters/required-path'}
        - {$ref: '#/components/parameters/revision'}
        - {$ref: '#/components/parameters/change-set'}
      responses:
        <<: *read-one
        '200':
          description: The URL, whether or not something is there.
          content:
            application/json:
              schema:
                title: ResourceUrl
                type: object
                required: [url]
                properties:
                  url: {type: string, format: uri-reference}
  /api/v1/targets/{target}/pick-list:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getPickList
      x-right: known
      x-cacheable: true
      tags: [data]
      summary: List the allowed values of a leaf
      parameters: &pick-parameters
        - {$ref: '#/components/parameters/required-path'}
        - {$ref: '#/components/parameters/change-set'}
        - name: prefix
          in: query
          description: Only values with this prefix.
          schema: {type: string}
        - name: limit
          in: query
          description: How many at most.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
      responses:
        <<: *read-one
        '200': *picked
    post:
      operationId: getPickListAfter
      x-right: known
      x-cacheable: true
      tags: [data]
      summary: List the allowed values of a leaf after some operations
      description: For a reference whose predicate reads other fields of a form. Nothing is changed.
      parameters: *pick-parameters
      requestBody: *tried-out
      responses: *tried-out-responses
  /api/v1/targets/{target}/conditions:
    parameters: [{$ref: '#/components/parameters/target'}]
    post:
      operationId: checkConditions
      x-right: known
      x-cacheable: true
      tags: [data]
      summary: List the members of a node that would not apply after some operations
      description: A member does not apply if its `when` is false, or if another case of its choice is selected. Nothing is changed.
      parameters:
        - {$ref: '#/components/parameters/required-path'}
        - {$ref: '#/components/parameters/change-set'}
      requestBody: *tried-out
      responses:
        <<: *tried-out-responses
        '200':
          description: The topmost ones, each as its path from the node.
          content:
            application/json:
              schema:
                title: Conditions
                type: object
                required: [inapplicable]
                properties:
                  inapplicable: {type: array, items: {type: string}}
  /api/v1/targets/{target}/tried-value:
    parameters: [{$ref: '#/components/parameters/target'}]
    post:
      operationId: getValueAfter
      x-right: known
      x-cacheable: true
      tags: [data]
      summary: Read the value that a leaf would have after some operations
      description: With an `allocate` operation, it returns the next free value, even while a form is incomplete. Nothing is changed or reserved.
      parameters:
        - {$ref: '#/components/parameters/required-path'}
        - {$ref: '#/components/parameters/change-set'}
      requestBody: *tried-out
      responses:
        <<: *tried-out-responses
        '200':
          description: The value.
          content:
            application/json:
              schema:
                title: TriedValue
                type: object
                required: [value]
                properties:
                  value: {$ref: '#/components/schemas/Value'}
  /api/v1/targets/{target}/device:
    parameters:
      - {$ref: '#/components/parameters/target'}
      - {$ref: '#/components/parameters/path'}
    get:
      operationId: getDevice
      x-right: known
      tags: [data]
      summary: Read all that a device has configured, now or at any time
      description: The answer comes from the archive, and includes what Trimtab does not manage. For a target without a device, it is the stored configuration.
      parameters:
        - {name: at, in: query, description: The time; the newest version when left out., schema: {type: string, format: date-time}}
        - {name: read, in: query, description: 'Reads the device first, unless `at` is given. If that fails, the answer has `problem`.', schema: {type: boolean}}
        - {name: outline, in: query, description: Answers with `lines` in place of `value`., schema: {type: boolean}}
        - {name: removed, in: query, description: Means the target of this name that was removed last. Only administrators may ask for it., schema: {type: boolean}}
      responses:
        <<: *read-one
        '200':
          description: The configuration at the path.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Device'}}
  /api/v1/targets/{target}/versions:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: listDeviceVersions
      x-right: known
      tags: [data]
      summary: List the archived versions of a device, newest first
      parameters:
        - {name: since, in: query, description: Only versions from this time on., schema: {type: string, format: date-time}}
        - {name: until, in: query, description: Only versions before this time., schema: {type: string, format: date-time}}
        - {name: limit, in: query, description: The most versions of a page., schema: {type: integer, minimum: 1, maximum: 1000, default: 50}}
        - {name: before, in: query, description: The `next` of the page before., schema: {type: integer, format: int64, minimum: 1}}
        - {name: removed, in: query, description: Means the target of this name that was removed last. Only administrators may ask for it., schema: {type: boolean}}
      responses:
        <<: *read-one
        '200':
          description: One page.
          content:
            application/json: {schema: {$ref: '#/components/schemas/DeviceVersions'}}
  /api/v1/targets/{target}/versions/accept:
    parameters: [{$ref: '#/components/parameters/target'}]
    post:
      operationId: acceptDeviceVersion
      x-right: administers
      tags: [data]
      summary: Accept the newest version of a device, which is doubted
      description: It needs the right to write the whole target.
      responses:
        <<: *read-one
        '200':
          description: The version is no longer doubted.
          content:
            application/json:
              schema:
                title: AcceptedVersion
                type: object
                required: [time]
                properties:
                  time: {type: string, format: date-time, description: The time of the version.}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/targets/{target}/text:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getDeviceText
      x-right: administers
      tags: [data]
      summary: Read a device's own text from the archive, or compare two of its texts
      description: The text has the device's secrets, so it needs the right `read-text` on the whole target.
      parameters:
        - {name: at, in: query, description: The time; the newest text when left out., schema: {type: string, format: date-time}}
        - {name: from, in: query, description: Answers with the `difference` since this time in place of `text`., schema: {type: string, format: date-time}}
        - {name: removed, in: query, description: Means the target of this name that was removed last. Only administrators may ask for it., schema: {type: boolean}}
      responses:
        <<: *read-one
        '200':
          description: The text, or the difference.
          content:
            application/json:
              schema:
                title: DeviceText
                type: object
                required: [time, source]
                properties:
                  time: {type: string, format: date-time, description: When the device was first found to have it.}
                  source: {type: string, description: The request that has given it.}
                  text: {type: string}
                  from: {type: string, format: date-time, description: The time of the text that it is compared with.}
                  difference: {type: string, description: The hunks of a unified diff; empty if there is none.}
  /api/v1/targets/{target}/data:
    parameters:
      - {$ref: '#/components/parameters/target'}
      - {$ref: '#/components/parameters/path'}
    get:
      operationId: getData
      x-right: known
      tags: [data]
      summary: Read any node of a target
      parameters: &read-options
        - {$ref: '#/components/parameters/depth'}
        - {$ref: '#/components/parameters/content'}
        - {$ref: '#/components/parameters/defaults'}
        - {$ref: '#/components/parameters/fields'}
        - {$ref: '#/components/parameters/limit'}
        - {$ref: '#/components/parameters/cursor'}
        - {$ref: '#/components/parameters/sort'}
        - {name: ordered, in: query, description: 'Also sorts the inner lists by their keys, unless the user orders them.', schema: {type: boolean, default: false}}
        - {name: unmanaged, in: query, description: 'Adds a `Trimtab-Warning` if the newest version of the device has values there that the configuration lacks, and for the entries there that an adapter has refused.', schema: {type: boolean, default: false}}
        - {name: device, in: query, description: 'For a device, adds the values of its newest archived version that the configuration lacks. Without a version, no defaults are shown. The answer has no tag.', schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/filter'}
        - {$ref: '#/components/parameters/revision'}
        - {$ref: '#/components/parameters/change-set'}
        - {$ref: '#/components/parameters/if-none-match'}
      responses:
        <<: *read-one
        '200':
          description: What is there; of a list, the entries that were asked for.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Link: {$ref: '#/components/headers/Link'}
            Trimtab-Count: {$ref: '#/components/headers/Trimtab-Count'}
            Trimtab-Cursor: {$ref: '#/components/headers/Trimtab-Cursor'}
          content: &any
            application/json: {schema: {$ref: '#/components/schemas/Value'}}
            application/yang-data+json: {schema: {$ref: '#/components/schemas/Value'}}
        '304': {$ref: '#/components/responses/NotModified'}
    put:
      operationId: replaceData
      x-right: conditional
      tags: [data]
      summary: Replace a node with the body
      parameters: *write-options
      requestBody: &value
        required: true
        content: *any
      responses: *write
    post:
      operationId: addData
      x-right: conditional
      tags: [data]
      summary: Create an entry of a list, or merge the body into any other node
      parameters: *write-options
      requestBody: *value
      responses: *write
    patch:
      operationId: updateData
      x-right: conditional
      tags: [data]
      summary: Merge the body into a node; a member that is null is deleted
      parameters:
        - {$ref: '#/components/parameters/create'}
        - {$ref: '#/components/parameters/dry-run'}
        - {$ref: '#/components/parameters/comment'}
        - {$ref: '#/components/parameters/if-match'}
        - {$ref: '#/components/parameters/idempotency-key'}
        - {$ref: '#/components/parameters/prefer'}
        - {$ref: '#/components/parameters/undo-if-refused'}
        - {$ref: '#/components/parameters/no-overwrite'}
        - {$ref: '#/components/parameters/allow-effects'}
        - {$ref: '#/components/parameters/confirm-within'}
        - {$ref: '#/components/parameters/propose'}
      requestBody:
        required: true
        content:
          application/merge-patch+json: {schema: {$ref: '#/components/schemas/Value'}}
      responses: *write-existing
    delete:
      operationId: deleteData
      x-right: conditional
      tags: [data]
      summary: Delete a node
      parameters: *write-options
      responses: *write-existing
  /api/v1/targets/{target}/actions:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: listActions
      x-right: known
      x-cacheable: true
      tags: [data]
      summary: List the YANG actions of a node, or the RPCs of the root
      parameters:
        - {name: path, in: query, description: Of the node. Without it the root., schema: {type: string}}
      responses:
        <<: *read-one
        '200':
          description: Its actions, by name.
          content:
            application/json:
              schema:
                title: NodeActions
                type: object
                required: [actions]
                properties:
                  actions:
                    type: array
                    items:
                      title: NodeAction
                      type: object
                      required: [name, path, may-call, implemented]
                      properties:
                        name: {type: string}
                        path: {type: string, description: Of the action on this node.}
                        may-call: {type: boolean, description: Whether you have the right to call it.}
                        implemented: {type: boolean, description: 'Whether a feature, a plugin or an adapter may answer it.'}
                        input: {type: object, description: The JSON schema of the input; only if it is implemented.}
                        output: {type: object, description: The JSON schema of the output; only if it is implemented.}
    post:
      operationId: callAction
      x-right: known
      tags: [data]
      summary: Call a YANG action or RPC
      description: The path is the node's path, followed by the name of the action. Every request runs the action, so a retry may run it twice.
      parameters:
        - {$ref: '#/components/parameters/required-path'}
        - {name: Prefer, in: header, description: 'With request-approval, a call that needs a second person is kept as a request for approval.', schema: {type: string}}
      requestBody:
        description: The members of the input; at most 256 KiB.
        content: *any
      responses:
        <<: *read-one
        '200':
          description: The members of the output.
          content: *any
        '403': {$ref: '#/components/responses/Denied'}
        '422': {$ref: '#/components/responses/Invalid'}
  /api/v1/targets/{target}/violations:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: listStoredViolations
      x-right: known
      tags: [data]
      summary: List the rules that a configuration breaks
      parameters:
        - {$ref: '#/components/parameters/path'}
        - {$ref: '#/components/parameters/revision'}
        - {$ref: '#/components/parameters/change-set'}
      responses:
        <<: *read-one
        '200':
          description: The violations that the caller may read, without those of waived rules.
          content:
            application/json:
              schema:
                title: StoredViolations
                type: object
                required: [violations, rules, more]
                properties:
                  violations:
                    type: array
                    description: At most 1,000.
                    items:
                      title: StoredViolation
                      type: object
                      required: [path, rule, name, message]
                      properties:
                        path: {type: string}
                        rule: {type: string, description: 'The kind of rule, such as must.'}
                        name: {type: string, description: The rule's name for a waiver.}
                        message: {type: string}
                        value: {type: string}
                  rules:
                    type: array
                    description: Every broken rule, with the number of its violations.
                    items:
                      title: ViolationCount
                      type: object
                      required: [name, count]
                      properties:
                        name: {type: string}
                        count: {type: integer}
                  more: {type: boolean}
  /api/v1/targets/{target}/references:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: listReferences
      x-right: known
      x-cacheable: true
      tags: [data]
      summary: List the references to an object
      parameters:
        - {$ref: '#/components/parameters/required-path'}
        - {$ref: '#/components/parameters/revision'}
        - {$ref: '#/components/parameters/change-set'}
      responses:
        <<: *read-one
        '200':
          description: The leaves that refer to the object.
          content:
            application/json:
              schema:
                title: References
                type: object
                required: [references, more]
                properties:
                  references:
                    type: array
                    items:
                      title: Reference
                      type: object
                      required: [path, value]
                      properties:
                        path: {type: string}
                        value: {type: string}
                  other-targets:
                    type: array
                    description: References between targets. Left out where there are none, and for an earlier revision.
                    items:
                      title: TargetReference
                      type: object
                      required: [target, path, value]
                      properties:
                        target: {type: string}
                        path: {type: string}
                        value: {type: string}
                  more: {type: boolean, description: Whether there are more references.}
  /api/v1/search:
    get:
      operationId: search
      x-right: known
      x-cacheable: true
      tags: [data]
      summary: Find a text in identifiers, names and values
      parameters:
        - name: q
          in: query
          required: true
          description: The text to find, in any case. An IP or MAC address is also found in the last reported state, and `ADDRESS:PORT` finds a node that has both.
          schema: {type: string, minLength: 1, maxLength: 200}
        - name: target
          in: query
          description: Only in this target.
          schema: {type: string}
        - name: limit
          in: query
          description: How many places at most.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 20}
        - {$ref: '#/components/parameters/change-set'}
      responses:
        <<: *read-one
        '200':
          description: The places, the best first.
          content:
            application/json:
              schema:
                title: SearchResults
                type: object
                required: [results, more]
                properties:
                  results:
                    type: array
                    items:
                      title: SearchResult
                      type: object
                      required: [target, path, match, text]
                      properties:
                        target: {type: string}
                        path: {type: string, description: 'Of the object, or of the leaf that has the value.'}
                        match: {type: string, enum: [identifier, name, value]}
                        text: {type: string}
                  more: {type: boolean, description: Whether there may be others.}
  /api/v1/targets/{target}/authority:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getAuthority
      x-right: known
      tags: [git]
      summary: Find out who owns each value
      parameters:
        - {$ref: '#/components/parameters/path'}
        - {name: limit, in: query, description: Most values., schema: {type: integer, minimum: 0, maximum: 10000, default: 10000}}
        - {name: depth, in: query, description: Levels below the path; 0 for all., schema: {type: integer, minimum: 0, maximum: 1000, default: 0}}
      responses:
        <<: *read-one
        '200':
          description: The rules, overrides and values at or below the path.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Authority'}}
  /api/v1/targets/{target}/overrides:
    parameters: [{$ref: '#/components/parameters/target'}]
    post:
      operationId: overrideAuthority
      x-right: administers
      tags: [git]
      summary: Temporarily allow writes to values that Git or a service owns
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/OverrideRequest'}}
      responses:
        <<: *read-one
        '201':
          description: The override.
          content:
            application/json: {schema: {$ref: '#/components/schemas/AuthorityOverride'}}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: endOverride
      x-right: administers
      tags: [git]
      summary: End an override
      parameters:
        - {$ref: '#/components/parameters/path'}
      responses:
        <<: *read-one
        '204':
          description: The values of Git and of services are restored.
        '403': {$ref: '#/components/responses/Denied'}

components:
  schemas:
    Device:
      type: object
      required: [target, model, version]
      properties:
        target: {type: string}
        model: {type: string}
        version: {type: string, description: The version of the model.}
        time: {type: string, format: date-time, description: 'When the device was first found to have this; left out if the target has no device.'}
        checked: {type: string, format: date-time, description: 'When the device was last found to have this; left out with `at`.'}
        problem: {type: string, description: Why the device may have changed since.}
        value: {$ref: '#/components/schemas/Value'}
        lines:
          type: array
          items:
            title: DeviceLine
            type: object
            required: [path, depth, name, managed]
            properties:
              path: {type: string}
              depth: {type: integer}
              name: {type: string, description: 'The name of the node, with the keys of an entry.'}
              managed: {type: boolean, description: Whether the target's present configuration has the node.}
              value: {$ref: '#/components/schemas/Value'}
              configured: {$ref: '#/components/schemas/Value'}
        cut: {type: boolean, description: 'True if there are more than 50,000 lines; ask for a part.'}
        skipped:
          type: array
          description: Up to 200 nodes that the device has shown and the version lacks.
          items:
            title: SkippedNode
            type: object
            required: [path, reason]
            properties:
              path: {type: string}
              reason: {type: string}
    DeviceVersions:
      type: object
      required: [versions]
      properties:
        versions:
          type: array
          items:
            title: DeviceVersion
            type: object
            required: [time, revision, device-edits, own-edits, authors]
            properties:
              time: {type: string, format: date-time, description: When the device was first found to have it. This names the version.}
              revision: {type: integer, format: int64, description: The revision that the device had confirmed.}
              device-edits: {type: array, description: What was edited at the device since the version before., items: {$ref: '#/components/schemas/ApiEdit'}}
              own-edits: {type: array, description: What Trimtab has changed since the version before., items: {$ref: '#/components/schemas/ApiEdit'}}
              authors:
                type: array
                description: Whom the device has named for its edits.
                items:
                  title: DeviceAuthor
                  type: object
                  required: [user]
                  properties:
                    user: {type: string}
                    source: {type: string}
              previous: {type: string, format: date-time, description: 'The time of the version before; left out for the first one, and for the first with another model.'}
              other-authors: {type: boolean, description: True if there may be authors whom the device has not named.}
              doubted: {type: boolean, description: 'True if it has lost most of the device, and nobody has accepted that.'}
              login: {type: string, description: The account with which the device was read.}
        next: {type: integer, format: int64, description: The `before` of the next page; left out on the last.}
        problem: {type: string, description: Why the device gets no new versions.}
    Target:
      type: object
      required: [name, model, version, url, revision]
      properties:
        name: {type: string}
        model: {type: string}
        version: {type: string, description: Version of the model.}
        url: {type: string, format: uri-reference, description: Where its data is.}
        revision: {type: integer, format: int64, description: 'Goes up by one with each change, and jumps after a restore.'}
        transaction: {type: integer, format: int64, description: The newest transaction that changed the target; left out if there is none.}
        time: {type: string, format: date-time, description: When that was.}
        description: {type: string, description: 'Only when a single target is read, like the next member.'}
        label:
          type: array
          description: The labels that selectors match.
          items: {title: TargetLabel, type: object, required: [name, value], properties: {name: {type: string}, value: {type: string}}}
        connection: {type: object, description: 'How to reach the backend, where there is one.', additionalProperties: true}
        backend: {type: array, description: Further backends., items: {type: object, additionalProperties: true}}
        adapter-access: {type: object, description: 'The hosts, repositories and credentials that its adapters may use.', additionalProperties: true}
        reported: {type: string, format: date-time, description: When the backend reported its state last; left out while nothing is known from it.}
        health: {type: string, description: 'With `counts`: `healthy`, `degraded`, `unreachable`, `unknown`, or `none` without a backend. A target is degraded if an entry of a figure is down, or if it has an alarm that is not about its sync status.'}
        ports-down: {type: integer, description: 'With `counts`: the ports that are down and not switched off; left out if that is not known.'}
        alarms: {type: integer, description: 'With `counts`: the raised alarms that are neither closed nor shelved.'}
        state: {$ref: '#/components/schemas/TargetState'}
    TargetSettings:
      type: object
      description: The settings of a target, as the model `system` has them in `/system/targets/target`.
      properties:
        name: {type: string, pattern: '^[a-z0-9][a-z0-9.-]{0,62}$', description: Only where a target is added.}
        model: {type: string, description: 'Model of its configuration, such as `aether`.'}
        version: {type: string, description: Version of the model.}
        description: {type: [string, 'null']}
        connection:
          type: [object, 'null']
          description: How to reach the backend; left out for a target without one.
          additionalProperties: true
        backend: {type: [array, 'null'], description: 'Further backends, each with a `name` and the members of a connection.', items: {type: object, additionalProperties: true}}
        adapter-access: {type: [object, 'null'], description: 'The lists `host`, `repository` and `credentials` of what its adapters may use.', additionalProperties: true}
    TargetState:
      type: object
      description: The observed state of the target's backend. With several backends, the worst state.
      properties:
        backend:
          type: array
          description: Each backend, where the target has more than its connection.
          items:
            title: BackendState
            type: object
            required: [name]
            additionalProperties: true
            properties:
              name: {type: string}
              connection: {type: string}
              sync: {type: string, description: 'The backend''s sync status, with the same values as the target''s.'}
              applied-revision: {type: string}
              last-error: {type: string}
              cause: {type: string, description: A code for the last error; the system model lists them.}
        connection: {type: string, enum: [none, connecting, connected]}
        sync: {type: string, enum: [none, in-sync, drifted, pending, refused, unreachable, not-verified, held]}
        intended-revision: {type: string}
        applied-revision: {type: string}
        last-error: {type: string}
        cause: {type: string, description: A code for the last error; the system model lists them.}
        last-contact: {type: string, format: date-time}
        term: {type: string}
        master-arbitration: {type: boolean, description: 'Whether the backend checks the term of each change, so that it refuses a former leader.'}
        observe-only: {type: boolean, description: True if the device is only observed.}
        not-imported: {type: string, description: The first few nodes of the model that the import of an observed device skips.}
        subscription-error: {type: string, description: Why a connected backend reports no state.}
        unsaved: {type: string, description: Why a restart of the device would or might lose changes.}
        unsaved-cause: {type: string, description: 'The kind of that reason: `off`, `waiting`, `failed`, `unknown`, or `withheld` if a save would also store an edit of somebody else.'}
        expected-back: {type: string, format: date-time, description: 'The device was told to reboot, and may be away until this time.'}
        drift:
          title: DriftSummary
          type: object
          description: The result of the last drift check.
          properties:
            checked: {type: string, format: date-time}
            differences: {type: integer}
            additions: {type: integer, description: Nodes that others have added and that are not drift.}
            authors: {type: string, description: 'Whom a device names as the authors of the differences, or that it names nobody.'}
            awaits-policy: {type: boolean, description: True while the policy `correct` or `adopt` has not had its turn at the differences.}
        last-test:
          title: DeviceTest
          type: object
          description: The result of the device's last test, which the actions `test` and `test-write` of its entry in `system` run.
          required: [time, check]
          properties:
            time: {type: string, format: date-time}
            check:
              type: array
              items:
                title: DeviceCheck
                type: object
                required: [position, name, result, detail]
                properties:
                  position: {type: integer, description: The place of the row in the table.}
                  name: {type: string}
                  result: {type: string, enum: [works, does-not-work, not-tried]}
                  detail: {type: string, description: 'What was seen, the cause of the failure, or why it was not tried.'}
                  remedy: {type: string}
                  command: {type: string, description: The command that changes the setting which the remedy means.}
        drift-policy: {type: string, enum: [correct, report, adopt], description: 'The drift policy in effect: the setting `drift`, or else the server''s choice for this kind of backend.'}
        drift-detection: {type: string, enum: [events, timer], description: 'Whether a connected device''s events start a comparison, or only the timer does.'}
        no-events: {type: string, description: Why only the timer finds the device's drift.}
        partly-in-effect:
          type: boolean
          description: True if the adapter does not send something that is configured, or a system enforces something else. The target's `accounting` says what.
        set-aside:
          type: array
          description: The changes of service instances that the device has refused and does not get. Each has its transaction and the reason.
          items: {type: string}
        left-behind:
          type: array
          description: Paths of nodes that were deleted here and are, or may be, still on the device.
          items: {type: string}
        module-difference:
          type: array
          description: Differences between the model and the modules that the backend reports, one sentence each.
          items: {type: string}
        system:
          type: array
          description: The systems behind an adapter. The target is only in sync if all of them are.
          items:
            title: SystemState
            type: object
            required: [name]
            properties:
              name: {type: string}
              status: {type: string, enum: [in-sync, waiting, refused, unreachable, not-verified]}
              since: {type: string, format: date-time}
              reason: {type: string, description: In the system's own words where it gave any.}
              cause: {type: string, description: 'A code for a refused change, such as `login` or `access`.'}
              address: {type: string}
              left-behind:
                type: array
                description: Objects that carry the adapter's mark, but that neither its ledger nor the configuration has. They stay.
                items: {type: string}
    Accounting:
      type: object
      required: [known, remarks]
      properties:
        known: {type: boolean, description: 'False for a target without an adapter, and until its adapter has answered.'}
        remarks:
          type: array
          items: {$ref: '#/components/schemas/Remark'}
    Remark:
      type: object
      required: [path, status, reason]
      properties:
        path: {type: string, description: 'The node, with everything below it. A list without keys stands for all its entries.'}
        status:
          type: string
          enum: [refused, not-sent, differs, not-needed]
          description: '`not-needed` is for labels and for what is disabled or unused. The others should have an effect and do not have it.'
        reason: {type: string, description: A sentence for people.}
        enforced: {type: string, description: 'What the system enforces instead, if the status is `differs`.'}
        message: {type: string, description: The system's own words for a refusal. Only for those who may read all of the target.}
    Drift:
      type: object
      required: [known, edits]
      properties:
        known: {type: boolean, description: Whether the backend could be compared with the configuration. That is not possible while a system behind the backend is down or a change is being sent. Some backends cannot be read at all.}
        checked: {type: string, format: date-time, description: When that was.}
        edits:
          type: array
          description: For each difference, the backend's value (`before`) and the configured value (`after`).
          items: {$ref: '#/components/schemas/ApiEdit'}
        more: {type: boolean, description: 'Whether there are more than are listed, beyond the limit or at paths that the caller may not read.'}
        changed-by:
          title: DriftAuthors
          type: object
          description: Who has made the differences at a device. That is the device's claim, and untrusted text.
          required: [text, authors, others]
          properties:
            text: {type: string, description: 'The claim in words, also if the device names nobody.'}
            authors:
              type: array
              description: At most five.
              items:
                title: DriftAuthor
                type: object
                required: [user]
                properties:
                  user: {type: string}
                  source: {type: string, description: The address from which the user has logged in.}
            others: {type: boolean, description: Whether there may be authors who are not named.}
        revoked:
          type: array
          description: After a restore, the paths of the SIM cards and accounts that have no access at the backend, and that a correction would give it again.
          items: {type: string}
        additions:
          type: array
          description: Nodes that others have added inside the target's entries and ordered lists (`before`), and that do not count as drift; at most 1,000.
          items: {$ref: '#/components/schemas/ApiEdit'}
        unknown:
          type: array
          description: 'The paths that could not be compared: the device does not show them, or their values cannot be read. At most 1,000.'
          items: {type: string}
        backends:
          type: array
          description: Each backend, if there are several or one could not be compared. `edits` has their differences in this order.
          items:
            title: BackendDrift
            type: object
            required: [name, known, differences]
            properties:
              name: {type: string}
              known: {type: boolean, description: Whether it could be compared.}
              differences: {type: integer, description: How many of the `edits` are about it.}
              reason: {type: string, description: 'Why it, or a part of it, could not be compared.'}
    Correction:
      type: object
      required: [target]
      properties:
        target: {type: string}
        withheld: {type: array, items: {type: string}, description: 'The SIM cards, accounts and keys whose access was withheld.'}
        holds:
          type: array
          description: The backends that were held when the request came.
          items:
            title: BackendHold
            type: object
            required: [backend, since, ends]
            properties:
              backend: {type: string}
              since: {type: string, description: 'For people: the event that began the hold.'}
              ends: {type: boolean, description: 'Whether the correction ends the hold. If not, it skips the backend.'}
        drift: {$ref: '#/components/schemas/Drift'}
        effects: {type: array, description: 'Of a dry run: the destructive effects of the changes that wait for an adapter.', items: {$ref: '#/components/schemas/ApiEffect'}}
        deletes-most: {type: boolean, description: 'Of a dry run: whether it deletes most of the values of a backend.'}
        refusal: {type: string, description: 'Of a dry run: why the same request would be refused.'}
    BackendOutcomes:
      type: object
      required: [targets, total]
      properties:
        targets:
          type: array
          items:
            title: BackendOutcome
            type: object
            required: [target, outcome]
            properties:
              target: {type: string}
              outcome: {type: string, enum: [same, differs, unknown, correcting, committed, would-change, unchanged, awaits-approval, failed]}
              message: {type: string, description: 'Why it failed, which approval it waits for, or what was left out.'}
              transaction: {type: integer, format: int64}
              drift: {$ref: '#/components/schemas/Drift'}
              correction: {$ref: '#/components/schemas/Correction'}
              edits: {type: array, description: 'Of a dry run: the first 1,000 edits of the configuration.', items: {$ref: '#/components/schemas/ApiEdit'}}
        total: {type: integer, description: The number of targets on all pages.}
        next: {type: string, description: 'The `after` of the next page; absent on the last one.'}
    PickList:
      type: object
      required: [values, more]
      properties:
        values:
          type: array
          items:
            title: PickValue
            type: object
            required: [value]
            properties:
              value: {type: string}
              text: {type: string, description: What people call it.}
        more: {type: boolean, description: Whether there are more than are listed.}
        source:
          title: PickSource
          type: object
          description: 'Of a reference: the leaves that the values come from.'
          required: [target, path]
          properties:
            target: {type: string}
            path: {type: string, description: With * for each key that may have any value.}
    Owner: {type: string, enum: [trimtab, git, environment, service, loop]}
    Authority:
      type: object
      required: [rules, overrides, values, more]
      properties:
        repository: {$ref: '#/components/schemas/AuthorityRepository'}
        rules: {type: array, items: {$ref: '#/components/schemas/AuthorityRule'}, description: The first that covers a node decides.}
        overrides: {type: array, items: {$ref: '#/components/schemas/AuthorityOverride'}}
        values: {type: array, items: {$ref: '#/components/schemas/OwnedValue'}}
        hasServices: {type: boolean, description: Whether services own values anywhere in the target.}
        more: {type: boolean}
    AuthorityRepository:
      type: object
      required: [name, url, branch, proposes]
      properties:
        name: {type: string}
        url: {type: string}
        branch: {type: string}
        proposes: {type: boolean}
    AuthorityRule:
      type: object
      required: [name, path, owner, latched]
      properties:
        name: {type: string}
        path: {type: string}
        owner: {$ref: '#/components/schemas/Owner'}
        latched: {type: boolean}
    AuthorityOverride:
      type: object
      required: [target, path, by, reason, until]
      properties:
        target: {type: string}
        path: {type: string}
        by: {type: string}
        reason: {type: string}
        until: {type: string, format: date-time}
    OwnedValue:
      type: object
      required: [path, value, owner]
      properties:
        path: {type: string}
        value: {type: string}
        owner: {$ref: '#/components/schemas/Owner'}
        rule: {type: string}
        file: {type: string}
        overriddenUntil: {type: string, format: date-time}
        owners: {type: array, items: {$ref: '#/components/schemas/OwnerShare'}, description: The owners of the value. The first owner decides.}
        moreOwners: {type: boolean, description: More than 100 claims are on the value.}
    OwnerShare:
      type: object
      description: An instance or a loop that you may not read has no name and no rule.
      required: [owner, why]
      properties:
        owner: {$ref: '#/components/schemas/Owner'}
        why: {type: string, description: For people.}
        name: {type: string, description: 'Of the repository, service or loop.'}
        rule: {type: string}
        file: {type: string}
        latched: {type: boolean}
        target: {type: string, description: That holds the instance.}
        instance: {type: string, description: Its path.}
        priority: {type: integer}
        member: {type: string, description: The value of a leaf-list that the instance claims.}
        overruled: {type: boolean}
        adopted: {type: boolean}
        backsOffUntil: {type: string, format: date-time}
    OverrideRequest:
      type: object
      additionalProperties: false
      required: [reason, seconds]
      x-lenient: [reason, seconds]
      properties:
        path: {type: string, default: /}
        reason: {type: string, minLength: 1, maxLength: 1000}
        seconds: {type: integer, minimum: 1, maximum: 2592000}
    TriedOperations:
      type: object
      required: [operations]
      properties:
        operations: {type: array, items: {$ref: '#/components/schemas/Operation'}}
