# Services and their instances. A fragment of the API; see docs/contributing/add-an-endpoint.md.
tags:
  - {name: services, description: Models whose instances configure other targets.}

paths:
  /api/v1/services:
    get:
      operationId: listServices
      x-right: known
      tags: [services]
      summary: List the services
      responses:
        <<: *read
        '200':
          description: The services whose offer or definition the caller may read, by name.
          content:
            application/json:
              schema:
                title: Services
                type: object
                required: [services]
                properties:
                  services: {type: array, items: {$ref: '#/components/schemas/Service'}}
  /api/v1/services/{name}/instances:
    parameters:
      - {name: name, in: path, required: true, description: The service., schema: {type: string}}
    get:
      operationId: listServiceInstances
      x-right: known
      tags: [services]
      summary: List the instances of a service with their status
      parameters:
        - {name: target, in: query, description: Only those that this target holds., schema: {type: string}}
        - {name: path, in: query, description: Only the one at this path., schema: {type: string}}
        - {$ref: '#/components/parameters/selector'}
        - {name: status, in: query, description: 'Only those with one of these, such as `drifted,refused`.', schema: {type: string}}
        - {name: limit, in: query, description: How many at most., schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: The `next` of the page before., schema: {type: string}}
      responses:
        <<: *read-one
        '200':
          description: Those that the caller may read, by target and path.
          content:
            application/json:
              schema:
                title: ServiceInstances
                type: object
                required: [instances]
                properties:
                  instances: {type: array, items: {$ref: '#/components/schemas/ServiceInstance'}}
                  next: {type: string, description: Left out on the last page.}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/services/{name}/choices:
    parameters:
      - {name: name, in: path, required: true, description: The service., schema: {type: string}}
    post:
      operationId: listServiceChoices
      x-right: known
      tags: [services]
      summary: List the targets, labels or entries that a leaf of an instance can name
      description: It changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              title: ServiceChoicesRequest
              type: object
              required: [target, leaf]
              properties:
                target: {type: string, description: It holds the instance.}
                leaf: {type: string, description: One of the service's `picked`.}
                text: {type: string, description: Only values that contain this text.}
                given:
                  type: array
                  description: The instance's values so far, such as the device whose ports should be listed.
                  maxItems: 1000
                  items:
                    title: ServiceGivenValue
                    type: object
                    required: [leaf, value]
                    properties:
                      leaf: {type: string}
                      value: {type: string}
      responses:
        <<: *read-one
        '200':
          description: Up to 200 of those that the caller may read.
          content:
            application/json:
              schema:
                title: ServiceChoices
                type: object
                required: [values]
                properties:
                  values: {type: array, items: {type: string}}
                  note: {type: string, description: 'Why there are none, if the caller lacks rights.'}
        '409': {$ref: '#/components/responses/Conflict'}

components:
  schemas:
    Service:
      type: object
      required: [name, title, description, model, version, list, allocated, offers]
      properties:
        name: {type: string}
        title: {type: string}
        description: {type: string}
        model: {type: string}
        version: {type: string}
        list: {type: string, description: The schema path of the instances; empty if there is a problem.}
        allocated: {type: array, items: {type: string}, description: The leaves below an instance that get a free value.}
        problem: {type: string, description: The fault of the stored template.}
        offers:
          type: array
          items:
            title: ServiceOffer
            type: object
            required: [target, enterprise, instances, mayWrite]
            properties:
              target: {type: string, description: It holds the instances.}
              enterprise: {type: string}
              instances: {type: integer}
              mayWrite: {type: boolean}
        picked: {type: array, items: {type: string}, description: The leaves below an instance that have choices.}
        labels: {type: array, items: {type: string}, description: The labels that each offer needs.}
    ServiceStatus:
      type: string
      enum: [no-backend, in-sync, not-verified, overruled, overridden, outdated, pending, drifted, unreachable, refused, suspended, detached]
    ServiceInstance:
      type: object
      required: [target, path, mode, status, values, targets]
      properties:
        target: {type: string}
        path: {type: string}
        mode: {type: string, enum: [active, suspended, detached]}
        status: {$ref: '#/components/schemas/ServiceStatus'}
        message: {type: string, description: What the status means.}
        values: {type: integer, description: 'Its claims on all targets, with those of the instances that it writes.'}
        targets:
          type: array
          description: Those that the caller may read. The status counts all.
          items:
            title: ServiceInstanceTarget
            type: object
            required: [target, status, values]
            properties:
              target: {type: string}
              status: {$ref: '#/components/schemas/ServiceStatus'}
              values: {type: integer}
        details: {type: array, items: {type: string}, description: 'The reasons for the status, such as the values that a device refuses.'}
