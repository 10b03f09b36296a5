# Import of SIM cards, and the devices of end users. A fragment of the API; see docs/contributing/add-an-endpoint.md.
paths:
  /api/v1/targets/{target}/sims/import:
    parameters: [{$ref: '#/components/parameters/target'}]
    post:
      operationId: importSimCards
      x-right: guarded-change
      tags: [targets]
      summary: Store the SIM cards of a vendor's file in a site of Aether
      description: >-
        One transaction. The file is CSV, XLSX, a batch with var_Out, srsRAN's user_db.csv or subscribers of Open5GS, with at most 32 MiB and
        100,000 cards. Each damaged row is a violation that names its line, and nothing is stored. No answer has a key.
        The refusal of a file has `sheets` and `columns` too.
      parameters:
        - {name: site, in: query, required: true, schema: {type: string, maxLength: 63}}
        - {name: devices, in: query, description: Makes a device for each card that has none., schema: {type: boolean}}
        - {name: group, in: query, description: 'Makes the devices, and puts them into these groups: up to 32, with commas between them. A device that is only in other groups joins none.', schema: {type: string, maxLength: 2047}}
        - {name: status, in: query, description: 'For new cards, and for those in stock.', schema: {type: string, enum: [active, in-stock]}}
        - {name: sheet, in: query, description: 'Of a workbook; by default the first visible one that has a header.', schema: {type: string, maxLength: 255}}
        - {name: columns, in: query, description: 'What columns mean, such as `Subscriber=IMSI,Secret=K,Status=ignore`.', schema: {type: string, maxLength: 4096}}
        - {name: Trimtab-Sim-Op, in: header, description: 'The operator''s code OP, for cards that come without OPc.', schema: {type: string, maxLength: 32}}
        - {$ref: '#/components/parameters/dry-run'}
        - {$ref: '#/components/parameters/comment'}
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
          application/octet-stream: {schema: {type: string, format: binary}}
      responses:
        <<: *change
        '200':
          description: There is nothing to change; or with dry-run, what would change.
          content: &sim-import
            application/json: {schema: {$ref: '#/components/schemas/SimImport'}}
        '201': {description: Committed., content: *sim-import}
        '202': {description: Committed; a backend has not answered yet., content: *sim-import}

  /api/v1/me/devices:
    get:
      operationId: listMyDevices
      x-right: known
      tags: [targets]
      summary: List the devices that name you as their owner
      description: It needs no right to read. It lists the devices that you may report lost, as the role device-owner allows.
      responses:
        <<: *read
        '200':
          description: At most 200 devices.
          content:
            application/json: {schema: {$ref: '#/components/schemas/MyDevices'}}
  /api/v1/me/devices/{target}/{site}/{device}/report-lost:
    parameters:
      - {$ref: '#/components/parameters/target'}
      - {name: site, in: path, required: true, schema: {type: string, maxLength: 63}}
      - {name: device, in: path, required: true, schema: {type: string, maxLength: 63}}
    post:
      operationId: reportMyDeviceLost
      x-right: guarded-change
      tags: [targets]
      summary: Suspend the SIM card of one of your devices
      description: >-
        The history names you. A card that is suspended or retired keeps its status. Any device that is not yours does not exist.
        No lock, approval rule or owner refuses the change. The answer waits up to 10 seconds for the core.
      responses:
        <<: *read-one
        '200':
          description: The device. Its `at-core` says whether the core has the suspension, and its `session` says when it is off the network.
          content:
            application/json: {schema: {$ref: '#/components/schemas/MyDevice'}}
        '409': {$ref: '#/components/responses/Conflict'}

components:
  schemas:
    MyDevices:
      type: object
      required: [devices, more, allowed]
      properties:
        devices: {type: array, items: {$ref: '#/components/schemas/MyDevice'}}
        more: {type: boolean, description: Whether you own more devices than are listed.}
        allowed: {type: boolean, description: Whether you have the right to report devices lost in any enterprise.}
    MyDevice:
      type: object
      required: [target, site, device, name, card, checks]
      properties:
        target: {type: string}
        site: {type: string}
        device: {type: string}
        name: {type: string}
        card: {type: string, enum: [none, in-stock, active, disabled, suspended, retired]}
        at-core: {type: boolean, description: Only in the answer to a report. Whether the core has confirmed the suspension.}
        session: {type: string, enum: [ended, lasts], description: Of a card without service. Left out if the core does not tell.}
        connected: {type: boolean, description: Whether the device is registered. Left out if the core does not tell.}
        ready: {type: boolean, description: Whether all is set up for it to connect. Left out if the adapter does not tell.}
        bytes-today: {type: integer, format: int64, description: Sent and received. Left out if it is not measured.}
        bytes-this-month: {type: integer, format: int64, description: Sent and received. Left out if it is not measured.}
        missed-seconds: {type: integer, format: int64, description: The time of this month in which usage was not measured.}
        checks: {type: array, description: The names of the checks of its readiness that have failed., items: {type: string}}
    SimImport:
      allOf:
        - {$ref: '#/components/schemas/ApiChange'}
        - type: object
          required: [format, cards, with-keys, new-devices, new-members, dropped, notes, rows]
          properties:
            format: {type: string, enum: [csv, xlsx, batch, srsran, open5gs]}
            cards: {$ref: '#/components/schemas/SimCounts'}
            with-keys: {type: integer, description: How many cards come with keys.}
            new-devices: {type: integer}
            new-members: {type: integer, description: How many devices join a group.}
            dropped: {type: array, description: The columns that are not stored., items: {type: string}}
            notes: {type: array, description: What was converted or left as it is., items: {type: string}}
            rows: {type: array, description: 'At most 100, the changed ones first.', items: {$ref: '#/components/schemas/SimRow'}}
            sheets: {type: array, description: The visible sheets of a workbook., items: {type: string}}
            columns: {type: array, description: The headings of a table., items: {$ref: '#/components/schemas/SimColumn'}}
    SimColumn:
      type: object
      required: [heading]
      properties:
        heading: {type: string}
        field: {type: string, description: What it is stored as; left out if it is not stored.}
    SimCounts:
      type: object
      required: [new, changed, unchanged, hidden, retired]
      properties:
        new: {type: integer}
        changed: {type: integer}
        unchanged: {type: integer}
        hidden: {type: integer, description: Cards that already have keys. Only a user with the right reveal learns whether the keys differ.}
        retired: {type: integer, description: They are left as they are.}
    SimRow:
      type: object
      required: [line, sim-id, outcome, secrets, changes]
      properties:
        line: {type: integer}
        sim-id: {type: string}
        outcome: {type: string, enum: [new, changed, unchanged, hidden, retired]}
        imsi: {type: string}
        iccid: {type: string}
        device: {type: string}
        secrets: {type: array, description: Names of the secrets that the row has., items: {type: string}}
        changes: {type: array, description: Names of the values that change in an existing card., items: {type: string}}
