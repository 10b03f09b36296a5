# Files, plans, repositories and recovery. A fragment of the API; see docs/contributing/add-an-endpoint.md.
paths:
  /api/v1/export:
    post:
      operationId: exportFiles
      x-right: known
      tags: [git]
      summary: Export configurations as YAML files
      description: It changes nothing. The server builds the answer in memory, so ask for a large export in the parts that `/api/v1/export/parts` names.
      requestBody:
        content:
          application/json: {schema: {$ref: '#/components/schemas/ExportRequest'}}
      responses:
        <<: *read-one
        '200':
          description: The files.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Export'}}
        '422': {$ref: '#/components/responses/Invalid'}
  /api/v1/export/parts:
    post:
      operationId: divideExport
      x-right: known
      tags: [git]
      summary: Divide an export into parts that need little memory
      description: It changes nothing.
      requestBody:
        content:
          application/json:
            schema:
              x-record: ExportPartsRequest
              type: object
              additionalProperties: false
              properties:
                targets: {type: array, items: {type: string}, description: All that you may export when left out.}
      responses:
        <<: *read-one
        '200':
          description: The targets of each part.
          content:
            application/json:
              schema:
                x-record: ExportParts
                type: object
                required: [parts]
                properties:
                  parts:
                    type: array
                    items:
                      x-record: ExportPart
                      type: object
                      required: [targets]
                      properties:
                        targets: {type: array, items: {type: string}}
  /api/v1/plans:
    post:
      operationId: makePlan
      x-right: known
      tags: [git]
      summary: Compare files with the configuration
      description: It changes nothing. A 422 has `faults`, each with `file`, `line` and `reason`.
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/PlanRequest'}}
      responses:
        <<: *read-one
        '200':
          description: The difference, without the values of secrets.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Plan'}}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/Invalid'}
  /api/v1/plans/apply:
    post:
      operationId: applyPlan
      x-right: known
      tags: [git]
      summary: Apply a saved plan
      description: A plan that is stale is refused with 409.
      parameters: *transaction-options
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/PlanToApply'}}
      responses: *change
  /api/v1/repositories:
    get:
      operationId: listRepositories
      x-right: known
      tags: [git]
      summary: List the Git repositories with their state
      responses:
        <<: *read
        '200':
          description: Those whose settings you may read.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Repositories'}}
  /api/v1/repositories/{name}/sync:
    parameters: &repository
      - {name: name, in: path, required: true, description: Name of a repository., schema: {type: string}}
    post:
      operationId: syncRepository
      x-right: administers
      tags: [git]
      summary: Fetch, apply and write back now
      requestBody:
        content:
          application/json: {schema: {$ref: '#/components/schemas/SyncRequest'}}
      responses:
        <<: *read-one
        '200':
          description: The state afterwards, which may have an error.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Repository'}}
        '403': {$ref: '#/components/responses/Denied'}
  /api/v1/repositories/{name}/accept:
    parameters: *repository
    post:
      operationId: acceptCommit
      x-right: administers
      tags: [git]
      summary: Apply the commit that waits because of its destructive effects
      description: >-
        For those who may change all of the waiting targets. Unless `allow-effects` has each kind, the answer is 409 and lists the effects.
      parameters:
        - {name: commit, in: query, required: true, description: As in the state's unaccepted-commit., schema: {type: string, maxLength: 64}}
        - {$ref: '#/components/parameters/allow-effects'}
      responses:
        <<: *read-one
        '200':
          description: The state afterwards, which may have an error.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Repository'}}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/repositories/{name}/webhook:
    parameters: *repository
    post:
      operationId: notifyRepository
      x-right: open
      x-more-parameters: ['*']
      tags: [git]
      summary: Notify the server of a push
      description: For forges. It needs `X-Hub-Signature-256`, `webhook-signature` or `X-Gitlab-Token` with the repository's secret.
      security: [{}]
      responses:
        <<: *read
        '202':
          description: The repository will be fetched.
  /api/v1/sealing-key:
    get:
      operationId: getPublicKey
      x-right: known
      tags: [git]
      summary: Read the public key for sealing secrets
      responses:
        <<: *read
        '200':
          description: The public key.
          content:
            application/json: {schema: {$ref: '#/components/schemas/PublicKey'}}
  /api/v1/sealing-key/private:
    get:
      operationId: getSealingKey
      x-right: administers
      tags: [git]
      summary: Read the private key that decrypts sealed secrets
      responses:
        <<: *read
        '200':
          description: Every key, one on each line.
          content:
            application/json: {schema: {$ref: '#/components/schemas/SealingKey'}}
        '403': {$ref: '#/components/responses/Denied'}
    post:
      operationId: addSealingKey
      x-right: administers
      tags: [git]
      summary: Replace the sealing key
      description: Without a key in the body, the server generates a key. Secrets that were sealed with earlier keys can still be decrypted.
      requestBody:
        content:
          application/json: {schema: {$ref: '#/components/schemas/SealingKey'}}
      responses:
        <<: *read
        '200':
          description: The new public key.
          content:
            application/json: {schema: {$ref: '#/components/schemas/PublicKey'}}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/recovery:
    post:
      operationId: recover
      x-right: administers
      tags: [git]
      summary: Restore a deployment from a repository into an empty server
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/RecoveryRequest'}}
      responses:
        <<: *read-one
        '200':
          description: What was restored.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Recovery'}}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/Invalid'}
  /api/v1/targets/{target}/release:
    parameters: [{$ref: '#/components/parameters/target'}]
    post:
      operationId: releaseTarget
      x-right: administers
      tags: [git]
      summary: Resume delivery and write-back for a target that a recovery did not restore
      description: Its backends and its repository get its current configuration, and lose the rest. That is an effect of the kind `delete`.
      parameters:
        - {name: empty, in: query, description: Whether the target may be empty. They then lose its configuration., schema: {type: boolean}}
        - {$ref: '#/components/parameters/allow-effects'}
      responses:
        <<: *read-one
        '204':
          description: It is released.
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}

