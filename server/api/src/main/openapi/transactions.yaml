# Transactions, the past, and events. A fragment of the API; see docs/contributing/add-an-endpoint.md.
paths:
  /api/v1/targets/{target}/diff:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getDifference
      x-right: known
      x-cacheable: true
      tags: [transactions]
      summary: Compare two revisions of a target, two times, or two targets
      description: With times or `other`, devices are compared as the archive has them. For other targets, the stored configurations are compared.
      parameters:
        - name: from
          in: query
          description: The revision to begin with. It is required without `from-time` and `other`.
          schema: {type: integer, format: int64, minimum: 0}
        - name: to
          in: query
          description: The revision to end with; the present one when left out.
          schema: {type: integer, format: int64, minimum: 0}
        - {name: from-time, in: query, description: 'The time to begin with; the present when left out. If the archive of one device begins later, its oldest version is taken.', schema: {type: string, format: date-time}}
        - {name: to-time, in: query, description: The time to end with; the present when left out., schema: {type: string, format: date-time}}
        - {name: other, in: query, description: The target to end with; the same one when left out., schema: {type: string}}
        - {name: device, in: query, description: 'For a device with an archive, `from` and `to` stand for the times at which the device got those revisions.', schema: {type: boolean}}
        - {name: read, in: query, description: Reads the devices first whose present is compared., schema: {type: boolean}}
        - {name: configured, in: query, description: 'Compares the stored configurations, also of devices.', schema: {type: boolean}}
      responses:
        <<: *read-one
        '200':
          description: The edits that lead from the first revision to the second.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Difference'}}
  /api/v1/targets/{target}/blame:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getBlame
      x-right: known
      tags: [transactions]
      summary: Find out who set each leaf
      parameters:
        - {$ref: '#/components/parameters/path'}
      responses:
        <<: *read-one
        '200':
          description: Every leaf that somebody set, at or below the path.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Blame'}}
  /api/v1/transactions:
    get:
      operationId: listTransactions
      x-right: known
      x-cacheable: true
      tags: [transactions]
      summary: List the transactions, newest first
      parameters:
        - name: limit
          in: query
          description: How many at most.
          schema: {type: integer, minimum: 1, maximum: 500, default: 50}
        - name: before
          in: query
          description: Only transactions before this one; `next` of the page before.
          schema: {type: integer, format: int64, minimum: 1}
        - {$ref: '#/components/parameters/selector'}
        - name: target
          in: query
          description: Only those that changed this target.
          schema: {type: string}
        - name: path
          in: query
          description: Only those that changed something here or below, in the target.
          schema: {type: string}
        - name: principal
          in: query
          description: Only those of this user.
          schema: {type: string}
        - name: since
          in: query
          description: Only those of this time or later.
          schema: {type: string, format: date-time}
        - name: until
          in: query
          description: Only those of this time or earlier.
          schema: {type: string, format: date-time}
        - name: comment
          in: query
          description: Only those with this text in their comment, in any case.
          schema: {type: string}
      responses:
        <<: *read
        '200':
          description: A page, which may be short or empty and still have a next one.
          content:
            application/json:
              schema:
                title: TransactionPage
                type: object
                required: [transactions]
                properties:
                  transactions: {type: array, items: {$ref: '#/components/schemas/Transaction'}}
                  next: {type: integer, format: int64, description: The `before` of the next page; left out on the last.}
                  oldest: &oldest
                    title: OldestTransaction
                    description: The oldest transaction that is kept. It is on the last page if older ones that you asked for may have been deleted.
                    type: object
                    required: [transaction, time]
                    properties:
                      transaction: {type: integer, format: int64}
                      time: {type: string, format: date-time}
    post:
      operationId: commitTransaction
      x-right: conditional
      tags: [transactions]
      summary: Commit several changes as one atomic transaction
      parameters:
        - {$ref: '#/components/parameters/dry-run'}
        - {$ref: '#/components/parameters/comment'}
        - {$ref: '#/components/parameters/idempotency-key'}
        - {$ref: '#/components/parameters/prefer'}
        - {$ref: '#/components/parameters/undo-if-refused'}
        - {$ref: '#/components/parameters/no-overwrite'}
        - {$ref: '#/components/parameters/allow-effects'}
        - {$ref: '#/components/parameters/confirm-within'}
        - {$ref: '#/components/parameters/propose'}
        - {$ref: '#/components/parameters/start-at'}
        - {$ref: '#/components/parameters/start-within'}
        - name: change-set
          in: query
          description: Id of one of your change sets, which the operations are tried on; only with `dry-run`.
          schema: {type: string}
        - name: compare
          in: query
          description: Also checks the backends for drift at the places of the operations, whether or not those change anything; only with `dry-run`.
          schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/TransactionRequest'}}
          application/yang-data+json: {schema: {$ref: '#/components/schemas/TransactionRequest'}}
      responses:
        <<: *change
        '201': {$ref: '#/components/responses/Created'}
  /api/v1/history:
    get:
      operationId: listHistory
      x-right: known
      x-cacheable: true
      tags: [transactions]
      summary: List changes, edits at devices and alarms in one timeline, newest first
      description: All transactions of a rollout are one row, and so are one person's imports that follow each other within two minutes.
      parameters:
        - {name: limit, in: query, description: How many rows at most., schema: {type: integer, minimum: 1, maximum: 500, default: 50}}
        - {name: before, in: query, description: 'Only rows before this place: `next` of the page before, or the number of a transaction.', schema: {type: string}}
        - {name: kind, in: query, description: 'Some of `change`, `edit` and `alarm`, with commas between them; all by default.', schema: {type: string}}
        - {$ref: '#/components/parameters/selector'}
        - {name: target, in: query, description: Only the part of each row that concerns this target., schema: {type: string}}
        - {name: path, in: query, description: 'Only what happened here or below, in the target.', schema: {type: string}}
        - {name: principal, in: query, description: 'Only what this person did, in Trimtab or at a device.', schema: {type: string}}
        - {name: since, in: query, description: Only what happened at this time or later., schema: {type: string, format: date-time}}
        - {name: until, in: query, description: Only what happened at this time or earlier., schema: {type: string, format: date-time}}
        - {name: comment, in: query, description: 'Only transactions with this text in their comment, in any case.', schema: {type: string}}
        - {$ref: '#/components/parameters/log-format'}
      responses:
        <<: *read
        '200':
          description: A page, which may be short or empty and still have a next one.
          content:
            application/json:
              schema:
                title: HistoryPage
                type: object
                required: [rows]
                properties:
                  rows: {type: array, items: {$ref: '#/components/schemas/HistoryRow'}}
                  next: {type: string, description: The `before` of the next page; left out on the last.}
                  oldest: *oldest
            text/csv: {schema: {type: string}}
  /api/v1/transactions/{index}:
    parameters: *index
    get:
      operationId: getTransaction
      x-right: known
      x-cacheable: true
      tags: [transactions]
      summary: Read a transaction with its edits
      responses:
        <<: *read-one
        '200':
          description: The transaction, as far as you may read it.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Transaction'}}
  /api/v1/transactions/{index}/rollback:
    parameters: *index
    post:
      operationId: rollBackTransaction
      x-right: known
      tags: [transactions]
      summary: Undo a transaction with a new transaction
      parameters: *transaction-options
      responses: *change
  /api/v1/pending-commits:
    get:
      operationId: listPendingCommits
      x-right: known
      tags: [transactions]
      summary: List the commits that wait for confirmation
      parameters:
        - {$ref: '#/components/parameters/selector'}
        - {$ref: '#/components/parameters/offset'}
        - {$ref: '#/components/parameters/limit'}
      responses:
        <<: *read-one
        '200':
          description: The pending commits that have a target that you may see, nearest deadline first.
          content:
            application/json:
              schema:
                title: PendingCommits
                type: object
                required: [commits]
                properties:
                  commits: {type: array, items: {$ref: '#/components/schemas/ApiPendingCommit'}}
                  total: {type: integer, description: 'With a limit, the number of items on all pages.'}
  /api/v1/pending-commits/{id}/confirm:
    parameters: &pending-commit
      - {name: id, in: path, required: true, description: The id of the commit., schema: {type: string}}
    post:
      operationId: confirmCommit
      x-right: known
      tags: [transactions]
      summary: Keep a change, and unlock its targets
      parameters:
        - &pending-target {name: target, in: query, description: 'One of its targets, if several commits have this id.', schema: {type: string}}
      responses:
        <<: *read-one
        '204': {description: It is confirmed.}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/pending-commits/{id}/cancel:
    parameters: *pending-commit
    post:
      operationId: cancelCommit
      x-right: known
      tags: [transactions]
      summary: Undo a change now, and unlock its targets
      parameters:
        - *pending-target
        - {$ref: '#/components/parameters/prefer'}
      responses: *change
  /api/v1/pending-commits/{id}/extend:
    parameters: *pending-commit
    post:
      operationId: extendCommit
      x-right: known
      tags: [transactions]
      summary: Set a new deadline for a pending commit
      parameters:
        - *pending-target
        - {name: confirm-within, in: query, required: true, description: Seconds from now., schema: {type: integer, minimum: 1, maximum: 86400}}
      responses:
        <<: *read-one
        '200':
          description: The commit with its new deadline.
          content:
            application/json: {schema: {$ref: '#/components/schemas/ApiPendingCommit'}}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/migrations:
    post:
      operationId: migrateTargets
      x-right: known
      x-cacheable: true
      tags: [transactions]
      summary: Migrate targets to another version of their model
      parameters: *transaction-options
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/Migration'}}
      responses: *change
  /api/v1/events:
    get:
      operationId: followEvents
      x-right: known
      tags: [events]
      summary: Stream events
      parameters:
        - name: Last-Event-ID
          in: header
          description: The last id that the client got; it gets every transaction after it.
          schema: {type: string}
        - name: state
          in: query
          description: A path whose state all devices stream while this request lasts, so that the event `reported` has it.
          schema: {type: string}
      responses:
        <<: *read
        '200':
          description: An endless stream of server-sent events. docs/reference/rest.md lists them.
          content:
            text/event-stream: {schema: {type: string}}
        '429': {$ref: '#/components/responses/Throttled'}

