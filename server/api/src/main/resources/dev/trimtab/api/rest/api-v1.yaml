# What all models share: every endpoint below /api/v1 and a few beside it. Served at /openapi/api/v1.json. A test holds it equal to the
# routes of the server. Parameters, headers, responses and schemas that are not here are those of the documents of models, in
# api-gen/src/main/resources/openapi/components.json. `x-responses` has what many operations answer; it is not served.
openapi: 3.1.0
info:
  title: Trimtab
  version: '1'
  description: >-
    Everything that does not depend on a model: targets, their data by path, transactions and the past, models, events. The resources of
    each model have a document of their own; GET /openapi lists them all. Failures are problems (RFC 9457).
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - bearer: []
  - basic: []
tags:
  - {name: session, description: Who you are.}
  - {name: people, description: 'Users and service accounts of this server, for administrators.'}
  - {name: targets, description: What can be configured.}
  - {name: data, description: 'The configuration and state of targets, of whatever model.'}
  - {name: transactions, description: 'Changes of any number of targets at once, and what was changed before.'}
  - {name: change-sets, description: 'Drafts: changes that are kept on the server until you commit them together.'}
  - {name: workflows, description: 'Procedures of several steps that the server runs.'}
  - {name: rollouts, description: 'New versions of a deployment, wave by wave.'}
  - {name: git, description: 'Configuration as files, repositories, and who owns which value.'}
  - {name: telemetry, description: 'Measurements, metrics, and what monitoring systems ask.'}
  - {name: change-requests, description: Changes that wait for reviewers.}
  - {name: approvals, description: Changes that need a second person.}
  - {name: alarms, description: All that needs somebody.}
  - {name: services, description: Models whose instances configure other targets.}
  - {name: loops, description: Programs that change settings inside guard rails.}
  - {name: models, description: The models that the server has loaded.}
  - {name: events, description: 'What happens, as it happens.'}
  - {name: audit, description: Who did or tried what.}
  - {name: backup, description: Everything that the server keeps.}
  - {name: documents, description: The OpenAPI documents.}
  - {name: health, description: For orchestrators.}
  - {name: aether, description: What clients of Aether know.}

x-responses:
  read: &read
    '400': {$ref: '#/components/responses/Malformed'}
    '401': {$ref: '#/components/responses/Unauthenticated'}
    default: {$ref: '#/components/responses/Failed'}
  read-one: &read-one
    <<: *read
    '404': {$ref: '#/components/responses/NotFound'}
  change: &change
    <<: *read-one
    '200': {$ref: '#/components/responses/Changed'}
    '202': {$ref: '#/components/responses/Accepted'}
    '403': {$ref: '#/components/responses/Denied'}
    '409': {$ref: '#/components/responses/Conflict'}
    '422': {$ref: '#/components/responses/Invalid'}
    '502': {$ref: '#/components/responses/Refused'}

