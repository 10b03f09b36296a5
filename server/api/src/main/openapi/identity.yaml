# Sessions, accounts, rights and the audit log. A fragment of the API; see docs/contributing/add-an-endpoint.md.
paths:
  /api/v1/login:
    get:
      operationId: getLoginWays
      x-right: open
      tags: [session]
      summary: List the login methods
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
                  browser-address: {type: string, format: uri, description: The address at which a browser begins a login through the provider.}
    post:
      operationId: login
      x-right: open
      tags: [session]
      summary: Log in with a name and a password
      security: [{basic: []}]
      parameters:
        - name: cookie
          in: query
          description: Returns the token in the cookie trimtab-session instead of the body, for pages in a browser.
          schema: {type: boolean, default: false}
      responses:
        <<: *read
        '200':
          description: The token, or your identity if the token is in the cookie.
          headers:
            Set-Cookie: {description: Only with cookie=true., schema: {type: string}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/Login'}}
        '429': {$ref: '#/components/responses/Throttled'}
  /api/v1/oidc/login:
    get:
      operationId: logInWithProvider
      x-right: open
      tags: [session]
      summary: Send a browser to the identity provider
      security: [{}]
      parameters:
        - name: to
          in: query
          description: The page of the portal to show afterwards.
          schema: {type: string, default: /}
        - name: port
          in: query
          description: For a command's login. After a page that asks for consent, the browser ends at http://127.0.0.1:PORT/CHALLENGE, with the parameter `code` or `error`, and gets no session.
          schema: {type: integer, minimum: 1024, maximum: 65535}
        - name: challenge
          in: query
          description: With `port`, the command's PKCE challenge of the method S256.
          schema: {type: string}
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
      x-right: open
      x-more-parameters: ['*']
      tags: [session]
      summary: Complete a login when the identity provider redirects the browser back
      security: [{}]
      parameters:
        - {name: state, in: query, description: As it was sent to the provider., schema: {type: string}}
        - {name: code, in: query, description: The authorization code from the provider., schema: {type: string}}
      responses:
        <<: *read
        '200':
          description: For a command's login, a page that asks for the user's consent.
          content:
            text/html: {schema: {type: string}}
        '302':
          description: A redirect to the requested page, or to the login page.
          headers:
            Location: {schema: {type: string}}
            Set-Cookie: {description: The session., schema: {type: string}}
  /api/v1/oidc/device:
    post:
      operationId: logInOnAnotherDevice
      x-right: open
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
                  complete-address: {type: string, format: uri, description: The address with the code included.}
                  code: {type: string, description: To be typed there.}
                  request: {type: string, description: Send this value when you poll for the token.}
                  interval: {type: integer, description: The minimum number of seconds between two polls.}
                  lifetime: {type: integer, description: The number of seconds until the login request expires.}
        '429': {$ref: '#/components/responses/Throttled'}
  /api/v1/oidc/token:
    post:
      operationId: getTokenOfDevice
      x-right: open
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
                request: {type: string, minLength: 1, description: 'The request of a device login, or the code that a browser has brought to the command.'}
                verifier: {type: string, description: The PKCE verifier of that code.}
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
      x-right: open
      tags: [session]
      summary: Log out, and revoke the request's token or cookie
      security: [{}]
      responses:
        <<: *read
        '200':
          description: The token is revoked on this server. The session at the identity provider ends when a browser opens the page.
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
          description: The token is revoked.
          headers:
            Set-Cookie: {description: Removes the cookie., schema: {type: string}}
        '403': {$ref: '#/components/responses/Denied'}
  /api/v1/me:
    get:
      operationId: getMe
      x-right: known
      tags: [session]
      summary: Read your own identity
      responses:
        <<: *read
        '200':
          description: The sender of the request.
          content:
            application/json: {schema: {$ref: '#/components/schemas/Me'}}
  /api/v1/me/password:
    put:
      operationId: changeMyPassword
      x-right: administers
      tags: [session]
      summary: Change your own password
      description: Ends all your logins, and returns a new login. If the request had a cookie, the new token is in the cookie.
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
            Set-Cookie: {description: Only if the request had a cookie., schema: {type: string}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/Login'}}
        '403': {$ref: '#/components/responses/Denied'}
        '429': {$ref: '#/components/responses/Throttled'}
  /api/v1/sessions:
    get:
      operationId: listSessions
      x-right: guarded-read
      tags: [session]
      summary: List sessions and tokens, with their last use
      description: Lists your own. Only administrators and auditors can list those of other users.
      parameters:
        - {name: user, in: query, description: 'Whose; `*` for everybody''s.', schema: {type: string, maxLength: 256}}
        - {name: limit, in: query, description: How many at most., schema: {type: integer, minimum: 1, maximum: 10000, default: 1000}}
        - {$ref: '#/components/parameters/offset'}
      responses:
        <<: *read
        '200':
          description: The last used first.
          content:
            application/json:
              schema:
                title: SessionList
                type: object
                required: [sessions, total]
                properties:
                  sessions: {type: array, items: {$ref: '#/components/schemas/Session'}}
                  total: {type: integer}
        '403': {$ref: '#/components/responses/Denied'}
    delete:
      operationId: endSessions
      x-right: administers
      tags: [session]
      summary: End all sessions and tokens of one user or service account
      description: You can end your own. Only administrators can end those of other users.
      parameters:
        - {name: user, in: query, required: true, description: Whose., schema: {type: string, maxLength: 256}}
      responses:
        <<: *read-one
        '200':
          description: The sessions and tokens are revoked.
          content:
            application/json:
              schema:
                title: EndedSessions
                type: object
                required: [ended]
                properties:
                  ended: {type: integer, description: How many were listed.}
        '403': {$ref: '#/components/responses/Denied'}
  /api/v1/sessions/{id}:
    parameters:
      - {name: id, in: path, required: true, description: As the list has it., schema: {type: string}}
    delete:
      operationId: endSession
      x-right: administers
      tags: [session]
      summary: End one session, or revoke one token
      responses:
        <<: *read-one
        '204': {description: The token is revoked.}
  /api/v1/rights:
    get:
      operationId: getRights
      x-right: guarded-read
      tags: [people]
      summary: Read your rights at a path, with the reasons
      description: Lets a client offer only the allowed actions. With `user` or `groups`, it returns another user's rights, if you may see them.
      parameters:
        - {name: target, in: query, required: true, description: Name of the target; it need not exist., schema: {type: string}}
        - {$ref: '#/components/parameters/path'}
        - {name: user, in: query, description: Name of a user or service account of this server., schema: {type: string}}
        - {name: groups, in: query, description: Comma-separated groups. Checks a user who is in exactly these groups., schema: {type: string}}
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
      x-right: guarded-read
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
      x-right: administers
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
      x-right: guarded-read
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
      x-right: administers
      tags: [people]
      summary: Change a user's groups or description, or disable the user
      description: Takes effect at once, also for existing logins. The last administrator cannot be changed.
      requestBody: &account-changes
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/AccountChanges'}}
      responses:
        <<: *one-user
        '409': {$ref: '#/components/responses/Conflict'}
    delete:
      operationId: removeUser
      x-right: administers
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
      x-right: administers
      tags: [people]
      summary: Set a user's password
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
                  warning: {type: string, description: A warning if the new password is easy to guess.}
        '403': {$ref: '#/components/responses/Denied'}
  /api/v1/service-accounts:
    get:
      operationId: listServiceAccounts
      x-right: guarded-read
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
      x-right: administers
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
      x-right: guarded-read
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
      x-right: administers
      tags: [people]
      summary: Change a service account's groups or description, or disable it
      requestBody: *account-changes
      responses: *one-service-account
    delete:
      operationId: removeServiceAccount
      x-right: administers
      tags: [people]
      summary: Remove a service account with its tokens
      responses: *removed
  /api/v1/service-accounts/{name}/tokens:
    parameters: *service-account
    post:
      operationId: createToken
      x-right: administers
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
                name: {type: string, maxLength: 64, description: 'The token''s name, unique in the account.'}
                days: {type: integer, minimum: 1, maximum: 3650, default: 90, description: How many days the token is valid.}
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
      x-right: administers
      tags: [people]
      summary: Revoke a token
      responses:
        <<: *read-one
        '204': {description: The token is revoked.}
        '403': {$ref: '#/components/responses/Denied'}
  /api/v1/audit:
    get:
      operationId: listAuditEvents
      x-right: known
      tags: [audit]
      summary: Read the audit log, newest first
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
        - {$ref: '#/components/parameters/selector'}
        - {name: target, in: query, description: 'Only what names this target, also a removed one. Not with `selector`.', schema: {type: string}}
        - {name: user, in: query, description: Only what this user did., schema: {type: string}}
        - name: action
          in: query
          description: Only what is of this kind.
          schema: {type: string, enum: [sign-in, read, change, rollback, administer, call]}
        - name: outcome
          in: query
          description: Only what ended so.
          schema: {type: string, enum: [done, denied, failed, unknown]}
        - {name: text, in: query, description: 'Only events that contain this text, such as a path or the name of a target.', schema: {type: string}}
        - name: since
          in: query
          description: Only what happened at this time or later.
          schema: {type: string, format: date-time}
        - name: until
          in: query
          description: Only what happened before this time.
          schema: {type: string, format: date-time}
        - {$ref: '#/components/parameters/log-format'}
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
                  unreachable: {type: array, items: {type: string}, description: The nodes of a cluster that do not answer. Only their events that were already copied are found.}
                  missing:
                    type: array
                    description: The periods whose events are or may be lost. At most 100, newest first.
                    items:
                      title: AuditGap
                      type: object
                      required: [node, since, until]
                      properties:
                        node: {type: string, description: The node that had written them; empty if that is not known.}
                        since: {type: string, format: date-time}
                        until: {type: string, format: date-time}
            text/csv: {schema: {type: string}}
        '403': {$ref: '#/components/responses/Denied'}

components:
  schemas:
    Login:
      type: object
      required: [expires]
      properties:
        token: {type: string, description: To send as a bearer token; left out where it is in the cookie.}
        type: {type: string, enum: [Bearer]}
        name: {type: string, description: Who logged in; only with the cookie.}
        expires: {type: string, format: date-time}
        warning: {type: string, description: A warning if the new password is easy to guess.}
    Session:
      type: object
      required: [id, kind, user, current]
      properties:
        id: {type: string}
        kind: {type: string, enum: [login, provider, token], description: 'With a password, through the identity provider, or of a service account.'}
        user: {type: string}
        current: {type: boolean, description: Whether the current request uses this session.}
        name: {type: string, description: Of a token.}
        created: {type: string, format: date-time}
        expires: {type: string, format: date-time}
        last-used: {type: string, format: date-time, description: Left out if no use is known.}
        address: {type: string, description: Of the last use.}
    AuditEvent:
      type: object
      required: [number, time, user, method, edge, address, action, outcome, what, count, previous, hash]
      properties:
        number: {type: integer, format: int64, minimum: 1}
        node: {type: string, description: 'In a cluster, the member whose audit log has it. Each has numbers and hashes of its own.'}
        time: {type: string, format: date-time}
        user: {type: string, description: Empty for somebody whom the server does not know.}
        method: {type: string, description: 'The authentication method, such as password.'}
        edge: {type: string, description: 'The API that was used (rest or gnmi), or the server itself.'}
        address: {type: string}
        action: {type: string, enum: [sign-in, read, change, rollback, administer, call]}
        outcome: {type: string, enum: [done, denied, failed, unknown]}
        what: {type: array, items: {type: string}, maxItems: 20}
        count: {type: integer, description: The number of affected items; `what` has the first of them.}
        targets: {type: array, items: {type: string}, maxItems: 1000, description: 'The targets of a change, if `what` does not name them all. Further events have the rest.'}
        transaction: {type: integer, format: int64}
        recovered: {type: boolean, description: 'Made from the transaction, because its event was lost; `method`, `edge` and `address` are empty.'}
        previous: {type: string, description: The hash of the event before.}
        hash: {type: string}
    Me:
      type: object
      required: [name, groups]
      properties:
        name: {type: string}
        groups: {type: array, items: {type: string}}
        expires: {type: string, format: date-time, description: When the token ends; left out for a password.}
        features: {type: array, items: {type: string}, description: The features of this server. An earlier release leaves it out and has all.}
        refusedSettings: {type: array, items: {type: string}, description: The paths of the settings whose features this server lacks.}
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
          description: The groups that decide the user's rights.
        disabled: {type: boolean, description: Whether the user is blocked.}
        password: {type: string, description: Only present if the server has just generated it.}
        warning: {type: string, description: A warning if the new password is easy to guess.}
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
            x-record: Right
            type: object
            required: [action, access, reasons]
            properties:
              action: {type: string, enum: [read, write, subscribe, rollback, admin, audit, reveal, call, propose, take-over, read-text]}
              access: &access
                type: string
                enum: [all, some, none]
                description: How much of the path and its descendants is allowed. With `some`, ask about the paths below.
              reasons:
                type: array
                description: The verdict of each role; empty if no role covers the path.
                items:
                  x-record: RightReason
                  type: object
                  required: [role, through, access, rules]
                  properties:
                    role: {type: string}
                    through: {type: string, description: 'What gave the role, such as `group operator@acme`.'}
                    access: *access
                    rules:
                      type: array
                      description: The deciding rules, highest priority first.
                      items:
                        x-record: RightRule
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
        name: {type: string, pattern: '^[A-Za-z0-9][A-Za-z0-9._@-]{0,63}$', description: Must differ from the names of all service accounts.}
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
        expected:
          title: ExpectedAccount
          type: object
          additionalProperties: false
          description: The values that you have seen. If the account has others by now, the answer is 409 and nothing changes.
          properties:
            description: {type: string, maxLength: 200}
            groups: *groups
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
        name: {type: string, pattern: '^[A-Za-z0-9][A-Za-z0-9._@-]{0,63}$', description: Must differ from the names of all users.}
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
