# Metrics, dials and timelines. A fragment of the API; see docs/contributing/add-an-endpoint.md.
tags:
  - {name: telemetry, description: 'Measurements, metrics, and endpoints for monitoring systems.'}

paths:
  /metrics:
    get:
      operationId: getMetrics
      x-right: guarded-read
      tags: [telemetry]
      summary: Read the server's metrics
      description: For those who may read /system/targets.
      responses:
        <<: *read
        '403': {$ref: '#/components/responses/Denied'}
        '200':
          description: In the text format of Prometheus.
          content:
            text/plain: {schema: {type: string}}
  /api/v1/service-discovery:
    get:
      operationId: discoverServices
      x-right: known
      tags: [telemetry]
      summary: List the scrape targets for Prometheus
      responses:
        <<: *read
        '200':
          description: In the format of http_sd_configs; only what the caller may read.
          content:
            application/json:
              schema:
                type: array
                items:
                  title: ScrapeGroup
                  type: object
                  required: [targets, labels]
                  properties:
                    targets: {type: array, items: {type: string}}
                    labels: {type: object, additionalProperties: {type: string}}
  /api/v1/proxy-auth:
    get:
      operationId: authorizeForProxy
      x-right: guarded-read
      tags: [telemetry]
      summary: Identify the caller, and whose measurements the caller may see
      parameters:
        - {name: enterprise, in: query, description: Only this one., schema: {type: string}}
      responses:
        <<: *read
        '403': {$ref: '#/components/responses/Denied'}
        '200':
          description: The caller may see at least one enterprise.
          headers:
            X-Trimtab-User: {description: 'The name, percent-encoded.', schema: {type: string}}
            X-Trimtab-Enterprises: {description: With commas between them., schema: {type: string}}
          content:
            application/json:
              schema:
                title: ProxyCaller
                type: object
                required: [name, enterprises]
                properties:
                  name: {type: string}
                  enterprises: {type: array, items: {type: string}}
  /api/v1/transactions/{index}/timeline:
    parameters: *index
    get:
      operationId: getTimeline
      x-right: known
      tags: [transactions]
      summary: Read how long each stage of a transaction took
      responses:
        <<: *read-one
        '200':
          description: There are no stages for a transaction that is old, or that another process has committed.
          content:
            application/json:
              schema:
                title: Timeline
                type: object
                required: [transaction, stages]
                properties:
                  transaction: {type: integer, format: int64}
                  trace: {type: string, description: The id of its trace.}
                  stages:
                    type: array
                    items:
                      title: TimelineStage
                      type: object
                      required: [stage, time, start-ms, duration-ms]
                      properties:
                        stage: {type: string, enum: [authorize, queue, validate, commit, apply, request]}
                        time: {type: string, format: date-time}
                        start-ms: {type: number, description: After the start of the first stage.}
                        duration-ms: {type: number}
                        target: {type: string}
                        backend: {type: string}
                        outcome: {type: string, description: 'applied, accepted, refused, unreachable, or the status of a request.'}
                        detail: {type: string, description: Method and host of a request.}
  /api/v1/targets/{target}/dials:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: listDials
      x-right: known
      tags: [telemetry]
      summary: List measurements with their age
      parameters:
        - {name: path, in: query, description: Only those at and below this node., schema: {type: string}}
        - {name: lists, in: query, description: Whether dials in lists below the node are included., schema: {type: boolean, default: true}}
      responses:
        <<: *read-one
        '200':
          description: At most 10,000 of those that the caller may read.
          content:
            application/json:
              schema:
                title: Dials
                type: object
                required: [dials, more]
                properties:
                  more: {type: boolean}
                  dials:
                    type: array
                    items:
                      title: Dial
                      type: object
                      required: [dial, path, status]
                      properties:
                        dial: {type: string}
                        path: {type: string}
                        status: {type: string, enum: [ok, unavailable, failed], description: The result of the last query.}
                        error: {type: string, description: Why this instance has failed although the query has not.}
                        units: {type: string}
                        value: {description: The last number or boolean that is known.}
                        time: {type: string, format: date-time, description: When it was read.}
                        age: {type: number, description: Seconds since then.}
                        setting:
                          title: DialSetting
                          type: object
                          required: [path, value]
                          properties:
                            path: {type: string}
                            value: {type: string}
  /api/v1/targets/{target}/usage:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getUsage
      x-right: guarded-read
      tags: [telemetry]
      summary: Read the bytes that the devices of an Aether site have used in a month
      description: It covers the devices that you may read, and whose cards the adapter holds at the site's core; at most 50,000.
      parameters:
        - {name: path, in: query, required: true, description: 'A site, a device group or a device.', schema: {type: string}}
        - {name: last-month, in: query, description: The month before the present one., schema: {type: boolean}}
        - {name: limit, in: query, description: How many devices are listed; 10 by default., schema: {type: integer, minimum: 1, maximum: 50000}}
      responses:
        <<: *read-one
        '200':
          description: The usage, or why it is not measured.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Usage'}}
  /api/v1/targets/{target}/dials/history:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getDialHistory
      x-right: known
      tags: [telemetry]
      summary: Read the history of one measurement
      parameters:
        - {name: path, in: query, required: true, description: The leaf., schema: {type: string}}
        - {name: sum, in: query, description: 'Add up the instances that you may read; the path may leave keys out. Instances with the same labels count once.', schema: {type: boolean, default: false}}
        - {name: minutes, in: query, description: How far back., schema: {type: integer, minimum: 1, maximum: 10080, default: 60}}
      responses:
        <<: *read-one
        '200':
          description: About 120 points, the oldest first.
          content:
            application/json:
              schema:
                title: DialHistory
                type: object
                required: [path, points]
                properties:
                  path: {type: string}
                  units: {type: string}
                  points:
                    type: array
                    items:
                      title: DialPoint
                      type: object
                      required: [time, value]
                      properties:
                        time: {type: string, format: date-time}
                        value: {type: number}
  /api/v1/targets/{target}/links:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: listLinks
      x-right: known
      tags: [telemetry]
      summary: List the links to the logs of a node and of the objects above it
      parameters:
        - {name: path, in: query, description: The node. The default is the whole target., schema: {type: string}}
        - {name: to, in: query, description: 'The end of the time range, in the years 1970 to 9999. The default is now.', schema: {type: string, format: date-time}}
        - {name: minutes, in: query, description: The length of the time range., schema: {type: integer, minimum: 1, maximum: 10080, default: 60}}
      responses:
        <<: *read-one
        '200':
          description: The links whose values you may read, those of the nearest object first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LogLinks'}
  /api/v1/transactions/{index}/links:
    parameters: *index
    get:
      operationId: listTransactionLinks
      x-right: known
      tags: [transactions]
      summary: List the links to the logs of the objects that a transaction changed
      responses:
        <<: *read-one
        '200':
          description: The links whose values you may read. They cover 15 minutes before and after the commit.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LogLinks'}
  /api/v1/dials/{name}/preview:
    parameters: [{name: name, in: path, required: true, description: Name of the dial., schema: {type: string}}]
    post:
      operationId: previewDial
      x-right: administers
      tags: [telemetry]
      summary: Preview the query of a dial, even before it is committed
      description: For administrators. An uncommitted address of Prometheus is used if the caller could commit it without approval.
      parameters: [{$ref: '#/components/parameters/change-set'}]
      requestBody: *tried-out
      responses:
        <<: *tried-out-responses
        '200':
          description: What Prometheus answers now.
          content:
            application/json:
              schema:
                title: DialPreview
                type: object
                required: [query, count, series]
                properties:
                  query: {type: string, description: As it was sent.}
                  count: {type: integer, description: How many series have the dial's labels.}
                  error: {type: string}
                  series:
                    description: At most 10 of them.
                    type: array
                    items:
                      title: PreviewedSeries
                      type: object
                      required: [labels, value]
                      properties:
                        labels: {type: string}
                        value: {type: number}

components:
  schemas:
    Usage:
      type: object
      required: [measured, days, devices]
      properties:
        measured: &measured {type: string, enum: [fully, partly, not-measured]}
        reason: {type: string, description: Why the month is not measured.}
        month: {type: string, description: Such as 2027-01.}
        time-zone: {type: string, description: Where days and months begin.}
        uplink: &bytes {type: integer, format: int64, description: Bytes. Left out if they are not measured.}
        downlink: *bytes
        days:
          type: array
          description: Each day of the month up to today.
          items:
            title: UsageDay
            type: object
            required: [date, measured]
            properties:
              date: {type: string}
              measured: *measured
              uplink: *bytes
              downlink: *bytes
        devices:
          type: array
          description: 'The totals of each SIM card, the heaviest first.'
          items:
            title: DeviceUsage
            type: object
            required: [device, card, uplink, downlink]
            properties:
              device: {type: string, description: The device that has the card at present; empty if there is none.}
              card: {type: string, description: 'The name of the SIM card, which may have been deleted.'}
              uplink: {type: integer, format: int64}
              downlink: {type: integer, format: int64}
    LogLinks:
      type: object
      required: [links, more]
      properties:
        more: {type: boolean, description: Whether links beyond the first 100 are left out.}
        links:
          type: array
          items:
            title: LogLink
            type: object
            required: [title, target, path]
            properties:
              title: {type: string}
              target: {type: string}
              path: {type: string, description: The object.}
              url: {type: string}
              error: {type: string, description: Why the link has no URL.}
