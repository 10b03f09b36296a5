# The server's check of itself. A fragment of the API; see docs/contributing/add-an-endpoint.md.
paths:
  /api/v1/doctor:
    get:
      operationId: checkServer
      x-right: guarded-read
      tags: [health]
      summary: Check the server against the checklist for production
      description: For administrators. In a cluster, the settings and files are those of the leader.
      parameters:
        - {name: time, in: query, description: 'The time of the caller, to compare the clocks.', schema: {type: string, format: date-time}}
      responses:
        <<: *read
        '200':
          description: The findings, the worst first.
          content:
            application/json:
              schema:
                title: Diagnosis
                type: object
                required: [findings]
                properties:
                  findings:
                    type: array
                    items:
                      title: DoctorFinding
                      type: object
                      required: [check, status, text]
                      properties:
                        check: {type: string, description: The name of a check or the type of an alarm.}
                        status: {type: string, enum: [problem, warning, unchecked, ok]}
                        text: {type: string}
                        remedy: {type: string, description: Absent if the status is ok.}
        '403': {$ref: '#/components/responses/Denied'}
  /api/v1/doctor/bundle:
    get:
      operationId: getSupportBundle
      x-right: administers
      tags: [health]
      summary: Download an archive for a bug report
      description: For administrators. It has versions, settings, states, the recent log, threads and metrics, and no configured value or secret.
      responses:
        <<: *read
        '200':
          description: The archive.
          content:
            application/zip: {schema: {type: string, contentMediaType: application/zip}}
        '403': {$ref: '#/components/responses/Denied'}