paths:
  /api/v1/login:
    get:
      operationId: getLoginWays
      tags: [session]
      summary: How you can log in
      security: [{}]
      responses:
        <<: *read
        '200':
          description: What this server accepts.
          content:
            application/json:
              schema:
                title: LoginWays
                type: object
                required: [password, provider]
                properties:
                  password: {type: boolean, description: With a name and a password.}
                  provider: {type: boolean, description: Through an identity provider.}
    post:
      operationId: login
      tags: [session]
      summary: Log in with a name and a password
      security: [{basic: []}]
      parameters:
        - name: cookie
          in: query
          description: Gives the token in the cookie trimtab-session instead of the answer, for pages in a browser.
          schema: {type: boolean, default: false}
      responses:
        <<: *read
        '200':
          description: The token, or who you are where it is in the cookie.
          headers:
            Set-Cookie: {description: Only with cookie=true., schema: {type: string}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/Login'}}
        '429': {$ref: '#/components/responses/Throttled'}
  /api/v1/oidc/login:
    get:
      operationId: logInWithProvider
      tags: [session]
      summary: Send a browser to the identity provider
      security: [{}]
      parameters:
        - name: to
          in: query
          description: The page of the portal to show afterwards.
          schema: {type: string, default: /}
      responses:
        <<: *read-one
        '302':
          description: The provider's page. Afterwards the session is in the cookie trimtab-session.
          headers:
            Location: {schema: {type: string}}
            Set-Cookie: {description: Ties the login to this browser., schema: {type: string}}
  /api/v1/oidc/callback:
    get:
      operationId: returnFromProvider
      tags: [session]
      summary: Where the identity provider sends the browser back
      security: [{}]
      parameters:
        - {name: state, in: query, description: As it was sent to the provider., schema: {type: string}}
        - {name: code, in: query, description: What the provider gives for a login., schema: {type: string}}
      responses:
        <<: *read
        '302':
          description: The page that was asked for, or the one to log in.
          headers:
            Location: {schema: {type: string}}
            Set-Cookie: {description: The session., schema: {type: string}}
  /api/v1/oidc/device:
    post:
      operationId: logInOnAnotherDevice
      tags: [session]
      summary: Begin a login that you confirm in a browser, on any machine
      security: [{}]
      responses:
        <<: *read-one
        '200':
          description: What to do there.
          content:
            application/json:
              schema:
                title: DeviceLogin
                type: object
                required: [address, complete-address, code, request, interval, lifetime]
                properties:
                  address: {type: string, format: uri, description: The page to open.}
                  complete-address: {type: string, format: uri, description: The same with the code in it.}
                  code: {type: string, description: To be typed there.}
                  request: {type: string, description: To ask for the token with.}
                  interval: {type: integer, description: Wait at least so many seconds between two questions.}
                  lifetime: {type: integer, description: After so many seconds it is too late.}
        '429': {$ref: '#/components/responses/Throttled'}
  /api/v1/oidc/token:
    post:
      operationId: getTokenOfDevice
      tags: [session]
      summary: Ask for the token of a login that is confirmed in a browser
      security: [{}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              title: DeviceTokenRequest
              type: object
              required: [request]
              properties:
                request: {type: string, minLength: 1}
      responses:
        <<: *read-one
        '200':
          description: The token.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Login'}}
        '202':
          description: It is not confirmed yet.
          content:
            application/json:
              schema:
                title: DeviceTokenPending
                type: object
                properties:
                  slow-down: {type: boolean, description: Wait five seconds longer before this and each further poll.}
        '429': {$ref: '#/components/responses/Throttled'}
  /api/v1/logout:
    post:
      operationId: logout
      tags: [session]
      summary: End the token or the cookie that the request has
      security: [{}]
      responses:
        <<: *read
        '200':
          description: It is good no more here. It ends at the identity provider when a browser opens the page.
          headers:
            Set-Cookie: {description: Removes the cookie., schema: {type: string}}
          content:
            application/json:
              schema:
                title: Logout
                type: object
                required: [continue]
                properties:
                  continue: {type: string, format: uri}
        '204':
          description: It is good no more.
          headers:
            Set-Cookie: {description: Removes the cookie., schema: {type: string}}
        '403': {$ref: '#/components/responses/Denied'}
  /api/v1/me:
    get:
      operationId: getMe
      tags: [session]
      summary: Who you are
      responses:
        <<: *read
        '200':
          description: The sender of the request.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Me'}}
  /api/v1/me/password:
    put:
      operationId: changeMyPassword
      tags: [session]
      summary: Change your own password
      description: Ends all your logins. The answer is that of a new one; if you came with a cookie, the new token is in the cookie.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              title: PasswordChange
              type: object
              additionalProperties: false
              required: [current, password]
              properties:
                current: {type: string, description: The present one.}
                password: {$ref: '#/components/schemas/Password'}
      responses:
        <<: *read-one
        '200':
          description: A new login.
          headers:
            Set-Cookie: {description: Only for those who came with a cookie., schema: {type: string}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/Login'}}
        '403': {$ref: '#/components/responses/Denied'}
        '429': {$ref: '#/components/responses/Throttled'}
  /api/v1/rights:
    get:
      operationId: getRights
      tags: [people]
      summary: Ask what you may do at a place, and why
      description: >-
        A client offers only what is allowed. With `user` or `groups` it is about somebody else, for those who may see what others may do.
      parameters:
        - {name: target, in: query, required: true, description: Name of the target; it need not exist., schema: {type: string}}
        - {$ref: '#/components/parameters/path'}
        - {name: user, in: query, description: Name of a user or service account of this server., schema: {type: string}}
        - {name: groups, in: query, description: 'Groups with commas between them: somebody who is in exactly these.', schema: {type: string}}
      responses:
        <<: *read-one
        '200':
          description: One right for each action.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Rights'}}
        '403': {$ref: '#/components/responses/Denied'}

  /api/v1/users:
    get:
      operationId: listUsers
      tags: [people]
      summary: List the users
      responses: &people
        <<: *read
        '200':
          description: The users, by name.
          content:
            application/json:
              schema:
                title: UserList
                type: object
                required: [users]
                properties:
                  users: {type: array, items: {$ref: '#/components/schemas/User'}}
        '403': {$ref: '#/components/responses/Denied'}
    post:
      operationId: addUser
      tags: [people]
      summary: Add a user
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/NewUser'}}
      responses:
        <<: *read
        '201':
          description: The user, with its password if the server chose one. It is shown this once.
          headers: &created
            Location: {description: Where it is., schema: {type: string, format: uri-reference}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/User'}}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/users/{name}:
    parameters: &user
      - {name: name, in: path, required: true, description: Name of the user., schema: {type: string}}
    get:
      operationId: getUser
      tags: [people]
      summary: Read a user
      responses: &one-user
        <<: *read-one
        '200':
          description: The user.
          content:
            application/json: {schema: {$ref: '#/components/schemas/User'}}
        '403': {$ref: '#/components/responses/Denied'}
    patch:
      operationId: changeUser
      tags: [people]
      summary: Change a user's groups or description, or disable the user
      description: Takes effect at once, also for logins that were given out before. The last administrator cannot be changed.
      requestBody: &account-changes
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/AccountChanges'}}
      responses:
        <<: *one-user
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: removeUser
      tags: [people]
      summary: Remove a user
      responses: &removed
        <<: *read-one
        '204': {description: It is gone.}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/users/{name}/password:
    parameters: *user
    put:
      operationId: setPassword
      tags: [people]
      summary: Give a user another password
      requestBody:
        description: Without a password the server chooses one.
        content:
          application/json:
            schema:
              title: NewPassword
              type: object
              additionalProperties: false
              properties:
                password: {$ref: '#/components/schemas/Password'}
      responses:
        <<: *read-one
        '200':
          description: The password if the server chose it. It is shown this once.
          content:
            application/json:
              schema:
                title: ChosenPassword
                type: object
                required: [name]
                properties:
                  name: {type: string}
                  password: {type: string}
        '403': {$ref: '#/components/responses/Denied'}
  /api/v1/service-accounts:
    get:
      operationId: listServiceAccounts
      tags: [people]
      summary: List the service accounts
      responses:
        <<: *people
        '200':
          description: The service accounts, by name.
          content:
            application/json:
              schema:
                title: ServiceAccountList
                type: object
                required: [serviceAccounts]
                properties:
                  serviceAccounts: {type: array, items: {$ref: '#/components/schemas/ServiceAccount'}}
    post:
      operationId: addServiceAccount
      tags: [people]
      summary: Add a service account, for a program
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/NewServiceAccount'}}
      responses:
        <<: *read
        '201':
          description: The account, without tokens.
          headers: *created
          content:
            application/json: {schema: {$ref: '#/components/schemas/ServiceAccount'}}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/service-accounts/{name}:
    parameters: &service-account
      - {name: name, in: path, required: true, description: Name of the service account., schema: {type: string}}
    get:
      operationId: getServiceAccount
      tags: [people]
      summary: Read a service account
      responses: &one-service-account
        <<: *read-one
        '200':
          description: The service account, with what is known of its tokens.
          content:
            application/json: {schema: {$ref: '#/components/schemas/ServiceAccount'}}
        '403': {$ref: '#/components/responses/Denied'}
    patch:
      operationId: changeServiceAccount
      tags: [people]
      summary: Change a service account's groups or description, or disable it
      requestBody: *account-changes
      responses: *one-service-account
    delete:
      operationId: removeServiceAccount
      tags: [people]
      summary: Remove a service account with its tokens
      responses: *removed
  /api/v1/service-accounts/{name}/tokens:
    parameters: *service-account
    post:
      operationId: createToken
      tags: [people]
      summary: Create a token for a service account
      requestBody:
        required: true
        content:
          application/json:
            schema:
              title: NewToken
              type: object
              additionalProperties: false
              required: [name]
              properties:
                name: {type: string, maxLength: 64, description: Tells it from the account's others.}
                days: {type: integer, minimum: 1, maximum: 3650, default: 90, description: How long it is good.}
      responses:
        <<: *read-one
        '201':
          description: The token. It is shown this once.
          headers: *created
          content:
            application/json: {schema: {$ref: '#/components/schemas/AccessToken'}}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/service-accounts/{name}/tokens/{token}:
    parameters:
      - {name: name, in: path, required: true, description: Name of the service account., schema: {type: string}}
      - {name: token, in: path, required: true, description: Name of the token., schema: {type: string}}
    delete:
      operationId: revokeToken
      tags: [people]
      summary: Revoke a token
      responses:
        <<: *read-one
        '204': {description: It is good no more.}
        '403': {$ref: '#/components/responses/Denied'}

  /api/v1/targets:
    get:
      operationId: listTargets
      tags: [targets]
      summary: List the targets that you may read
      parameters: [{$ref: '#/components/parameters/change-set'}]
      responses:
        <<: *read
        '200':
          description: The targets, by name.
          content:
            application/json:
              schema:
                title: TargetList
                type: object
                required: [targets]
                properties:
                  targets: {type: array, items: {$ref: '#/components/schemas/Target'}}
                  loading: {type: array, items: {type: string}, description: Targets whose model is still being loaded.}
    post:
      operationId: addTarget
      tags: [targets]
      summary: Add a target
      parameters: &write-options
        - {$ref: '#/components/parameters/dry-run'}
        - {$ref: '#/components/parameters/comment'}
        - {$ref: '#/components/parameters/if-match'}
        - {$ref: '#/components/parameters/idempotency-key'}
        - {$ref: '#/components/parameters/prefer'}
        - {$ref: '#/components/parameters/undo-if-refused'}
        - {$ref: '#/components/parameters/confirm-within'}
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
      tags: [targets]
      summary: Read what the server knows of a target
      parameters: [{$ref: '#/components/parameters/change-set'}]
      responses:
        <<: *read-one
        '200':
          description: The target, with its state where you may read that.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Target'}}
    patch:
      operationId: updateTarget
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
      tags: [targets]
      summary: Remove a target and its configuration
      parameters: *write-options
      responses: *write-existing
  /api/v1/targets/{target}/accounting:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getAccounting
      tags: [targets]
      summary: List what an adapter does not send as it is configured, and why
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
      tags: [targets]
      summary: Compare what a backend has with what it was given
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
      tags: [targets]
      summary: Give a backend its configuration again
      responses:
        <<: *read-one
        '202':
          description: It gets it as soon as there is a connection.
          content:
            application/json:
              schema:
                title: Correction
                type: object
                required: [target]
                properties:
                  target: {type: string}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/targets/{target}/drift/adopt:
    parameters: [{$ref: '#/components/parameters/target'}]
    post:
      operationId: adoptDrift
      tags: [targets]
      summary: Make what a backend has the configuration
      parameters: *write-options
      responses: *write
  /api/v1/targets/{target}/import:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: previewImport
      tags: [targets]
      summary: Read what a backend has configured, as an import would take it
      parameters:
        - &import-backend {name: backend, in: query, description: Which of the target's backends; needed where it has several., schema: {type: string, maxLength: 63}}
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
                  configuration: {type: object, description: What would become the configuration., additionalProperties: true}
                  foreign:
                    type: array
                    description: 'What does not fit the model: nodes that it does not have, and entries that lack something mandatory. It stays on the backend.'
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
      tags: [targets]
      summary: Make all that a backend has configured the configuration
      parameters:
        - {$ref: '#/components/parameters/dry-run'}
        - {$ref: '#/components/parameters/comment'}
        - {$ref: '#/components/parameters/if-match'}
        - {$ref: '#/components/parameters/idempotency-key'}
        - {$ref: '#/components/parameters/prefer'}
        - {$ref: '#/components/parameters/undo-if-refused'}
        - {$ref: '#/components/parameters/confirm-within'}
        - *import-backend
      responses: *write
  /api/v1/targets/{target}/sims/import:
    parameters: [{$ref: '#/components/parameters/target'}]
    post:
      operationId: importSimCards
      tags: [targets]
      summary: Store the SIM cards of a vendor's file in a site of Aether
      description: >-
        One transaction. The file is CSV, XLSX, a batch with var_Out, srsRAN's user_db.csv or subscribers of Open5GS, with at most 32 MiB and
        100,000 cards. Each damaged row is a violation that names its line, and nothing is stored. No answer has a key.
      parameters:
        - {name: site, in: query, required: true, schema: {type: string, maxLength: 63}}
        - {name: devices, in: query, description: Makes a device for each card that has none., schema: {type: boolean}}
        - {name: group, in: query, description: 'Makes the devices, and puts those without a group into this one.', schema: {type: string, maxLength: 63}}
        - {name: status, in: query, description: 'For new cards, and for those in stock.', schema: {type: string, enum: [active, in-stock]}}
        - {name: Trimtab-Sim-Op, in: header, description: 'The operator''s code OP, for cards that come without OPc.', schema: {type: string, maxLength: 32}}
        - {$ref: '#/components/parameters/dry-run'}
        - {$ref: '#/components/parameters/comment'}
        - {$ref: '#/components/parameters/idempotency-key'}
        - {$ref: '#/components/parameters/prefer'}
        - {$ref: '#/components/parameters/undo-if-refused'}
        - {$ref: '#/components/parameters/confirm-within'}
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
  /api/v1/targets/{target}/import/progress:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getImportProgress
      tags: [targets]
      summary: Read how far an import is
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
  /api/v1/targets/{target}/url:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getUrl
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
  /api/v1/targets/{target}/diff:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getDifference
      tags: [transactions]
      summary: Compare two revisions of a target
      parameters:
        - name: from
          in: query
          required: true
          description: The revision to begin with.
          schema: {type: integer, format: int64, minimum: 0}
        - name: to
          in: query
          description: The revision to end with; the present one when left out.
          schema: {type: integer, format: int64, minimum: 0}
      responses:
        <<: *read-one
        '200':
          description: What leads from the one to the other.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Difference'}}
  /api/v1/targets/{target}/blame:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getBlame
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
  /api/v1/targets/{target}/pick-list:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getPickList
      tags: [data]
      summary: List values that a leaf may get
      parameters: &pick-parameters
        - {$ref: '#/components/parameters/required-path'}
        - {$ref: '#/components/parameters/change-set'}
        - name: prefix
          in: query
          description: Only values that begin so.
          schema: {type: string}
        - name: limit
          in: query
          description: How many at most.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
      responses:
        <<: *read-one
        '200': &picked
          description: The values.
          content:
            application/json: {schema: {$ref: '#/components/schemas/PickList'}}
    post:
      operationId: getPickListAfter
      tags: [data]
      summary: List values that a leaf may get after some operations
      description: For a reference whose predicate reads other fields of a form. Nothing is changed.
      parameters: *pick-parameters
      requestBody: &tried-out
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/TriedOperations'}}
      responses: &tried-out-responses
        <<: *read-one
        '200': *picked
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/Invalid'}
  /api/v1/targets/{target}/conditions:
    parameters: [{$ref: '#/components/parameters/target'}]
    post:
      operationId: checkConditions
      tags: [data]
      summary: List the members of a node that would not apply after some operations
      description: Their `when` is false, or another case of their choice is taken. Nothing is changed.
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
      tags: [data]
      summary: Read the value that a leaf would have after some operations
      description: With an operation `allocate` that is the next free value, even while a form is incomplete. Nothing is changed or reserved.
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
  /api/v1/targets/{target}/connection-test:
    parameters: [{$ref: '#/components/parameters/target'}]
    post:
      operationId: testConnection
      tags: [data]
      summary: Test whether a system answers and accepts a login
      description: >-
        For administrators. Only reads, and only where the real connection may: what the target's adapter-access lists, a repository of system,
        or a backend of the target. Uncommitted changes of system count if the caller could commit them alone.
      parameters:
        - {name: protocol, in: query, description: What is spoken there. A backend is asked in the protocol of its connection., schema: {type: string, enum: [http, kubernetes, git, gnmi, netconf], default: http}}
        - {name: url, in: query, description: 'The address. Not for gnmi, and a kubeconfig can give it.', schema: {type: string, maxLength: 2048}}
        - {name: credentials, in: query, description: Their name. For kubernetes and git., schema: {type: string}}
        - {name: backend, in: query, description: For gnmi and netconf. Without it the target's connection., schema: {type: string}}
        - {$ref: '#/components/parameters/change-set'}
      requestBody: *tried-out
      responses:
        <<: *tried-out-responses
        '200':
          description: How it went.
          content:
            application/json:
              schema:
                title: ConnectionOutcome
                type: object
                required: [outcome, message]
                properties:
                  outcome: {type: string, enum: [ok, unclear, failed, not-tried]}
                  message: {type: string}
  /api/v1/netconf/host-key:
    post:
      operationId: fetchHostKey
      tags: [data]
      summary: Ask a NETCONF device for its SSH host key
      description: >-
        For administrators. Only where a target connects already, or where the caller could add one alone. Nothing is changed.
        A device that cannot be asked gives 409, with the cause.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              title: HostKeyRequest
              type: object
              required: [address]
              additionalProperties: false
              properties:
                address: {type: string, maxLength: 253}
                port: {type: integer, minimum: 1, maximum: 65535, default: 830}
      responses:
        <<: *tried-out-responses
        '200':
          description: What the device has answered.
          content:
            application/json:
              schema:
                title: HostKey
                type: object
                required: [type, fingerprint, known-hosts]
                properties:
                  type: {type: string}
                  fingerprint: {type: string}
                  known-hosts: {type: string, description: The line that pins it in the file known_hosts of credentials.}
  /api/v1/netconf/model:
    post:
      operationId: fetchDeviceModel
      tags: [data]
      summary: Fetch the YANG of a NETCONF device
      description: >-
        For administrators. Only where a target connects already, or where the caller could add one alone. Nothing is changed.
        A device that cannot be asked gives 409, with the cause.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              title: DeviceModelRequest
              type: object
              required: [address, credentials]
              additionalProperties: false
              properties:
                address: {type: string, maxLength: 253}
                port: {type: integer, minimum: 1, maximum: 65535, default: 830}
                credentials: {type: string, maxLength: 63}
                profile: {type: string, enum: [standard, netconf-1.0, netconf-minimal]}
                implement: {type: array, items: {type: string}, description: 'Only these modules, with their imports and deviations. * stands for any characters.'}
      responses:
        <<: *tried-out-responses
        '200':
          description: What the device has answered.
          content:
            application/json:
              schema:
                title: DeviceModel
                type: object
                required: [model, warnings]
                properties:
                  model: {type: object, additionalProperties: true, description: The body with which the model is added.}
                  warnings: {type: array, items: {type: string}}
  /api/v1/targets/{target}/data:
    parameters:
      - {$ref: '#/components/parameters/target'}
      - {$ref: '#/components/parameters/path'}
    get:
      operationId: getData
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
      tags: [data]
      summary: Make a node exactly what the body says
      parameters: *write-options
      requestBody: &value
        required: true
        content: *any
      responses: *write
    post:
      operationId: addData
      tags: [data]
      summary: Create an entry of a list, or merge the body into any other node
      parameters: *write-options
      requestBody: *value
      responses: *write
    patch:
      operationId: updateData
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
        - {$ref: '#/components/parameters/confirm-within'}
      requestBody:
        required: true
        content:
          application/merge-patch+json: {schema: {$ref: '#/components/schemas/Value'}}
      responses: *write-existing
    delete:
      operationId: deleteData
      tags: [data]
      summary: Delete a node
      parameters: *write-options
      responses: *write-existing
  /api/v1/targets/{target}/actions:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: listActions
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
      tags: [data]
      summary: Call a YANG action or RPC
      description: The path is that of the node, and then the name of the action. Each request is carried out, so do not repeat it blindly.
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
  /api/v1/targets/{target}/references:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: listReferences
      tags: [data]
      summary: Find out who refers to an object
      parameters:
        - {$ref: '#/components/parameters/required-path'}
        - {$ref: '#/components/parameters/revision'}
        - {$ref: '#/components/parameters/change-set'}
      responses:
        <<: *read-one
        '200':
          description: The leaves that would refer to nothing without it.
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
                  more: {type: boolean, description: Whether there are others besides.}
  /api/v1/search:
    get:
      operationId: search
      tags: [data]
      summary: Find a text in identifiers, names and values
      parameters:
        - name: q
          in: query
          required: true
          description: The text; capitals do not matter.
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

  /api/v1/transactions:
    get:
      operationId: listTransactions
      tags: [transactions]
      summary: List what was changed, the newest first
      parameters:
        - name: limit
          in: query
          description: How many at most.
          schema: {type: integer, minimum: 1, maximum: 500, default: 50}
        - name: before
          in: query
          description: Only transactions before this one; `next` of the page before.
          schema: {type: integer, format: int64, minimum: 1}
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
                  oldest:
                    title: OldestTransaction
                    description: The oldest transaction that is kept. It is on the last page if older ones that you asked for may have been deleted.
                    type: object
                    required: [transaction, time]
                    properties:
                      transaction: {type: integer, format: int64}
                      time: {type: string, format: date-time}
    post:
      operationId: commitTransaction
      tags: [transactions]
      summary: Make any number of changes at once, or none
      parameters:
        - {$ref: '#/components/parameters/dry-run'}
        - {$ref: '#/components/parameters/comment'}
        - {$ref: '#/components/parameters/idempotency-key'}
        - {$ref: '#/components/parameters/prefer'}
        - {$ref: '#/components/parameters/undo-if-refused'}
        - {$ref: '#/components/parameters/confirm-within'}
        - name: change-set
          in: query
          description: Id of one of your change sets, which the operations are tried on; only with `dry-run`.
          schema: {type: string}
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/TransactionRequest'}}
          application/yang-data+json: {schema: {$ref: '#/components/schemas/TransactionRequest'}}
      responses:
        <<: *change
        '201': {$ref: '#/components/responses/Created'}
  /api/v1/transactions/{index}:
    parameters: &index
      - name: index
        in: path
        required: true
        description: Number of the transaction.
        schema: {type: integer, format: int64, minimum: 1}
    get:
      operationId: getTransaction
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
      tags: [transactions]
      summary: Undo a transaction with another one
      parameters: &transaction-options
        - {$ref: '#/components/parameters/dry-run'}
        - {$ref: '#/components/parameters/comment'}
        - {$ref: '#/components/parameters/idempotency-key'}
        - {$ref: '#/components/parameters/prefer'}
        - {$ref: '#/components/parameters/undo-if-refused'}
        - {$ref: '#/components/parameters/confirm-within'}
      responses: *change
  /api/v1/pending-commits:
    get:
      operationId: listPendingCommits
      tags: [transactions]
      summary: List the commits that wait for confirmation
      responses:
        <<: *read
        '200':
          description: Those of which you may see a target, the nearest deadline first.
          content:
            application/json:
              schema:
                title: PendingCommits
                type: object
                required: [commits]
                properties:
                  commits: {type: array, items: {$ref: '#/components/schemas/ApiPendingCommit'}}
  /api/v1/pending-commits/{id}/confirm:
    parameters: &pending-commit
      - {name: id, in: path, required: true, description: The id of the commit., schema: {type: string}}
    post:
      operationId: confirmCommit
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
      tags: [transactions]
      summary: Set the deadline of a commit anew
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
      tags: [transactions]
      summary: Give targets another version of their model
      parameters: *transaction-options
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/Migration'}}
      responses: *change

  /api/v1/export:
    post:
      operationId: exportFiles
      tags: [git]
      summary: Write configurations as files of YAML
      description: It changes nothing.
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
  /api/v1/plans:
    post:
      operationId: makePlan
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
      tags: [git]
      summary: Make exactly a plan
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
      tags: [git]
      summary: Fetch, apply and write now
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
  /api/v1/repositories/{name}/webhook:
    parameters: *repository
    post:
      operationId: notifyRepository
      tags: [git]
      summary: Tell of a push
      description: For forges. It needs `X-Hub-Signature-256` or `X-Gitlab-Token` with the repository's secret.
      security: [{}]
      responses:
        <<: *read
        '202':
          description: The repository will be fetched.
  /api/v1/sealing-key:
    get:
      operationId: getPublicKey
      tags: [git]
      summary: Read the key that secrets are sealed to
      responses:
        <<: *read
        '200':
          description: The public key.
          content:
            application/json: {schema: {$ref: '#/components/schemas/PublicKey'}}
  /api/v1/sealing-key/private:
    get:
      operationId: getSealingKey
      tags: [git]
      summary: Read the key that opens sealed secrets
      responses:
        <<: *read
        '200':
          description: Every key, one on each line.
          content:
            application/json: {schema: {$ref: '#/components/schemas/SealingKey'}}
        '403': {$ref: '#/components/responses/Denied'}
    post:
      operationId: addSealingKey
      tags: [git]
      summary: Seal to another key from now on
      description: Without a key in the body a new one is made. Earlier keys still open.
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
      tags: [git]
      summary: Release a target that is not restored
      description: Its backends and its repository get its configuration as it is now, also if that is empty.
      responses:
        <<: *read-one
        '204':
          description: It is released.
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/targets/{target}/authority:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getAuthority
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
      tags: [git]
      summary: Allow writes to what Git or a service owns, for a time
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
      tags: [git]
      summary: End an override
      parameters:
        - {$ref: '#/components/parameters/path'}
      responses:
        <<: *read-one
        '204':
          description: The values of Git and of services come back.
        '403': {$ref: '#/components/responses/Denied'}

  /api/v1/workflows:
    get:
      operationId: listWorkflows
      tags: [workflows]
      summary: List the workflows that you may see
      responses:
        <<: *read
        '200':
          description: By name, the newest version first.
          content:
            application/json:
              schema:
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
      tags: [workflows]
      summary: Start a workflow, or see what it would do
      parameters:
        - name: version
          in: query
          description: The newest enabled one if it is left out.
          schema: {type: string}
        - name: dry-run
          in: query
          description: Plays the workflow through and lists the transactions that it would make.
          schema: {type: boolean, default: false}
        - name: Idempotency-Key
          in: header
          description: >-
            A repeated request with the same key gives the instance of the first one, as long as that is kept. With another workflow, version
            or input the answer is 422.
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
      tags: [workflows]
      summary: End the instances of a workflow that have failed
      description: The oldest first, at most 1,000 at once. What they have changed stays.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [reason]
              properties:
                reason: {type: string, minLength: 1, maxLength: 1000}
      responses:
        <<: *read-one
        '200':
          description: What became of them.
          content:
            application/json:
              schema:
                type: object
                required: [cancelled, left]
                properties:
                  cancelled: {type: integer, description: How many have ended.}
                  left: {type: integer, description: How many have failed and are still there.}
        '403': {$ref: '#/components/responses/Denied'}
  /api/v1/workflow-instances:
    get:
      operationId: listWorkflowInstances
      tags: [workflows]
      summary: List what runs and what has run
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
      tags: [workflows]
      summary: Do the step again at which an instance has failed
      responses: &steered
        <<: *read-one
        '200': *instance-now
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/workflow-instances/{id}/skip:
    parameters: *instance
    post:
      operationId: skipWorkflowStep
      tags: [workflows]
      summary: Go on behind the step at which an instance has failed
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [reason]
              properties:
                reason: {type: string, minLength: 1, maxLength: 1000}
      responses: *steered
  /api/v1/workflow-instances/{id}/cancel:
    parameters: *instance
    post:
      operationId: cancelWorkflowInstance
      tags: [workflows]
      summary: End an instance
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [reason]
              properties:
                reason: {type: string, minLength: 1, maxLength: 1000}
                compensate: {type: boolean, default: true, description: Whether what it has done is undone first.}
      responses: *steered
  /api/v1/workflow-instances/{id}/approval:
    parameters: *instance
    post:
      operationId: decideWorkflowApproval
      tags: [workflows]
      summary: Answer an instance that asks a group you are in
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [approved]
              properties:
                approved: {type: boolean}
                comment: {type: string, maxLength: 1000}
      responses: *steered
  /api/v1/rollouts:
    get:
      operationId: listRollouts
      tags: [rollouts]
      summary: List the rollouts that you may see
      parameters:
        - {name: target, in: query, description: Only those of this target., schema: {type: string}}
        - {name: deployment, in: query, description: Only those of this deployment., schema: {type: string}}
        - {name: limit, in: query, description: Most rollouts to list., schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        <<: *read
        '200':
          description: The newest first, without their waves.
          content:
            application/json:
              schema:
                type: object
                required: [total, rollouts]
                properties:
                  total: {type: integer}
                  rollouts: {type: array, items: {$ref: '#/components/schemas/Rollout'}}
    post:
      operationId: startRollout
      tags: [rollouts]
      summary: Start a rollout
      description: >-
        A rollout is an instance of the workflow rollout, with the same id and the same rights. The version is first validated for every
        cluster. An earlier rollout of the deployment that only waits for skipped clusters ends.
      parameters:
        - name: Idempotency-Key
          in: header
          description: A repeated request with the same key gives the rollout of the first one.
          schema: {type: string, maxLength: 200}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [target, deployment, version]
              properties:
                target: {type: string, description: A target of the model lifecycle.}
                deployment: {type: string}
                version: {type: string, description: A version of the deployment's bundle.}
                downgrade: {type: boolean, description: Whether a lower version is meant.}
      responses:
        <<: *read-one
        '201':
          description: The rollout that was started.
          headers:
            Location: {description: Where it is., schema: {type: string, format: uri-reference}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/Rollout'}}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/Invalid'}
  /api/v1/rollouts/{id}:
    parameters: &rollout
      - {name: id, in: path, required: true, description: Id of a rollout., schema: {type: string}}
    get:
      operationId: getRollout
      tags: [rollouts]
      summary: Read a rollout with its waves and clusters
      responses:
        <<: *read-one
        '200': &rollout-now
          description: The rollout.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Rollout'}}
  /api/v1/rollouts/{id}/pause:
    parameters: *rollout
    post:
      operationId: pauseRollout
      tags: [rollouts]
      summary: Pause a rollout
      description: It changes nothing until it is resumed or aborted.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [reason]
              properties:
                reason: {type: string, minLength: 1, maxLength: 1000}
      responses: &rollout-steered
        <<: *read-one
        '200': *rollout-now
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/rollouts/{id}/resume:
    parameters: *rollout
    post:
      operationId: resumeRollout
      tags: [rollouts]
      summary: Resume a rollout that is paused or has failed
      responses: *rollout-steered
  /api/v1/rollouts/{id}/abort:
    parameters: *rollout
    post:
      operationId: abortRollout
      tags: [rollouts]
      summary: Abort a rollout
      description: One that is catching up does not go back; it stops waiting for the skipped clusters.
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [reason]
              properties:
                reason: {type: string, minLength: 1, maxLength: 1000}
                goBack: {type: boolean, default: true, description: Whether the clusters get their earlier versions.}
      responses: *rollout-steered
  /api/v1/change-sets:
    get:
      operationId: listChangeSets
      tags: [change-sets]
      summary: List your change sets
      responses:
        <<: *read
        '200':
          description: The change sets, the oldest first.
          content:
            application/json:
              schema:
                type: object
                required: [changeSets]
                properties:
                  changeSets: {type: array, items: {$ref: '#/components/schemas/ChangeSetSummary'}}
    post:
      operationId: createChangeSet
      tags: [change-sets]
      summary: Begin a change set
      requestBody: &title
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                title: {type: string, maxLength: 200}
      responses:
        <<: *read
        '201':
          description: An empty one.
          headers:
            Location: {description: Where it is., schema: {type: string, format: uri-reference}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/ChangeSetSummary'}}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/change-sets/{id}:
    parameters: &change-set
      - name: id
        in: path
        required: true
        description: Id of one of your change sets.
        schema: {type: string}
    get:
      operationId: getChangeSet
      tags: [change-sets]
      summary: Read a change set
      responses: &edited
        <<: *read-one
        '200':
          description: The change set with its changes.
          content:
            application/json: {schema: {$ref: '#/components/schemas/ChangeSet'}}
    patch:
      operationId: renameChangeSet
      tags: [change-sets]
      summary: Give a change set another title
      requestBody: *title
      responses:
        <<: *read-one
        '200':
          description: The change set.
          content:
            application/json: {schema: {$ref: '#/components/schemas/ChangeSetSummary'}}
    delete:
      operationId: deleteChangeSet
      tags: [change-sets]
      summary: Discard a change set
      responses:
        <<: *read-one
        '204': {description: It is gone.}
  /api/v1/change-sets/{id}/operations:
    parameters: *change-set
    post:
      operationId: addOperations
      tags: [change-sets]
      summary: Add operations at the end
      description: >-
        Types, paths and your rights are checked, constraints are not. An operation that is overwritten by a later one is taken out. To add an
        operation again settles its conflict.
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/Operations'}}
          application/yang-data+json: {schema: {$ref: '#/components/schemas/Operations'}}
      responses:
        <<: *edited
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/Invalid'}
    delete:
      operationId: restorePlace
      tags: [change-sets]
      summary: Leave a place as it is, and what is below it
      parameters:
        - name: target
          in: query
          required: true
          description: Name of the target.
          schema: {type: string}
        - {$ref: '#/components/parameters/path'}
      responses: *edited
  /api/v1/change-sets/{id}/operations/{number}:
    parameters:
      - name: id
        in: path
        required: true
        description: Id of one of your change sets.
        schema: {type: string}
      - name: number
        in: path
        required: true
        description: Number of the operation.
        schema: {type: integer, minimum: 1}
    delete:
      operationId: removeOperation
      tags: [change-sets]
      summary: Take an operation out
      responses: *edited
  /api/v1/change-sets/{id}/review:
    parameters: *change-set
    get:
      operationId: reviewChangeSet
      tags: [change-sets]
      summary: See what a change set would lead to, and what is wrong with it
      responses:
        <<: *read-one
        '200':
          description: What a commit would do now.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Review'}}
  /api/v1/change-sets/{id}/commit:
    parameters: *change-set
    post:
      operationId: commitChangeSet
      tags: [change-sets]
      summary: Make all changes as one transaction; the change set is gone then
      parameters:
        - {$ref: '#/components/parameters/dry-run'}
        - {$ref: '#/components/parameters/comment'}
        - {$ref: '#/components/parameters/idempotency-key'}
        - {$ref: '#/components/parameters/prefer'}
        - {$ref: '#/components/parameters/undo-if-refused'}
        - {$ref: '#/components/parameters/confirm-within'}
        - name: force
          in: query
          description: Overwrites what others have changed meanwhile.
          schema: {type: boolean, default: false}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                comment: {type: string, description: Why; the title when left out.}
      responses:
        <<: *change
        '201': {$ref: '#/components/responses/Created'}
        '409':
          description: Others have changed the same places meanwhile, or the change set is empty.
          content:
            application/problem+json: {schema: {$ref: '#/components/schemas/ConflictsProblem'}}

  /api/v1/models:
    get:
      operationId: listModels
      tags: [models]
      summary: List the models
      responses:
        <<: *read
        '200':
          description: The models, by name and version.
          content:
            application/json:
              schema:
                title: ModelList
                type: object
                required: [models]
                properties:
                  models: {type: array, items: {$ref: '#/components/schemas/Model'}}
                  loading: {type: array, items: {type: string}, description: Large models that are still being loaded.}
  /api/v1/models/{model}/{version}:
    parameters: &model
      - name: model
        in: path
        required: true
        description: Name of the model.
        schema: {type: string, pattern: '^[a-z][a-z0-9\-]{0,62}$'}
      - name: version
        in: path
        required: true
        description: Its version.
        schema: {type: string, pattern: '^[0-9]{1,9}\.[0-9]{1,9}\.[0-9]{1,9}$'}
    get:
      operationId: getModel
      tags: [models]
      summary: Read what the server knows of a model
      responses:
        <<: *read-one
        '200':
          description: The model, with its state where you may read that.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Model'}}
    put:
      operationId: addModel
      tags: [models]
      summary: Add a model
      parameters: *transaction-options
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/ModelSource'}}
      responses:
        <<: *change
        '201': {$ref: '#/components/responses/Created'}
        '412': {$ref: '#/components/responses/PreconditionFailed'}
    delete:
      operationId: removeModel
      tags: [models]
      summary: Remove a model that no target has
      parameters: *transaction-options
      responses: *change
  /api/v1/models/{model}/{version}/schema:
    parameters: *model
    get:
      operationId: getSchema
      tags: [models]
      summary: Read the JSON schema of one node, to draw a form
      parameters:
        - name: path
          in: query
          description: Path of the node without keys, such as /site/slice; the root when left out.
          schema: {type: string}
      responses:
        <<: *read-one
        '200':
          description: The schema. Containers below the node are whole, lists are named only.
          content:
            application/json: {schema: {$ref: '#/components/schemas/NodeSchema'}}
  /api/v1/models/{model}/{version}/nodes:
    parameters: *model
    get:
      operationId: findNodes
      tags: [models]
      summary: Find the nodes of a model by words in their paths
      parameters:
        - {name: q, in: query, description: At most 10 words., schema: {type: string, maxLength: 1024}}
        - name: kind
          in: query
          description: >-
            A leaf is any that is not secret, and a value is one that is no key either. A setting is a configurable value, and a measurement
            a number or boolean of the state. Configuration is any configurable node but a key.
          schema: {type: string, enum: [configuration, setting, measurement, value, leaf], default: configuration}
        - {name: limit, in: query, description: How many at most., schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        <<: *read-one
        '200':
          description: The nodes, the upper levels first.
          content:
            application/json:
              schema:
                title: FoundNodes
                type: object
                required: [nodes, more]
                properties:
                  more: {type: boolean}
                  nodes:
                    type: array
                    items:
                      title: FoundNode
                      type: object
                      required: [path, description, has-members, keys]
                      properties:
                        path: {type: string}
                        title: {type: string, description: Where a hint gives it one.}
                        description: {type: string}
                        has-members: {type: boolean}
                        keys: {type: array, items: {type: string}, description: The paths of the keys of the lists above it.}
  /api/v1/models/{model}/{version}/yang/{module}:
    parameters:
      - name: model
        in: path
        required: true
        description: Name of the model.
        schema: {type: string}
      - name: version
        in: path
        required: true
        description: Its version.
        schema: {type: string}
      - name: module
        in: path
        required: true
        description: Name of a module or submodule, with or without its revision.
        schema: {type: string}
    get:
      operationId: getYang
      tags: [models]
      summary: Read the text of a module
      responses:
        <<: *read-one
        '200':
          description: The module.
          content:
            application/yang: {schema: {type: string}}

  /api/v1/events:
    get:
      operationId: followEvents
      tags: [events]
      summary: Follow what happens
      parameters:
        - name: Last-Event-ID
          in: header
          description: The last id that the client got; it gets every transaction after it.
          schema: {type: string}
      responses:
        <<: *read
        '200':
          description: Server-sent events, without an end. docs/rest.md lists them.
          content:
            text/event-stream: {schema: {type: string}}
        '429': {$ref: '#/components/responses/Throttled'}

  /api/v1/audit:
    get:
      operationId: listAuditEvents
      tags: [audit]
      summary: List who did or tried what, the newest first
      description: Only for auditors and administrators.
      parameters:
        - name: limit
          in: query
          description: How many at most.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 50}
        - name: before
          in: query
          description: Only events before this one; `next` of the page before.
          schema: {type: integer, format: int64, minimum: 1}
        - {name: user, in: query, description: Only what this user did., schema: {type: string}}
        - name: action
          in: query
          description: Only what is of this kind.
          schema: {type: string, enum: [sign-in, read, change, rollback, administer, call]}
        - name: outcome
          in: query
          description: Only what ended so.
          schema: {type: string, enum: [done, denied, failed, unknown]}
        - {name: text, in: query, description: 'Only what has this in it, such as a path.', schema: {type: string}}
        - name: since
          in: query
          description: Only what happened at this time or later.
          schema: {type: string, format: date-time}
        - name: until
          in: query
          description: Only what happened before this time.
          schema: {type: string, format: date-time}
      responses:
        <<: *read
        '200':
          description: A page, which may be short or empty and still have a next one.
          content:
            application/json:
              schema:
                title: AuditPage
                type: object
                required: [events]
                properties:
                  events: {type: array, items: {$ref: '#/components/schemas/AuditEvent'}}
                  next: {type: integer, format: int64, description: The `before` of the next page; left out on the last.}
                  unreachable: {type: array, items: {type: string}, description: 'The nodes of a cluster that do not answer. Their events are found as far as they were copied.'}
                  missing:
                    type: array
                    description: The times of which events are gone or may be, at most 100, the newest first.
                    items:
                      title: AuditGap
                      type: object
                      required: [node, since, until]
                      properties:
                        node: {type: string, description: The node that had written them; empty if that is not known.}
                        since: {type: string, format: date-time}
                        until: {type: string, format: date-time}
        '403': {$ref: '#/components/responses/Denied'}
  /api/v1/backup:
    get:
      operationId: takeBackup
      tags: [backup]
      summary: Take a backup
      description: >-
        Everything that the server keeps at one moment, for 'trimtab restore'. Only for administrators of all targets. One backup at a time.
      responses:
        <<: *read
        '200':
          description: The backup.
          content:
            application/zip: {schema: {type: string, contentMediaType: application/zip}}
        '403': {$ref: '#/components/responses/Denied'}
        '429': {$ref: '#/components/responses/Throttled'}

  /openapi:
    get:
      operationId: listDocuments
      tags: [documents]
      summary: List the OpenAPI documents
      responses:
        <<: *read
        '200':
          description: The documents. A large model has several.
          content:
            application/json:
              schema:
                title: DocumentList
                type: object
                required: [documents]
                properties:
                  documents:
                    type: array
                    items:
                      title: Document
                      type: object
                      required: [name, title, url]
                      properties:
                        name: {type: string}
                        title: {type: string}
                        url: {type: string, format: uri-reference}
  /openapi/{model}/{document}:
    parameters:
      - name: model
        in: path
        required: true
        description: Name of a model, or api for this document.
        schema: {type: string}
      - name: document
        in: path
        required: true
        description: Name of the document, such as v2.1.x.json, or with yaml at its end.
        schema: {type: string}
    get:
      operationId: getDocument
      tags: [documents]
      summary: Read an OpenAPI document
      responses:
        <<: *read-one
        '200':
          description: The document.
          content:
            application/json: {schema: {type: object}}
            application/yaml: {schema: {type: object}}

  /api/v1/health:
    get: &health
      operationId: getHealth
      tags: [health]
      summary: Ask whether the server works
      security: [{}]
      responses:
        '200':
          description: It takes requests. Only `/api/v1/health` says `degraded`, while some background work fails.
          content:
            application/json:
              schema:
                title: Health
                type: object
                required: [status]
                properties:
                  status: {type: string, enum: [up, degraded]}
        '400': {$ref: '#/components/responses/Malformed'}
        '503':
          description: It is stopping, or changes cannot reach their backends. `/api/v1/live` never says so.
          content:
            application/json:
              schema:
                title: NotReady
                type: object
                required: [status]
                properties:
                  status: {type: string, enum: [down]}
        default: {$ref: '#/components/responses/Failed'}
  /api/v1/ready:
    get:
      <<: *health
      operationId: getReady
      summary: Ask whether the server takes requests
  /api/v1/live:
    get:
      <<: *health
      operationId: getLive
      summary: Ask whether the process lives
  /api/v1/cluster:
    get:
      operationId: getCluster
      tags: [health]
      summary: Show the nodes of the cluster
      description: For administrators. It needs a leader; `trimtab cluster status` does not.
      responses:
        <<: *read
        '200':
          description: A single node has an empty `cluster` and no `nodes`.
          content:
            application/json:
              schema:
                title: ClusterStatus
                type: object
                required: [cluster, leader, version, quorum, may-fail, nodes, certificates]
                properties:
                  cluster: {type: string, description: Its id.}
                  leader: {type: string, description: The name of the member that leads.}
                  version: {type: integer, description: The cluster version in which it writes.}
                  quorum: {type: integer, description: How many members a majority is.}
                  may-fail: {type: integer, description: How many more members may fail before the cluster stops.}
                  nodes:
                    type: array
                    items:
                      title: ClusterNode
                      type: object
                      required: [name, address, role, ready, term, transaction, release, version, problem, lacks, warnings, certificates]
                      properties:
                        name: {type: string}
                        address: {type: string}
                        role: {type: string, enum: [leader, follower, joining, waiting, removed, unreachable]}
                        ready: {type: boolean, description: Whether it knows the leader and has applied the log.}
                        term: {type: integer, format: int64, description: Its Raft term.}
                        transaction: {type: integer, format: int64, description: The newest one that it has.}
                        release: {type: string}
                        version: {type: integer, description: The newest cluster version that it knows.}
                        problem: {type: string, description: Empty if it has none.}
                        lacks: {type: array, items: {type: string}, description: Up to 20 plugins and credentials that another member has in its folders.}
                        warnings: {type: array, items: {type: string}, description: 'Sentences on what it lacks, its clock and its certificates.'}
                        certificates: {type: array, items: {$ref: '#/components/schemas/CertificateEnd'}}
                  certificates: {type: array, items: {$ref: '#/components/schemas/CertificateEnd'}, description: Those of a single node.}
  /metrics:
    get:
      operationId: getMetrics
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
      tags: [telemetry]
      summary: List what Prometheus is to scrape
      responses:
        <<: *read
        '200':
          description: As http_sd_configs wants it; only what the caller may read.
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
      tags: [telemetry]
      summary: Say who the caller is, and whose measurements they may see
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
                        outcome: {type: string, description: 'applied, refused, unreachable, or the status of a request.'}
                        detail: {type: string, description: Method and host of a request.}
  /api/v1/targets/{target}/dials:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: listDials
      tags: [telemetry]
      summary: List measurements with their age
      parameters:
        - {name: path, in: query, description: Only those at and below this node., schema: {type: string}}
        - {name: lists, in: query, description: Whether also those in lists below it., schema: {type: boolean, default: true}}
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
                        status: {type: string, enum: [ok, unavailable, failed], description: How the last query went.}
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
  /api/v1/targets/{target}/dials/history:
    parameters: [{$ref: '#/components/parameters/target'}]
    get:
      operationId: getDialHistory
      tags: [telemetry]
      summary: Read the past of one measurement
      parameters:
        - {name: path, in: query, required: true, description: The leaf., schema: {type: string}}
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
                  points:
                    type: array
                    items:
                      title: DialPoint
                      type: object
                      required: [time, value]
                      properties:
                        time: {type: string, format: date-time}
                        value: {type: number}
  /api/v1/dials/{name}/preview:
    parameters: [{name: name, in: path, required: true, description: Name of the dial., schema: {type: string}}]
    post:
      operationId: previewDial
      tags: [telemetry]
      summary: Run the query of a dial that need not be committed
      description: For administrators. An uncommitted address of Prometheus counts if the caller could commit it alone.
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
  /api/v1/approvals:
    get:
      operationId: listApprovals
      tags: [approvals]
      summary: List the requests for approval that you have made or may read all of
      responses:
        <<: *read
        '200':
          description: The newest first.
          content:
            application/json:
              schema:
                title: Approvals
                type: object
                required: [approvals]
                properties:
                  approvals: {type: array, items: {$ref: '#/components/schemas/Approval'}}
    post:
      operationId: requestApproval
      tags: [approvals]
      summary: Ask for the approval of what a change set changes now
      requestBody:
        required: true
        content:
          application/json:
            schema:
              title: NewApproval
              type: object
              additionalProperties: false
              required: [changeSet]
              properties:
                changeSet: {type: string}
                comment: {type: string, maxLength: 1000, description: Why; the title when left out.}
      responses:
        <<: *read-one
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/Invalid'}
        '201': &one-approval
          description: The request, with its difference.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Approval'}}
  /api/v1/approvals/{id}:
    parameters: &approval
      - {name: id, in: path, required: true, description: The request., schema: {type: string}}
    get:
      operationId: getApproval
      tags: [approvals]
      summary: Read a request with its difference
      responses:
        <<: *read-one
        '200': *one-approval
    delete:
      operationId: withdrawApproval
      tags: [approvals]
      summary: Remove a request that is not committed
      responses:
        <<: *read-one
        '204': {description: It is gone.}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/approvals/{id}/approve:
    parameters: *approval
    post:
      operationId: approveRequest
      tags: [approvals]
      summary: Approve somebody else's request
      requestBody:
        content:
          application/json: {schema: {$ref: '#/components/schemas/ApprovalComment'}}
      responses:
        <<: *read-one
        '200': *one-approval
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/approvals/{id}/reject:
    parameters: *approval
    post:
      operationId: rejectRequest
      tags: [approvals]
      summary: Reject somebody else's request
      requestBody:
        content:
          application/json: {schema: {$ref: '#/components/schemas/ApprovalComment'}}
      responses:
        <<: *read-one
        '200': *one-approval
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/approvals/{id}/commit:
    parameters: *approval
    post:
      operationId: commitApproved
      tags: [approvals]
      summary: Commit the change set of your request, with the request's comment
      parameters:
        - {$ref: '#/components/parameters/dry-run'}
        - {$ref: '#/components/parameters/comment'}
        - {$ref: '#/components/parameters/idempotency-key'}
        - {$ref: '#/components/parameters/prefer'}
        - {$ref: '#/components/parameters/undo-if-refused'}
        - {$ref: '#/components/parameters/confirm-within'}
      responses:
        <<: *change
        '201': {$ref: '#/components/responses/Created'}
  /api/v1/change-requests:
    get:
      operationId: listChangeRequests
      tags: [change-requests]
      summary: List the change requests that you have made or may read all of
      responses:
        <<: *read
        '200':
          description: The newest first.
          content:
            application/json:
              schema:
                title: ChangeRequests
                type: object
                required: [changeRequests]
                properties:
                  changeRequests: {type: array, items: {$ref: '#/components/schemas/Approval'}}
    post:
      operationId: createChangeRequest
      tags: [change-requests]
      summary: Ask for the approval of what a change set changes now
      requestBody:
        required: true
        content:
          application/json:
            schema:
              title: NewChangeRequest
              type: object
              additionalProperties: false
              required: [changeSet]
              properties:
                changeSet: {type: string}
                comment: {type: string, maxLength: 1000, description: Why; the title when left out.}
      responses:
        <<: *read-one
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/Invalid'}
        '201': &one-change-request
          description: The request, with its difference.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Approval'}}
  /api/v1/change-requests/{id}:
    parameters: &change-request
      - {name: id, in: path, required: true, description: The request., schema: {type: string}}
    get:
      operationId: getChangeRequest
      tags: [change-requests]
      summary: Read a request with its difference
      responses:
        <<: *read-one
        '200': *one-change-request
    delete:
      operationId: withdrawChangeRequest
      tags: [change-requests]
      summary: Remove a request that is not committed
      responses:
        <<: *read-one
        '204': {description: It is gone.}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/change-requests/{id}/approve:
    parameters: *change-request
    post:
      operationId: approveChangeRequest
      tags: [change-requests]
      summary: Approve somebody else's request; a proposal is committed instead
      requestBody:
        content:
          application/json: {schema: {$ref: '#/components/schemas/ApprovalComment'}}
      responses:
        <<: *read-one
        '200': *one-change-request
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/change-requests/{id}/reject:
    parameters: *change-request
    post:
      operationId: rejectChangeRequest
      tags: [change-requests]
      summary: Reject somebody else's request; a proposal is gone then
      requestBody:
        content:
          application/json: {schema: {$ref: '#/components/schemas/ApprovalComment'}}
      responses:
        <<: *read-one
        '200': *one-change-request
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/change-requests/{id}/commit:
    parameters: *change-request
    post:
      operationId: commitChangeRequest
      tags: [change-requests]
      summary: Commit your approved request, or a proposal that you review
      parameters:
        - {$ref: '#/components/parameters/dry-run'}
        - {$ref: '#/components/parameters/comment'}
        - {$ref: '#/components/parameters/idempotency-key'}
        - {$ref: '#/components/parameters/prefer'}
        - {$ref: '#/components/parameters/undo-if-refused'}
        - {$ref: '#/components/parameters/confirm-within'}
      responses:
        <<: *change
        '201': {$ref: '#/components/responses/Created'}
  /api/v1/alarms:
    get:
      operationId: listAlarms
      tags: [alarms]
      summary: List the raised alarms
      description: Those that the caller may see, the worst first, each with the alarms that it causes. The whole list is `/system/alarms` of the target `system`.
      parameters:
        - {name: target, in: query, description: Only those of this target., schema: {type: string}}
        - {name: shelved, in: query, description: The shelved ones instead of the others., schema: {type: boolean, default: false}}
        - {name: limit, in: query, description: How many at most., schema: {type: integer, minimum: 0, maximum: 1000, default: 200}}
      responses:
        <<: *read
        '200':
          description: The list.
          content:
            application/json:
              schema:
                title: Alarms
                type: object
                required: [checked, fresh, unchecked, counts, total, alarms]
                properties:
                  checked: {type: string, format: date-time, description: When the server answered.}
                  fresh: {type: boolean, description: Whether every source of alarms has been checked lately.}
                  unchecked: {type: array, items: {type: string}, description: Why it is not fresh.}
                  counts: {type: object, additionalProperties: {type: integer}, description: 'Alarms at the top by severity, and the `closed` and `shelved` ones.'}
                  total: {type: integer, description: How many there are without the limit.}
                  alarms: {type: array, items: {$ref: '#/components/schemas/Alarm'}}
  /api/v1/alarms/{id}:
    get:
      operationId: getAlarm
      tags: [alarms]
      summary: Read a raised alarm
      parameters:
        - {name: id, in: path, required: true, description: As the list shows it., schema: {type: string}}
      responses:
        <<: *read
        '200':
          description: The alarm, without those beneath it.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Alarm'}
  /api/v1/services:
    get:
      operationId: listServices
      tags: [services]
      summary: List the services
      responses:
        <<: *read
        '200':
          description: Those of which the caller may read an offer or the definition, by name.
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
      tags: [services]
      summary: List the instances of a service with their status
      parameters:
        - {name: target, in: query, description: Only those that this target holds., schema: {type: string}}
        - {name: path, in: query, description: Only the one at this path., schema: {type: string}}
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
  /api/v1/loops:
    get:
      operationId: listLoops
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
      tags: [loops]
      summary: Read what a loop did, and what keeps it back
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
      tags: [loops]
      summary: End the back-offs that changes of others have put on a loop
      responses:
        <<: *read-one
        '204': {description: It has no back-offs.}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /api/v1/controllers:
    get:
      operationId: listControllers
      tags: [health]
      summary: List the background work and its problems
      description: For administrators.
      responses:
        <<: *read
        '200':
          description: One entry for each kind of controller, ordered by name.
          content:
            application/json:
              schema:
                title: Controllers
                type: object
                required: [controllers]
                properties:
                  controllers:
                    type: array
                    items:
                      title: ControllerStatus
                      type: object
                      required: [name, leader-only, count, unhealthy, failures, problems]
                      properties:
                        name: {type: string}
                        leader-only: {type: boolean, description: Whether only the leader runs it.}
                        count: {type: integer, description: How many there are now.}
                        unhealthy: {type: integer, description: How many of them have a problem.}
                        failures: {type: integer, format: int64, description: Failures since the server started.}
                        problems:
                          type: array
                          description: At most 100.
                          items:
                            title: ControllerProblem
                            type: object
                            required: [subject, reason]
                            properties:
                              subject: {type: string, description: The target; empty for work of the whole server.}
                              reason: {type: string}
  /api/v1/version:
    get:
      operationId: getVersion
      tags: [health]
      summary: Read the versions of the server, its data format, models and adapters
      responses:
        <<: *read
        '200':
          description: The versions.
          content:
            application/json:
              schema:
                title: Versions
                type: object
                required: [server, data-format, models, adapters]
                properties:
                  server: {type: string}
                  data-format: {type: integer, description: The format of the data folder that the server writes.}
                  models:
                    description: The models that are loaded, built in or added.
                    type: array
                    items: {$ref: '#/components/schemas/VersionedPart'}
                  adapters:
                    description: The adapters that come with the program.
                    type: array
                    items: {$ref: '#/components/schemas/VersionedPart'}

  /targets:
    get:
      operationId: listTargetNames
      tags: [aether]
      summary: List the names of the targets
      parameters: [{$ref: '#/components/parameters/change-set'}]
      responses:
        <<: *read
        '200':
          description: The targets that you may read.
          content:
            application/json:
              schema:
                type: array
                items:
                  title: TargetName
                  type: object
                  required: [name]
                  properties:
                    name: {type: string}
  /transactions:
    get:
      operationId: listAetherTransactions
      tags: [aether]
      summary: List the newest 500 transactions, oldest first, in the form of Aether's ROC
      parameters:
        - name: before
          in: query
          description: Only transactions below this number. The header Link has the URL of the page before.
          schema: {type: integer, format: int64, minimum: 1}
      responses:
        <<: *read
        '200':
          description: The transactions that you may see.
          content:
            application/json:
              schema:
                type: array
                items:
                  title: AetherTransaction
                  type: object
                  required: [id, index, meta, status]
                  properties:
                    id: {type: string}
                    index: {type: integer, format: int64}
                    username: {type: string}
                    meta: {type: object}
                    status: {type: object, description: 'Its state is COMMITTED, APPLIED or FAILED.'}
                    details: {type: object}
  /sdcore/synchronize/{service}:
    parameters:
      - name: service
        in: path
        required: true
        description: Has no effect. Only the backends that the targets have are contacted.
        schema: {type: string}
    post:
      operationId: synchronizeAether
      tags: [aether]
      summary: Give the backends of all enterprises that you may change their configuration again
      responses:
        <<: *read
        '200':
          description: It has begun.
          content:
            application/json:
              schema:
                title: AetherSynchronization
                type: object
                required: [response]
                properties:
                  response: {type: string}
        '403': {$ref: '#/components/responses/Denied'}
        '409': {$ref: '#/components/responses/Conflict'}
  /spec:
    get:
      operationId: getAetherSpec
      tags: [aether]
      summary: Read this document where Aether's ROC has its own
      responses: &aether-document
        <<: *read-one
        '200':
          description: The document.
          content:
            application/json: {schema: {type: object}}
            application/yaml: {schema: {type: object}}
  /spec/{document}:
    parameters:
      - name: document
        in: path
        required: true
        description: The name that ROC has for it, such as aether-2.1.0-openapi3.yaml.
        schema: {type: string}
    get:
      operationId: getAetherDocument
      tags: [aether]
      summary: Read the document of a version of the model aether
      responses: *aether-document
  /aether-roc-api:
    patch:
      operationId: patchAether
      tags: [aether]
      summary: Change many objects of several enterprises, in the form that clients of Aether send
      parameters: *transaction-options
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/AetherPatch'}}
      responses: *change

components:
  parameters:
    path:
      name: path
      in: query
      description: Path with keys, such as /site[site-id=berlin]/slice; everything when left out.
      schema: {type: string}
    required-path:
      name: path
      in: query
      required: true
      description: Path with keys, such as /site[site-id=berlin]/slice.
      schema: {type: string}
  responses:
    Throttled:
      description: Too much at once; try again later.
      headers:
        Retry-After: {description: After how many seconds., schema: {type: integer}}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/ApiProblem'}}
  schemas:
    CertificateEnd:
      type: object
      description: The certificate that ends first among those of one file.
      required: [use, subject, ends]
      properties:
        use: {type: string, description: 'The setting that names the file, or `credentials NAME/FILE`.'}
        subject: {type: string}
        ends: {type: string, format: date-time}
    Value:
      description: Any JSON, as the model of the target has it.
    Login:
      type: object
      required: [expires]
      properties:
        token: {type: string, description: To send as a bearer token; left out where it is in the cookie.}
        type: {type: string, enum: [Bearer]}
        name: {type: string, description: Who logged in; only with the cookie.}
        expires: {type: string, format: date-time}
    AuditEvent:
      type: object
      required: [number, time, user, method, edge, address, action, outcome, what, count, previous, hash]
      properties:
        number: {type: integer, format: int64, minimum: 1}
        node: {type: string, description: 'In a cluster, the member whose audit log has it. Each has numbers and hashes of its own.'}
        time: {type: string, format: date-time}
        user: {type: string, description: Empty for somebody whom the server does not know.}
        method: {type: string, description: 'How they proved it, such as password.'}
        edge: {type: string, description: 'Through what: rest, gnmi, or the server itself.'}
        address: {type: string}
        action: {type: string, enum: [sign-in, read, change, rollback, administer, call]}
        outcome: {type: string, enum: [done, denied, failed, unknown]}
        what: {type: array, items: {type: string}, maxItems: 20}
        count: {type: integer, description: 'How many things it was; `what` has the first ones.'}
        transaction: {type: integer, format: int64}
        recovered: {type: boolean, description: 'Made from the transaction, because its event was lost; `method`, `edge` and `address` are empty.'}
        previous: {type: string, description: The hash of the event before.}
        hash: {type: string}
    VersionedPart:
      type: object
      required: [name, version]
      properties:
        name: {type: string}
        version: {type: string}
    Me:
      type: object
      required: [name, groups]
      properties:
        name: {type: string}
        groups: {type: array, items: {type: string}}
        expires: {type: string, format: date-time, description: When the token ends; left out for a password.}
    Password: {type: string, minLength: 8, maxLength: 256}
    User:
      type: object
      required: [name, description, groups, disabled]
      properties:
        name: {type: string}
        description: {type: string}
        groups: &groups
          type: array
          items: {type: string, maxLength: 128}
          maxItems: 100
          uniqueItems: true
          description: What the user may do follows from these.
        disabled: {type: boolean, description: Whether the user is refused.}
        password: {type: string, description: Only where the server has just chosen it.}
    Rights:
      type: object
      required: [user, target, path, rights]
      properties:
        user: {type: string}
        target: {type: string}
        path: {type: string}
        rights:
          type: array
          items:
            type: object
            required: [action, access, reasons]
            properties:
              action: {type: string, enum: [read, write, subscribe, rollback, admin, audit, reveal, call]}
              access: &access
                type: string
                enum: [all, some, none]
                description: 'How much of the place and what is below it. With `some`, ask about the places below.'
              reasons:
                type: array
                description: What each role says; empty where none speaks of the place.
                items:
                  type: object
                  required: [role, through, access, rules]
                  properties:
                    role: {type: string}
                    through: {type: string, description: 'What gave the role, such as `group operator@acme`.'}
                    access: *access
                    rules:
                      type: array
                      description: Those that decide, the heaviest first.
                      items:
                        type: object
                        required: [effect, path]
                        properties:
                          effect: {type: string, enum: [allow, deny]}
                          path: {type: string}
    NewUser:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, pattern: '^[A-Za-z0-9][A-Za-z0-9._@-]{0,63}$', description: No service account may have the same.}
        password: {$ref: '#/components/schemas/Password'}
        description: {type: string, maxLength: 200}
        groups: *groups
        disabled: {type: boolean, default: false}
        inheritBindings: {type: boolean, description: Whether it gets the bindings that a recovery has restored for its name. Without it such a name is refused.}
    AccountChanges:
      type: object
      additionalProperties: false
      description: What is left out stays as it is.
      properties:
        description: {type: string, maxLength: 200}
        groups: *groups
        disabled: {type: boolean}
    ServiceAccount:
      type: object
      required: [name, description, groups, disabled, tokens]
      properties:
        name: {type: string}
        description: {type: string}
        groups: *groups
        disabled: {type: boolean, description: Whether its tokens are refused.}
        tokens: {type: array, items: {$ref: '#/components/schemas/AccessToken'}}
    NewServiceAccount:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, pattern: '^[A-Za-z0-9][A-Za-z0-9._@-]{0,63}$', description: No user may have the same.}
        description: {type: string, maxLength: 200}
        groups: *groups
        disabled: {type: boolean, default: false}
        inheritBindings: {type: boolean, description: Whether it gets the bindings that a recovery has restored for its name. Without it such a name is refused.}
    AccessToken:
      type: object
      required: [name, created, expires]
      properties:
        name: {type: string}
        created: {type: string, format: date-time}
        expires: {type: string, format: date-time}
        token: {type: string, description: To send as a bearer token. Only where it has just been created.}
    Target:
      type: object
      required: [name, model, version, url, revision]
      properties:
        name: {type: string}
        model: {type: string}
        version: {type: string, description: Version of the model.}
        url: {type: string, format: uri-reference, description: Where its data is.}
        revision: {type: integer, format: int64, description: 'Goes up by one with each change, and jumps after a restore.'}
        transaction: {type: integer, format: int64, description: The newest one that changed it; left out when there is none.}
        time: {type: string, format: date-time, description: When that was.}
        description: {type: string, description: 'Only where one target is read, as the next one.'}
        connection: {type: object, description: 'How to reach the backend, where there is one.', additionalProperties: true}
        backend: {type: array, description: Further backends., items: {type: object, additionalProperties: true}}
        adapter-access: {type: object, description: 'The hosts, repositories and credentials that its adapters may use.', additionalProperties: true}
        reported: {type: string, format: date-time, description: When the backend reported its state last; left out while nothing is known from it.}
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
      description: What the server observes of the target's backend; of several the worst.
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
              sync: {type: string, description: As that of the target.}
              applied-revision: {type: string}
              last-error: {type: string}
        connection: {type: string, enum: [none, connecting, connected]}
        sync: {type: string, enum: [none, in-sync, drifted, pending, refused, unreachable, not-verified]}
        intended-revision: {type: string}
        applied-revision: {type: string}
        last-error: {type: string}
        last-contact: {type: string, format: date-time}
        term: {type: string}
        master-arbitration: {type: boolean, description: Whether the backend takes the term with each change.}
        partly-in-effect:
          type: boolean
          description: True if the adapter does not send something that is configured, or a system enforces something else. The target's `accounting` says what.
        left-behind:
          type: array
          description: Paths of entries that were deleted here and are still on the device, because others have configured something in them.
          items: {type: string}
        module-difference:
          type: array
          description: What differs between the model and the modules that the backend says it has, a sentence each.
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
              address: {type: string}
              left-behind:
                type: array
                description: Objects that carry the adapter's mark, but that neither its ledger nor the configuration has. They stay.
                items: {type: string}
    Alarm:
      type: object
      required: [id, resource, target, type, qualifier, severity, text, advice, link, raised, changed, operatorState, path, url, mayCall, beneath, beneathTotal]
      properties:
        id: {type: string}
        resource: {type: string, description: 'What is at fault, as `TARGET:PATH`.'}
        target: {type: string}
        type: {type: string}
        qualifier: {type: string}
        severity: {type: string, enum: [indeterminate, warning, minor, major, critical]}
        text: {type: string, description: The cause.}
        advice: {type: string, description: What to do.}
        link: {type: string, description: 'The page where it is mended, below `/portal`.'}
        raised: {type: string, format: date-time}
        changed: {type: string, format: date-time}
        operatorState: {type: string, enum: [none, ack, closed]}
        operator: {type: string, description: Who has changed it last.}
        note: {type: string}
        shelf: {type: string}
        shelvedUntil: {type: string, format: date-time}
        path: {type: string, description: Its entry in the target `system`.}
        url: {type: string, description: 'The URL of that entry. POST to it with `/set-operator-state`, `/shelve` or `/unshelve`.'}
        mayCall: {type: boolean, description: Whether the caller may do that.}
        beneath: {type: array, items: {$ref: '#/components/schemas/Alarm'}, description: Up to 50 alarms that it causes.}
        beneathTotal: {type: integer}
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
          description: The newest 20 that differ.
          items:
            title: LoopRefusal
            type: object
            required: [time, reason, rule, detail]
            properties:
              time: {type: string, format: date-time}
              reason: {type: string, enum: [paused, not-owned, held, stopped, value, range, step, too-soon, lock]}
              rule: {type: string}
              detail: {type: string}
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
    Drift:
      type: object
      required: [known, edits]
      properties:
        known: {type: boolean, description: 'Whether the two could be compared. They cannot while a system behind the backend is down or a change is on its way, and some backends do not tell what they have.'}
        checked: {type: string, format: date-time, description: When that was.}
        edits:
          type: array
          description: 'For each difference what the backend has (`before`) and what it was given (`after`).'
          items: {$ref: '#/components/schemas/ApiEdit'}
        more: {type: boolean, description: Whether there are more than are listed.}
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
    Workflow:
      type: object
      required: [name, version, title, summary, enabled, triggers]
      properties:
        name: {type: string}
        version: {type: string}
        title: {type: string}
        summary: {type: string}
        enabled: {type: boolean, description: Whether it can be started in this version.}
        triggers: {type: array, items: {type: string}, description: What starts it beside a request.}
        warnings: {type: array, items: {type: string}, description: Mistakes of a stored definition that would refuse a new one.}
        versions: {type: array, items: {type: string}, description: 'The newest first. Only where one workflow is read, as the next one.'}
        input:
          type: object
          description: 'What it wants to be given, as JSON Schema. Empty if its definition does not say.'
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
          description: Where it can go on, beside the next task.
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
            question: {type: string}
        title: {type: string, description: 'Only where one instance is read, as the next ones.'}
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
    Rollout:
      type: object
      required: [id, target, deployment, version, status, by, started, wave, waveCount]
      properties:
        id: {type: string, description: 'Also that of its workflow instance, where an approval is answered.'}
        target: {type: string}
        deployment: {type: string}
        version: {type: string}
        fromVersion: {type: string, description: The deployment's version at the start.}
        status:
          type: string
          enum: [running, paused, catching-up, going-back, failed, completed, rolled-back, aborted]
          description: The last three are ends. A rollout has failed if a step could not be done or undone; resume or abort it.
        by: {type: string}
        started: {type: string, format: date-time}
        ended: {type: string, format: date-time}
        wave: {type: integer, description: 'The wave that was started last, from 1; 0 before the first.'}
        waveCount: {type: integer, description: 0 until the plan is made.}
        message: {type: string, description: Why it has stopped or goes back.}
        waiting:
          title: RolloutWaiting
          type: object
          required: [for, since]
          properties:
            for: {type: string, description: Completes the words 'waiting for'.}
            since: {type: string, format: date-time}
            until: {type: string, format: date-time}
            group: {type: string, description: Who is asked for an approval.}
            question: {type: string}
        pause:
          title: RolloutPause
          type: object
          required: [by, reason, since]
          properties:
            by: {type: string}
            reason: {type: string}
            since: {type: string, format: date-time}
        waves: {type: array, items: {$ref: '#/components/schemas/RolloutWave'}, description: Not in a list of rollouts.}
    RolloutWave:
      type: object
      required: [name, status, clusters]
      properties:
        name: {type: string}
        status: {type: string, enum: [pending, deploying, soaking, gate, done, stopped, rolled-back]}
        clusters: {type: array, items: {$ref: '#/components/schemas/RolloutCluster'}}
    RolloutCluster:
      type: object
      description: Versions and health are those of this moment, and are left out if you may not read the cluster.
      required: [name, standing]
      properties:
        name: {type: string}
        standing:
          type: string
          enum: [pending, updating, ready, unhealthy, failed, held, absent, rolled-back, replaced]
          description: Only failed counts against max-failed. A cluster is replaced if something else has changed its version since.
        wantedVersion: {type: string}
        runningVersion: {type: string}
        health: {type: string, enum: [ready, progressing, unhealthy, drifted, failed, unknown]}
        message: {type: string, description: 'Why it is not ready, or the hold.'}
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
      properties:
        files: {type: object, additionalProperties: {type: string}, description: 'The text of each file by its path, which begins with its target.'}
        special: {$ref: '#/components/schemas/SpecialFiles'}
        prune: {type: boolean, default: false, description: Whether what the files lack is removed.}
    Plan:
      type: object
      required: [changed, targets, keptCount, kept, digest, revisions]
      properties:
        changed: {type: boolean}
        targets: {type: array, items: {type: object}, description: As in the answer to a dry run.}
        keptCount: {type: integer, format: int64}
        kept: {type: array, items: {type: object}, description: The first 100 places that only `prune` would remove.}
        unseen: {type: array, items: {type: object}, description: The places at or below which it may change values that you may not read.}
        uncomparedCount: {type: integer, format: int64}
        uncompared: {type: array, items: {type: object}, description: The first 100 places of the files that you may neither see nor write; the plan leaves them out.}
        effects: {type: array, items: {$ref: '#/components/schemas/ApiEffect'}, description: As in the answer to a dry run.}
        previews: {type: array, items: {$ref: '#/components/schemas/ApiPreview'}, description: As in the answer to a dry run.}
        objections: {type: array, items: {$ref: '#/components/schemas/ApiObjection'}, description: As in the answer to a dry run.}
        digest: {type: string}
        revisions: {type: object, additionalProperties: {type: integer, format: int64}}
    PlanToApply:
      type: object
      additionalProperties: false
      required: [files, digest, revisions]
      properties:
        files: {type: object, additionalProperties: {type: string}, description: 'The text of each file by its path, which begins with its target.'}
        special: {$ref: '#/components/schemas/SpecialFiles'}
        prune: {type: boolean, default: false}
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
    RepositoryState:
      type: object
      properties:
        seen-commit: {type: string}
        applied-commit: {type: string}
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
        acceptRewrite: {type: boolean, default: false, description: Starts over from the branch as it is. For administrators.}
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
        inheritBindings: {type: boolean, description: Whether accounts that the server has get the restored bindings that name them.}
        allocateAgain: {type: boolean, description: Whether service instances get new values for the allocated leaves that their files lack. Without it such files are refused.}
    Recovery:
      type: object
      required: [commit, transaction, targets, rollouts]
      properties:
        commit: {type: string}
        transaction: {type: integer, format: int64}
        targets: {type: array, items: {type: string}}
        rollouts: {type: array, items: {type: string}, description: A sentence for each rollout that was under way.}
        unrestored: {type: array, items: {$ref: '#/components/schemas/UnrestoredTarget'}}
        notInGit: {type: array, items: {type: string}, description: A sentence for each kind of thing that does not come back.}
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
        owners: {type: array, items: {$ref: '#/components/schemas/OwnerShare'}, description: The one that decides comes first.}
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
      properties:
        path: {type: string, default: /}
        reason: {type: string, minLength: 1, maxLength: 1000}
        seconds: {type: integer, minimum: 1, maximum: 2592000}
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
                  title: WorkflowOperation
                  type: object
                  required: [operation, target, path]
                  properties:
                    operation: {type: string, enum: [create, update, replace, delete, allocate]}
                    target: {type: string}
                    path: {type: string}
                    value: {$ref: '#/components/schemas/Value'}
        assumed: {type: array, items: {type: string}, description: What it would wait for and was taken to happen.}
        effects: {type: array, items: {$ref: '#/components/schemas/ApiEffect'}, description: 'What its transactions together would do that an undo cannot repair; left out where there is nothing.'}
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
    TransactionTarget:
      type: object
      required: [target, model, version, revision]
      properties:
        target: {type: string}
        model: {type: string}
        version: {type: string}
        revision: {type: integer, format: int64, description: The revision that the target came to.}
        previous-revision: {type: integer, format: int64, description: 'The one before it, if a restore lies between them; otherwise that is one less.'}
        status: {type: string, enum: [applied, refused, superseded, pending, unreachable, not-verified], description: What became of it at the backend; left out where there is none. Of several backends the worst.}
        backends: {type: array, description: 'How it stands at each backend, where the target has more than its connection.', items: {$ref: '#/components/schemas/ApiBackendStatus'}}
        reason: {type: string, description: 'Why the backend refused it, or what of an applied change is not in effect.'}
        edits: {type: array, items: {$ref: '#/components/schemas/ApiEdit'}, description: Only where one transaction is read.}
        only-ownership: {type: boolean, description: True if services changed who owns values and no value. Only where one transaction is read.}
        migrated: {$ref: '#/components/schemas/ApiMigrated'}
    TriedOperations:
      type: object
      required: [operations]
      properties:
        operations: {type: array, items: {$ref: '#/components/schemas/Operation'}}
    TransactionRequest:
      type: object
      required: [operations]
      additionalProperties: false
      properties:
        operations:
          type: array
          minItems: 1
          description: Made in their order; each sees what those before it did.
          items: {$ref: '#/components/schemas/Operation'}
        revisions:
          type: object
          description: At which revision a target must be, by its name.
          additionalProperties: {type: integer, format: int64, minimum: 0}
        comment: {type: string, description: Why.}
    Operation:
      type: object
      required: [operation, target, path]
      additionalProperties: false
      properties:
        operation:
          type: string
          enum: [create, update, replace, delete, allocate]
          description: >-
            Create fails where something is there; update merges the value; replace makes it exactly the value. Allocate gives a leaf
            the next free value of its pool, after the other operations; its optional value is an object with `pool` and `length`.
        target: {type: string}
        path: {type: string, description: 'With keys, such as /site[site-id=berlin].'}
        value: {$ref: '#/components/schemas/Value'}
    Operations:
      type: object
      required: [operations]
      additionalProperties: false
      properties:
        operations: {type: array, minItems: 1, items: {$ref: '#/components/schemas/Operation'}}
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
            new-members: {type: integer, description: How many devices join the group.}
            dropped: {type: array, description: The columns that are not stored., items: {type: string}}
            notes: {type: array, description: What was converted or left as it is., items: {type: string}}
            rows: {type: array, description: 'At most 100, the changed ones first.', items: {$ref: '#/components/schemas/SimRow'}}
    SimCounts:
      type: object
      required: [new, changed, unchanged, hidden, retired]
      properties:
        new: {type: integer}
        changed: {type: integer}
        unchanged: {type: integer}
        hidden: {type: integer, description: 'They have keys already, and only somebody with the right reveal learns whether those differ.'}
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
        changes: {type: array, description: Names of the values that an existing card gets anew., items: {type: string}}
    ChangeSetSummary:
      type: object
      required: [id, title, operations, targets, created, edited, expires]
      properties: &change-set-summary
        id: {type: string}
        title: {type: string, description: May be empty.}
        operations: {type: integer, description: How many there are.}
        targets: {type: array, items: {type: string}}
        created: {type: string, format: date-time}
        edited: {type: string, format: date-time}
        expires: {type: string, format: date-time, description: When it is removed unless it is edited.}
        approval: {type: string, description: Its open request for approval; only in the list.}
    ChangeSet:
      type: object
      required: [id, title, operations, targets, created, edited, expires, changes]
      properties:
        <<: *change-set-summary
        changes: {type: array, items: {$ref: '#/components/schemas/PlannedChange'}}
    ApprovalRule:
      type: object
      required: [name, groups]
      properties:
        name: {type: string}
        groups: {type: array, description: A member of one of them has to approve., items: {type: string}}
    ApprovalComment:
      type: object
      additionalProperties: false
      properties:
        comment: {type: string, maxLength: 1000}
    Approval:
      type: object
      required: [id, status, author, byPerson, comment, created, expires, mayDecide, mayWithdraw, targets, rules, decisions]
      properties:
        id: {type: string}
        status: {type: string, enum: [waiting, approved, rejected, outdated, expired, committed], description: It is outdated when its change set was edited or discarded.}
        author: {type: string}
        committer: {type: string, enum: [author, reviewer], description: "The author after the approval; or, for a loop's proposal, a reviewer in their own name."}
        call: {type: boolean, description: 'Whether it is for the call of an action. The difference is then the action with its input.'}
        byPerson: {type: boolean, description: 'False for a service account, a workflow or Git. Then two people have to approve.'}
        comment: {type: string}
        created: {type: string, format: date-time}
        expires: {type: string, format: date-time}
        mayDecide: {type: boolean, description: Whether you may approve or reject it now.}
        mayWithdraw: {type: boolean}
        changeSet: {type: string, description: 'Left out for workflows and Git, which send the change again by themselves.'}
        targets: {type: array, items: {type: string}}
        rules: {type: array, items: {$ref: '#/components/schemas/ApprovalRule'}}
        decisions:
          type: array
          items:
            title: ApprovalDecision
            type: object
            required: [by, approves, time, comment]
            properties:
              by: {type: string}
              approves: {type: boolean}
              time: {type: string, format: date-time}
              comment: {type: string}
        changes:
          type: array
          description: The difference; only where one request is read.
          items:
            title: ApprovalChange
            type: object
            required: [target]
            properties:
              target: {type: string}
              edits: {type: array, items: {$ref: '#/components/schemas/ApiEdit'}}
              migrated: {$ref: '#/components/schemas/ApiMigrated'}
        effects: {type: array, items: {$ref: '#/components/schemas/ApiEffect'}, description: 'What it would do now that an undo cannot repair; only where one open request is read.'}
        warnings: {type: array, items: {type: string}, description: 'Why no known user can approve it, and what helps; only where one waiting request is read.'}
        transaction: {type: integer, format: int64, description: That it became; only where one request is read.}
    PlannedChange:
      type: object
      required: [number, operation, target, path]
      properties:
        number: {type: integer, description: Stays when others are taken out.}
        operation: {type: string, enum: [create, update, replace, delete, allocate]}
        target: {type: string}
        path: {type: string}
        value: {$ref: '#/components/schemas/Value'}
        before:
          description: What stood there when it was added; of an update only what it writes to. Left out where nothing did.
    Review:
      type: object
      required: [edits, violations, conflicts, valid]
      properties:
        approvalRules: {type: array, description: The rules that want a second person for it; left out where none does., items: {$ref: '#/components/schemas/ApprovalRule'}}
        edits:
          type: array
          description: What would change, as in a transaction; what is typed several times is there once.
          items:
            type: object
            required: [target, path]
            properties:
              target: {type: string}
              path: {type: string}
              before: {description: Left out where nothing is there.}
              after: {description: Left out where nothing would be there.}
              service: {type: boolean, description: True if it is the output of a service.}
        migrations:
          type: array
          description: Targets that would get another model; left out where there are none.
          items:
            type: object
            required: [target, migrated]
            properties:
              target: {type: string}
              migrated: {$ref: '#/components/schemas/ApiMigrated'}
        violations:
          type: array
          items:
            type: object
            required: [target, rule, message]
            properties:
              operation: {type: integer, description: Number of the operation that is to blame; left out where none is alone.}
              target: {type: string}
              path: {type: string}
              rule: {type: string}
              value: {type: string}
              message: {type: string}
              error-app-tag: {type: string}
        conflicts: {type: array, items: {$ref: '#/components/schemas/ChangeSetConflict'}}
        effects: {type: array, items: {$ref: '#/components/schemas/ApiEffect'}, description: 'What it would do that an undo cannot repair; left out where there is nothing.'}
        previews: {type: array, items: {$ref: '#/components/schemas/ApiPreview'}, description: 'What adapters would do, as in a dry run; left out where none tells.'}
        objections: {type: array, items: {$ref: '#/components/schemas/ApiObjection'}, description: As in the answer to a dry run.}
        valid: {type: boolean, description: Whether there are no violations. What an admission check would refuse is one.}
    ChangeSetConflict:
      type: object
      required: [target, path]
      properties:
        target: {type: string}
        path: {type: string}
        before: {description: What stood there when the change was added.}
        now: {description: What somebody else has made of it.}
        mine: {description: What the change set would make of it.}
    ConflictsProblem:
      type: object
      required: [type, title, status, detail]
      properties:
        type: {type: string, format: uri}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        instance: {type: string}
        conflicts: {type: array, items: {$ref: '#/components/schemas/ChangeSetConflict'}}
        check: {type: string, description: The check that blocks a change without a mistake.}
    Difference:
      type: object
      required: [target, from, to, edits]
      properties:
        target: {type: string}
        from: {$ref: '#/components/schemas/ModelRevision'}
        to: {$ref: '#/components/schemas/ModelRevision'}
        edits: {type: array, items: {$ref: '#/components/schemas/ApiEdit'}}
    ModelRevision:
      type: object
      required: [revision, model, version]
      properties:
        revision: {type: integer, format: int64}
        model: {type: string}
        version: {type: string}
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
    Model:
      type: object
      required: [name, version, title, openapi, modules]
      properties:
        name: {type: string}
        version: {type: string}
        title: {type: string}
        openapi: {type: string, format: uri-reference, description: Its OpenAPI document; of a large model the first one.}
        modules:
          type: array
          items:
            title: ModelModule
            type: object
            required: [name, revision, namespace, yang]
            properties:
              name: {type: string}
              revision: {type: string}
              namespace: {type: string}
              yang: {type: string, format: uri-reference, description: Where its text is.}
        state:
          type: object
          description: What the server observes of the model's code.
    ModelSource:
      type: object
      description: The entry of the model in the configuration of the target system, whose document describes it in full.
      required: [source]
      properties:
        title: {type: string, description: One line for people.}
        source:
          type: array
          minItems: 1
          items:
            title: SourceFile
            type: object
            required: [file-name, text]
            properties:
              file-name: {type: string, description: 'Such as lamp.yang.'}
              text: {type: string}
              implemented: {type: boolean, description: 'Whether the module has nodes; otherwise it is there to be imported from.'}
    NodeSchema:
      type: object
      description: A JSON schema (2020-12) with members that begin with x-yang-. docs/rest.md lists them.
      properties:
        title: {type: string, description: What people call the node.}
        x-hint: {$ref: '#/components/schemas/Hint'}
        x-menu:
          type: array
          description: 'Of the root: the nodes that make the menu, in their order.'
          items: {$ref: '#/components/schemas/MenuHint'}
    Hint:
      type: object
      description: How people want to see a node.
      properties: &hint
        plural: {type: string, description: What several of it are called.}
        icon: {type: string, enum: [place, flow, group, device, card, antenna, application, template, gauge]}
        menu: {type: integer, description: 'Its place in the menu, from above.'}
        first: {type: array, items: {type: string}, description: Members that come first.}
        column: {type: array, items: {type: string}, description: 'Of a list: the members that its table shows.'}
        left: {type: string, description: A list in the entry that is drawn to its left.}
        right: {type: string, description: A list in the entry that is drawn to its right.}
        template: {type: string, description: 'Of a list: the list whose entries a new entry can begin from.'}
        guide: {type: object, additionalProperties: true, description: 'Of a list: a short form that makes an entry with all that it needs. See /system/hints/hint/guide.'}
        setup: {type: array, items: {type: string}, description: 'Of the root: the lists whose guides lead through an empty target.'}
        adapter: {type: string, description: 'Of the root: the adapter that the setup gives a new target.'}
    MenuHint:
      type: object
      required: [path, isList]
      properties:
        <<: *hint
        title: {type: string, description: What people call the node.}
        path: {type: string, description: 'Its path without keys, such as /site/slice.'}
        isList: {type: boolean}
    AetherPatch:
      type: object
      additionalProperties: false
      properties:
        default-target: {type: string}
        Updates: {type: object, description: 'Objects by their node and version, such as site-2.1.0.'}
        Deletes: {type: object, description: The same for what is to go.}
        Extensions: {type: object}