components:
  schemas:
    Transaction:
      type: object
      required: [transaction, time, principal, comment, targets]
      properties:
        transaction: {type: integer, format: int64}
        time: {type: string, format: date-time}
        principal: {type: string, description: Who made it.}
        comment: {type: string, description: Why; may be empty.}
        undone-by: {type: integer, format: int64, description: The transaction that undid this one after a backend had refused it.}
        targets: {type: array, items: {$ref: '#/components/schemas/TransactionTarget'}}
        taken-back-by: {type: integer, format: int64, description: 'The transaction that undid this one, for any reason, at each target that the caller sees. An automatic undo keeps newer values. It is found among the newest 50 of a target. Only where one transaction is read.'}
    HistoryRow:
      type: object
      required: [kind, time, what, targets, target-count]
      properties:
        kind: {type: string, enum: [change, edit, alarm], description: A change in Trimtab; an edit at a device; or an alarm.}
        time: {type: string, format: date-time, description: 'When the newest transaction was committed, the edit was found, or the alarm was raised.'}
        what: {type: string, description: 'What has changed, or the text of the alarm; for people.'}
        targets: {type: array, maxItems: 1000, items: {type: string}, description: The first of the targets that you may read and that the filters select.}
        target-count: {type: integer}
        who: {type: string, description: 'The author of a change, or whom the device has named for an edit.'}
        comment: {type: string}
        workflow: {type: string, description: 'The workflow that has made the change on behalf of `who`, unless it is a rollout.'}
        result:
          type: string
          enum: [committed, applied, verified, pending, unreachable, refused, differs, superseded, not-verified, running, stopped, undone, partly-undone, raised, cleared]
          description: Left out for an edit. An undo is found among the newest 1,000 changes of a target.
        reason: {type: string, description: 'Why it was undone, stopped or refused, or what of it is not in effect.'}
        transactions: {type: array, items: {type: integer, format: int64}, description: 'The oldest first. An edit has one only at an observed target.'}
        undone-by: {type: integer, format: int64}
        revision: {type: integer, format: int64, description: 'The revision after the newest transaction, if the row has one target.'}
        edits: {type: array, items: {$ref: '#/components/schemas/ApiEdit'}, description: 'Of an edit without a transaction, unless they are more than 100 or larger than 64 KiB.'}
        alarm-type: {type: string}
        severity: {type: string}
        cleared: {type: string, format: date-time}
        page: {type: string, description: 'The page of the portal with the details, below `/portal`.'}
    TransactionTarget:
      type: object
      required: [target, model, version, revision]
      properties:
        target: {type: string}
        model: {type: string}
        version: {type: string}
        revision: {type: integer, format: int64, description: The target's revision after the transaction.}
        previous-revision: {type: integer, format: int64, description: 'The previous revision, if a restore lies between the two. Otherwise the previous revision is one less.'}
        status: {type: string, enum: [applied, refused, superseded, pending, unreachable, not-verified, differs], description: 'The outcome at the backend; left out without a backend. With several backends, the worst outcome.'}
        backends: {type: array, description: 'The outcome at each backend, if the target has backends beside its connection.', items: {$ref: '#/components/schemas/ApiBackendStatus'}}
        reason: {type: string, description: 'Why the backend refused it, what of an applied change is not in effect, or what it has overwritten.'}
        overwrote: {type: boolean, description: 'True if all of the change is in effect, and the reason only names the values of others that it has overwritten.'}
        edits: {type: array, items: {$ref: '#/components/schemas/ApiEdit'}, description: Only where one transaction is read.}
        only-ownership: {type: boolean, description: True if services changed who owns values and no value. Only where one transaction is read.}
        migrated: {$ref: '#/components/schemas/ApiMigrated'}
        imported: {type: boolean, description: True if the change is an import from a backend or the undo of one. Neither changes that backend.}
    TransactionRequest:
      type: object
      additionalProperties: false
      description: It has either `operations` or `go-back`.
      properties:
        go-back:
          x-record: GoBack
          type: object
          additionalProperties: false
          description: >-
            Gives devices archived versions. The server finds the operations, and first imports the places that differ. It needs `target` with
            `at`, `revision` or `from`, or `selector` with `at`. The warnings name what becomes managed, and what cannot be restored. A device
            without a difference is left as it is.
          properties:
            target: {type: string}
            selector: {type: string, description: Selects the devices by their labels. Targets without an archive are skipped.}
            revision: {type: integer, format: int64, minimum: 0, description: 'It stands for the time at which the device got it. A target without an archive gets the stored configuration of that revision.'}
            at: {type: string, format: date-time, description: 'The device gets what it had at this time. With `from`, the default is the last configuration.'}
            from: {type: string, description: 'The target whose device this one replaces. Without `path`, its labels and services move to this one.'}
            path: {type: string, description: Only this part is restored.}
        operations:
          type: array
          minItems: 1
          description: The operations run in order, and each sees the results of the earlier operations.
          items: {$ref: '#/components/schemas/Operation'}
        revisions:
          type: object
          description: The revision that each target must have, by target name.
          additionalProperties: {type: integer, format: int64, minimum: 0}
        comment: {type: string, description: Why.}
        matched: {type: string, description: The value of `matched` from a dry run. The transaction is refused if its selectors and wildcards now match something else.}
        verify:
          x-record: VerifyOptions
          type: object
          additionalProperties: false
          description: >-
            Undoes the change unless all that worked before still works. A transaction is then answered with 202 and `rollout`, which tells
            the outcome. A rollout compares after each wave. Not for change sets.
          properties:
            settle: {type: integer, minimum: 1, maximum: 3600, description: 'The seconds between the arrival of the change and the comparison; 30 by default.'}
            watch: {type: string, description: A selector of further targets to compare.}
            expect-loss:
              type: array
              maxItems: 100
              items: {type: string, maxLength: 1024}
              description: What may stop working. Each is a path, the type of an alarm, the name of a compliance rule, `login`, `write`, `routes`, `state`, or `drift`.
            max-loss: {type: integer, minimum: 0, maximum: 100, description: 'The percentage that may be lost of entries that come and go, such as the phones of a site; 10 by default.'}
    Difference:
      type: object
      required: [target, from, to, edits]
      properties:
        target: {type: string}
        from: {$ref: '#/components/schemas/ModelRevision'}
        to: {$ref: '#/components/schemas/ModelRevision'}
        edits: {type: array, items: {$ref: '#/components/schemas/ApiEdit'}}
        notes: {type: array, items: {type: string}, description: What could not be compared as it was asked for.}
    ModelRevision:
      type: object
      required: [revision, model, version]
      properties:
        revision: {type: integer, format: int64}
        model: {type: string}
        version: {type: string}
        target: {type: string, description: Left out when two revisions are compared.}
        time: {type: string, format: date-time, description: 'The time of the archived version; left out for a stored configuration.'}
        checked: {type: string, format: date-time, description: When the device was last found to have its newest version.}
        problem: {type: string, description: Why the device may have changed since.}
    Blame:
      type: object
      required: [target, revision, transactions, leaves]
      properties:
        target: {type: string}
        revision: {type: integer, format: int64}
        before: {type: string, format: date-time, description: Leaves without a transaction were set before this time.}
        transactions:
          type: array
          items:
            title: BlamedTransaction
            type: object
            required: [transaction, time, principal, comment]
            properties:
              transaction: {type: integer, format: int64}
              time: {type: string, format: date-time}
              principal: {type: string}
              comment: {type: string}
        leaves:
          type: array
          items:
            title: BlamedLeaf
            type: object
            required: [path, value]
            properties:
              service: {type: boolean, description: True if a service made it in that transaction.}
              path: {type: string}
              value: {$ref: '#/components/schemas/Value'}
              transaction: {type: integer, format: int64}
    Migration:
      type: object
      required: [version]
      additionalProperties: false
      properties:
        version: {type: string, description: The version to go to.}
        targets: {type: array, minItems: 1, items: {type: string}}
        model: {type: string, description: 'Instead of targets, for a dry run: all targets of this model.'}