components:
  schemas:
    SpecialFiles:
      type: object
      additionalProperties: {type: string}
      description: What is neither a file nor a folder, by its path. Each is `link`, `submodule` or `other`. A file in a target's `_files` that cannot be sent as text is `binary` or `large`.
    UnrestoredTarget:
      type: object
      description: A target that is neither sent nor written back until it is released.
      required: [target, reason]
      properties:
        target: {type: string}
        reason: {type: string}
    ExportRequest:
      type: object
      additionalProperties: false
      properties:
        targets: {type: array, items: {type: string}}
        files: {type: object, additionalProperties: {type: string}, description: 'Earlier files whose ciphertexts and comments are kept, and their values that you may not read.'}
        special: {$ref: '#/components/schemas/SpecialFiles'}
    Export:
      type: object
      required: [targets, masked, gone, files]
      properties:
        gone: {type: array, items: {type: string}, description: The earlier files of entries that no longer exist.}
        targets: {type: array, items: {type: string}}
        masked: {type: array, items: {type: string}, description: Targets with secrets that you may not reveal.}
        partial: {type: array, items: {type: string}, description: Targets of which you may not read everything.}
        skipped: {type: array, items: {type: object}, description: 'The first 100 earlier files that cannot be read and stay as they are, each with `file`, `line` and `reason`.'}
        files: {type: object, additionalProperties: {type: string}, description: 'The text of each file by its path, which begins with its target.'}
    PlanRequest:
      type: object
      additionalProperties: false
      required: [files]
      x-lenient: [files]
      properties:
        files: {type: object, additionalProperties: {type: string}, description: 'The text of each file by its path, which begins with its target.'}
        special: {$ref: '#/components/schemas/SpecialFiles'}
        prune: {type: boolean, default: false, description: Whether values that are not in the files are deleted.}
        revert: {type: boolean, default: false, description: 'Whether the files take an earlier change back. Backends then treat it as an undo.'}
    Plan:
      type: object
      required: [changed, targets, keptCount, kept, digest, revisions]
      properties:
        changed: {type: boolean}
        targets: {type: array, items: {x-record: ApiTargetChange, type: object}, description: As in the answer to a dry run.}
        keptCount: {type: integer, format: int64}
        kept: {type: array, items: {x-record: ApiPlace, type: object}, description: The first 100 places that only `prune` would remove.}
        unseen: {type: array, items: {x-record: ApiPlace, type: object}, description: The places at or below which it may change values that you may not read.}
        uncomparedCount: {type: integer, format: int64}
        uncompared: {type: array, items: {x-record: ApiPlace, type: object}, description: The first 100 places of the files that you may neither see nor write; the plan leaves them out.}
        effects: {type: array, items: {$ref: '#/components/schemas/ApiEffect'}, description: As in the answer to a dry run.}
        previews: {type: array, items: {$ref: '#/components/schemas/ApiPreview'}, description: As in the answer to a dry run.}
        warnings: {type: array, items: {type: string}, description: As in the answer to a dry run.}
        not-in-effect: {type: array, items: {$ref: '#/components/schemas/ApiIneffective'}, description: As in the answer to a dry run.}
        objections: {type: array, items: {$ref: '#/components/schemas/ApiObjection'}, description: As in the answer to a dry run.}
        digest: {type: string}
        revisions: {type: object, additionalProperties: {type: integer, format: int64}}
    PlanToApply:
      type: object
      additionalProperties: false
      required: [files, digest, revisions]
      x-lenient: [files]
      properties:
        files: {type: object, additionalProperties: {type: string}, description: 'The text of each file by its path, which begins with its target.'}
        special: {$ref: '#/components/schemas/SpecialFiles'}
        prune: {type: boolean, default: false}
        revert: {type: boolean, default: false}
        digest: {type: string}
        revisions: {type: object, additionalProperties: {type: integer, format: int64}}
    Repositories:
      type: object
      required: [repositories]
      properties:
        repositories: {type: array, items: {$ref: '#/components/schemas/Repository'}}
        unrestored: {type: array, items: {$ref: '#/components/schemas/UnrestoredTarget'}}
    Repository:
      type: object
      required: [name, url, branch, folder, follows, writesBack, state]
      properties:
        name: {type: string}
        url: {type: string}
        branch: {type: string}
        folder: {type: string}
        follows: {type: boolean}
        writesBack: {type: boolean}
        state: {$ref: '#/components/schemas/RepositoryState'}
        refused: {type: array, items: {type: string}, description: 'Its targets whose backends refuse their configuration. The `applied-commit` is then stored, and not in effect there.'}
    RepositoryState:
      type: object
      properties:
        seen-commit: {type: string}
        applied-commit: {type: string}
        unaccepted-commit: {type: string, description: The commit that waits until a person accepts its effects.}
        written-transaction: {type: string}
        fetched: {type: string, format: date-time}
        last-error: {type: string}
        fault: {type: array, items: {$ref: '#/components/schemas/FileFault'}}
        not-applied: {type: array, items: {type: string}}
        latched-leaf: {type: array, items: {$ref: '#/components/schemas/LatchedLeaf'}}
    FileFault:
      type: object
      required: [number, file, reason]
      properties:
        number: {type: integer, format: int64}
        file: {type: string}
        line: {type: integer, format: int64}
        reason: {type: string}
    LatchedLeaf:
      type: object
      required: [target, path, policy]
      properties:
        target: {type: string}
        path: {type: string}
        policy: {type: string}
        observed: {type: string}
        latched: {type: string}
        proposal: {type: string}
        alert: {type: string}
    SyncRequest:
      type: object
      additionalProperties: false
      properties:
        acceptRewrite: {type: boolean, default: false, description: 'Accepts a rewritten branch, and starts again from its current commit. For administrators.'}
    PublicKey:
      type: object
      required: [publicKey]
      properties:
        publicKey: {type: string}
    SealingKey:
      type: object
      additionalProperties: false
      properties:
        sealingKey: {type: string}
    RecoveryRequest:
      type: object
      additionalProperties: false
      required: [url]
      properties:
        url: {type: string}
        branch: {type: string, default: main}
        folder: {type: string}
        credentials: {type: string}
        sealingKey: {type: string}
        inheritBindings: {type: boolean, description: Whether existing accounts get the restored bindings that name them.}
        allocateAgain: {type: boolean, description: Whether service instances get new values for the allocated leaves that their files lack. Without it such files are refused.}
        hold: {type: boolean, description: 'Whether each backend is compared before it gets anything, and all that acts by itself is paused. The default is true.'}
        commit: {type: string, maxLength: 64, description: The whole id of the commit that the branch must be at. It then needs no signature.}
    Recovery:
      type: object
      required: [commit, transaction, targets, rollouts]
      properties:
        commit: {type: string}
        transaction: {type: integer, format: int64}
        targets: {type: array, items: {type: string}}
        rollouts: {type: array, items: {type: string}, description: A sentence for each rollout that was under way.}
        unrestored: {type: array, items: {$ref: '#/components/schemas/UnrestoredTarget'}}
        notInGit: {type: array, items: {type: string}, description: A sentence for each kind of data that is not restored.}
