# docs/how-to/deploy.md explains the installation.

# 1, 3 or 5. Three nodes survive the loss of one, five the loss of two.
nodes: 3

image:
  # Where you have pushed the image. Its tag is the chart's version.
  repository: trimtab
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Names of existing secrets. deploy/make-secrets.sh makes all three.
secrets:
  # data.key: encrypts all data. Default: NAME-data-key
  dataKey: ""
  # tls.crt, tls.key: for gNMI and REST. Default: NAME-tls
  tls: ""
  # tls.crt, tls.key, ca.crt: between the nodes, for *.NAME-nodes.NAMESPACE.svc.DOMAIN. Default: NAME-cluster-tls
  clusterTls: ""

cluster:
  # Whether `helm install` creates the cluster. Tools that only render the chart need false after the first installation.
  init: true
  # The DNS domain of Kubernetes.
  domain: cluster.local
  # Confirms that the nodes beyond `nodes` were taken out with `trimtab cluster remove`.
  membersRemoved: false

storage:
  size: 10Gi
  className: ""

backups:
  enabled: true
  intervalMinutes: 1440
  keep: 7
  # A claim that all nodes can mount. Without it each node has a claim of its own, of this size and class.
  existingClaim: ""
  size: 20Gi
  className: ""
  # A file on the first node's backup volume, from which a new installation starts.
  restore: ""

service:
  type: ClusterIP
  restPort: 443
  gnmiPort: 9339
  annotations: {}

metrics:
  # Serves metrics at port 9464 of each pod, without TLS and token.
  enabled: false
  # Peers that the network policy lets in. Empty: the pods of this namespace.
  scrapers: []

oidc:
  # Empty: only the server's own users sign in.
  issuer: ""
  client: trimtab
  audience: trimtab
  # A secret with client-secret.
  clientSecret: ""
  # A secret with ca.crt, if the provider has a private CA.
  authoritiesSecret: ""

opa:
  # Empty: the server evaluates the policy itself.
  url: ""
  # A secret with token.
  tokenSecret: ""
  # A secret with ca.crt, if OPA has a private CA.
  authoritiesSecret: ""

# Secrets for backends. Each becomes the credentials folder of its name.
credentials: []

# A volume with models and adapters, such as {configMap: {name: plugins}}. All nodes need the same files.
plugins: {}

# Further settings of the server, such as rest-url. See docs/how-to/run-a-server.md.
settings: {}

javaOptions: -XX:MaxRAMPercentage=65

resources:
  requests:
    cpu: 500m
    memory: 2Gi
  limits:
    memory: 2Gi

antiAffinity:
  # false lets nodes share a machine when there is no other.
  required: true
  topologyKey: kubernetes.io/hostname

networkPolicy:
  enabled: true
  # Peers that may reach gNMI and REST. Empty: everybody.
  clients: []
  # Egress rules beside DNS and the other nodes. Empty: no restriction.
  egress: []

nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
