# The server's keys. A fragment of the API; see docs/contributing/add-an-endpoint.md.
paths:
  /api/v1/keys:
    get:
      operationId: listKeys
      x-right: guarded-read
      tags: [backup]
      summary: Show the age of each key, and the progress of a data key rotation
      description: For administrators and auditors. The answer has the ids of the keys, but never a key.
      responses:
        <<: *read
        '200':
          description: The keys.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Keys'}}
        '403': {$ref: '#/components/responses/Denied'}
  /api/v1/keys/{key}/rotate:
    parameters:
      - {name: key, in: path, required: true, description: '`data`, `signing` or `sealing`.', schema: {type: string}}
    post:
      operationId: rotateKey
      x-right: administers
      tags: [backup]
      summary: Rotate one key
      description: For administrators. A new data key is active when the request returns. Existing data is encrypted again in the background.
      parameters:
        - {name: at-once, in: query, description: For the signing key. Ends every session., schema: {type: boolean, default: false}}
      responses: &rotated
        <<: *read-one
        '200':
          description: What was changed.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Rotation'}}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/keys/after-theft:
    post:
      operationId: rotateKeysAfterTheft
      x-right: administers
      tags: [backup]
      summary: Change all keys, and list the secrets that a thief knows
      description: For administrators. It ends every session. It is refused until all nodes have the new key file, and for a key that the stolen disk may have had.
      parameters:
        - {name: new-key, in: query, required: true, description: The id of the key file's key that was made after the theft., schema: {type: string, maxLength: 64}}
      responses: *rotated
components:
  schemas:
    Keys:
      type: object
      required: [keys, older-data-keys, nodes, earlier-backups, warnings]
      properties:
        keys: {type: array, items: {$ref: '#/components/schemas/Key'}}
        older-data-keys: {type: array, items: {type: string}, description: The ids of the older data keys that are still needed.}
        nodes: {type: array, items: {$ref: '#/components/schemas/NodeKeys'}}
        earlier-backups: {type: array, items: {$ref: '#/components/schemas/BackupKeys'}, description: The leader's scheduled backups with an earlier key.}
        warnings: {type: array, items: {type: string}}
    Key:
      type: object
      required: [name, id, since, age-days]
      properties:
        name: {type: string, description: '`data`, `key-file`, `signing` or `sealing`.'}
        id: {type: string}
        since: {type: string, format: date-time}
        age-days: {type: integer, format: int64}
    NodeKeys:
      type: object
      required: [name, stage]
      properties:
        name: {type: string}
        stage: {type: string, enum: [history, checkpoints, log, snapshots, done, unknown], description: The current stage of the data key rotation.}
        key-file: {type: string}
        data-key: {type: string}
        history-percent: {type: integer, format: int64}
        problem: {type: string}
    BackupKeys:
      type: object
      required: [file, key-file, data-keys, opens]
      properties:
        file: {type: string}
        key-file: {type: string, description: The id of the key that opens it.}
        data-keys: {type: array, items: {type: string}, description: The ids of the data keys that it has in its own keyring.}
        opens: {type: boolean, description: Whether the present key file has the key that opens it.}
    Rotation:
      type: object
      required: [done, exposed, status]
      properties:
        done: {type: array, items: {type: string}, description: One sentence for each key.}
        exposed: {type: array, items: {type: string}, description: 'After a theft: the secrets that have to be changed at their systems.'}
        status: {$ref: '#/components/schemas/Keys'}
