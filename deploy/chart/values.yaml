# docs/how-to/deploy.md explains the installation.

# 1, 3 or 5. Three nodes survive the loss of one, five the loss of two.
nodes: 3

image:
  # Where you have pushed the image. Its tag is the chart's version.
  repository: trimtab
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Names of existing secrets. deploy/make-secrets.sh makes the first three.
secrets:
  # data.key: encrypts all data. Default: NAME-data-key
  dataKey: ""
  # tls.crt, tls.key: for gNMI and REST. Default: NAME-tls
  tls: ""
  # tls.crt, tls.key, ca.crt: between the nodes, for *.NAME-nodes.NAMESPACE.svc.DOMAIN. Default: NAME-cluster-tls
  clusterTls: ""
  # password: the first password of admin, of 16 to 256 characters. Default: the chart makes NAME-initial-admin-password.
  # Tools that only render the chart need a secret of your own, because each rendering has another random password.
  adminPassword: ""

cluster:
  # Whether `helm install`, or the upgrade after a failed one, creates the cluster.
  # Tools that only render the chart need false after the first installation.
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
  # The backup from which a new installation starts: newest, or a file's name. It may be on the volume of any node.
  restore: ""
  # The account of that backup that can sign in before the restore report is acknowledged.
  admit: ""

service:
  type: ClusterIP
  restPort: 443
  gnmiPort: 9339
  annotations: {}

ingress:
  enabled: false
  className: ""
  # For REST and the portal.
  host: ""
  # Default: the secret of secrets.tls
  tlsSecret: ""
  # The controller must speak TLS to the nodes. The chart adds the annotation that tells ingress-nginx so.
  annotations: {}
  # The same for gNMI, at a host of its own. Without a host it has no Ingress.
  gnmi:
    host: ""
    tlsSecret: ""
    annotations: {}

serviceAccount:
  create: false
  # Default: NAME if the chart creates it, and otherwise the namespace's default.
  name: ""
  annotations: {}
  # Trimtab needs no token; an extra container may.
  mountToken: false

metrics:
  # Serves metrics at port 9464 of each pod, without TLS and token.
  enabled: false
  # Peers that the network policy lets in. Empty: the pods of this namespace.
  scrapers: []
  # For the Prometheus Operator, with the labels by which your Prometheus selects them.
  serviceMonitor:
    enabled: false
    labels: {}
    # Such as 30s. Empty: that of your Prometheus.
    interval: ""
  prometheusRule:
    enabled: false
    labels: {}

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

# Secrets for backends. Each becomes the credentials folder of its name. Credentials in the store need none.
credentials: []

# A volume with models and adapters, such as {configMap: {name: plugins}}. All nodes need the same files.
plugins: {}

# Further settings of the server, such as rest-url. See docs/reference/settings.md.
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

# Of the nodes' pods, in addition to antiAffinity.
affinity: {}
extraContainers: []
extraInitContainers: []
extraVolumes: []
# Of the container trimtab.
extraVolumeMounts: []

nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
