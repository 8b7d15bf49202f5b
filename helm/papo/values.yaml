# Values of the chart. Every one is checked against values.schema.json, so that a misspelt one is refused.
# The comments are where README.md comes from.

# What all components have in common, and may say for themselves below.
image:
  # -- Where the image is
  repository: papo
  # -- Its tag; empty takes the chart's appVersion
  tag: dev
  # -- When nodes ask the registry for it
  pullPolicy: IfNotPresent
  # -- Secrets with passwords of registries: `[{name: mine}]`
  pullSecrets: []

log:
  # -- What is logged: error, warn, info, debug or trace, also for one part (`info,papo_core=debug`)
  level: info
  # -- How: `json` for programs that collect logs, `human` for people who read `kubectl logs`
  format: json

# -- Labels for every object, besides the usual ones (not for claim templates and selectors, which can never change)
commonLabels: {}
# -- Annotations for every object
commonAnnotations: {}

serviceAccount:
  # -- Make a service account that has no rights. Pods do not get its token
  create: true
  # -- Its name; empty takes the release's
  name: ""
  # -- Its annotations
  annotations: {}

# -- Security of pods, as Pod Security "restricted" wants it; 10001 is the image's user
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
# -- Security of containers
containerSecurityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }

all:
  # -- Seconds after which pods of a lost node are replaced (Kubernetes itself waits 300)
  nodeLostSeconds: 10
  # -- Labels for every pod
  podLabels: {}
  # -- Annotations for every pod
  podAnnotations: {}
  # -- Where every pod may run
  nodeSelector: {}
  # -- Affinity of every pod; what a component says for itself goes before
  affinity: {}
  # -- Tolerations of every pod, besides those for lost nodes
  tolerations: []
  # -- Spread of every pod, besides the chart's own
  topologySpreadConstraints: []
  # -- Priority class of every pod
  priorityClassName: ""
  # -- Environment of every container (not what the chart computes itself)
  extraEnv: []
  # -- Environment of every container from ConfigMaps and Secrets
  extraEnvFrom: []
  # -- Volumes of every pod
  extraVolumes: []
  # -- Where every container has them
  extraVolumeMounts: []

# Takes requests of clients and hands them to servidores.
broker:
  # -- How many
  replicas: 2
  # -- Seconds that a new one must be ready before an old one goes: servidores find it by DNS, which may take 30, and two of these outlast that
  minReadySeconds: 15
  # -- Seconds that it goes on serving after Services were told to forget it
  preStopSeconds: 3
  # -- Seconds in which requests that are open are answered (its setting `grace`). The pod's own grace is computed: this, preStopSeconds, and 5
  graceSeconds: 2
  # -- The pod's grace if it is to be longer than computed
  terminationGracePeriodSeconds: null
  service:
    # -- ClusterIP; NodePort or LoadBalancer let clients in from outside (networkPolicy.clients must let them too)
    type: ClusterIP
    # -- A fixed port of every node, for type NodePort; null lets Kubernetes choose
    nodePort: null
    # -- Annotations of the Service, as load balancers want them
    annotations: {}
  # -- Its settings file: keys as in `broker --help`, such as `deadline: 5s` or `rate-limit: 5000`
  settings: {}
  # -- Take the settings file from this ConfigMap (key `settings.yaml`) instead
  existingConfigMap: ""
  # -- Take the settings file from this Secret (key `settings.yaml`) instead
  existingSecret: ""
  # -- What its container needs, and may take. How it was measured: docs/performance.md
  resources:
    requests: { cpu: 50m, memory: 32Mi }
    limits: { memory: 128Mi }
  podDisruptionBudget:
    # -- How many may be taken away at once, when nodes are drained (there is no budget for a single one)
    maxUnavailable: 1
  # -- Image of this component: `repository`, `tag` and `pullPolicy`, where they differ from those for all
  image: {}
  # -- More arguments for its program
  extraArgs: []
  # -- Labels for its pods
  podLabels: {}
  # -- Annotations for its pods
  podAnnotations: {}
  # -- Where its pods may run
  nodeSelector: {}
  # -- Affinity of its pods; goes before the chart's own
  affinity: {}
  # -- Tolerations of its pods
  tolerations: []
  # -- Spread of its pods, besides the chart's own
  topologySpreadConstraints: []
  # -- Priority class of its pods
  priorityClassName: ""
  # -- Environment of its container
  extraEnv: []
  # -- Environment of its container from ConfigMaps and Secrets
  extraEnvFrom: []
  # -- Volumes of its pods
  extraVolumes: []
  # -- Where its container has them
  extraVolumeMounts: []

# Sends new messages to subscribers.
proxy:
  # -- How many
  replicas: 2
  # -- Seconds that a new one must be ready before an old one goes: servidores find it by DNS, which may take 30, and two of these outlast that
  minReadySeconds: 15
  # -- Seconds that it goes on serving after Services were told to forget it. The pod's own grace is computed: this, and 5 in which it hands on what has arrived
  preStopSeconds: 3
  # -- The pod's grace if it is to be longer than computed
  terminationGracePeriodSeconds: null
  service:
    # -- ClusterIP; NodePort or LoadBalancer let clients in from outside (networkPolicy.clients must let them too)
    type: ClusterIP
    # -- A fixed port of every node, for type NodePort; null lets Kubernetes choose
    nodePort: null
    # -- Annotations of the Service, as load balancers want them
    annotations: {}
  # -- Its settings file: keys as in `proxy --help`, such as `subscriber-queue: 10000`
  settings: {}
  # -- Take the settings file from this ConfigMap (key `settings.yaml`) instead
  existingConfigMap: ""
  # -- Take the settings file from this Secret (key `settings.yaml`) instead
  existingSecret: ""
  # -- What its container needs, and may take. How it was measured: docs/performance.md
  resources:
    requests: { cpu: 50m, memory: 16Mi }
    limits: { memory: 96Mi }
  podDisruptionBudget:
    # -- How many may be taken away at once, when nodes are drained (there is no budget for a single one)
    maxUnavailable: 1
  # -- Image of this component: `repository`, `tag` and `pullPolicy`, where they differ from those for all
  image: {}
  # -- More arguments for its program
  extraArgs: []
  # -- Labels for its pods
  podLabels: {}
  # -- Annotations for its pods
  podAnnotations: {}
  # -- Where its pods may run
  nodeSelector: {}
  # -- Affinity of its pods; goes before the chart's own
  affinity: {}
  # -- Tolerations of its pods
  tolerations: []
  # -- Spread of its pods, besides the chart's own
  topologySpreadConstraints: []
  # -- Priority class of its pods
  priorityClassName: ""
  # -- Environment of its container
  extraEnv: []
  # -- Environment of its container from ConfigMaps and Secrets
  extraEnvFrom: []
  # -- Volumes of its pods
  extraVolumes: []
  # -- Where its container has them
  extraVolumeMounts: []

# The chat as a web page.
gateway:
  # -- How many
  replicas: 2
  # -- The name by which people reach it, as chat.example.org: for the Ingress, the HTTPRoute and the certificate
  host: ""
  # -- Secret with the certificate (type kubernetes.io/tls). The Ingress uses it if there is one, or else the gateway itself, which reads it again when it changes
  tlsSecret: ""
  # -- Have cert-manager make the certificate in that Secret: `{name: letsencrypt, kind: ClusterIssuer}`
  issuer: {}
  # -- (bool) Redirect plain HTTP to HTTPS, and send HSTS. null does so if an Ingress or an HTTPRoute has `tlsSecret`; set it to true if the certificate is elsewhere
  httpsOnly: null
  # -- The place of the client's address in X-Forwarded-For, counted from the end: 2 behind Google's load balancer, or with a CDN before the Ingress
  proxyHops: 1
  ingress:
    # -- Make an Ingress for `host`
    enabled: false
    # -- Its class; empty takes the cluster's default
    className: ""
    # -- Its annotations, besides those that turn on WebSockets in Contour and in the NGINX controller of F5
    annotations: {}
  httpRoute:
    # -- Make an HTTPRoute for `host` (Gateway API). TLS is the business of the Gateway that it belongs to
    enabled: false
    # -- The Gateway: `[{name: mine, namespace: gateways}]`
    parentRefs: []
  # -- Seconds that it goes on serving after Services were told to forget it. The pod's own grace is computed: this, and 5 in which its pages are sent to another one
  preStopSeconds: 3
  # -- The pod's grace if it is to be longer than computed
  terminationGracePeriodSeconds: null
  service:
    # -- ClusterIP; NodePort or LoadBalancer let browsers in from outside without an Ingress
    type: ClusterIP
    # -- A fixed port of every node, for type NodePort; null lets Kubernetes choose
    nodePort: null
    # -- Annotations of the Service, as load balancers want them
    annotations: {}
  # -- Its settings file: keys as in `gateway --help`, such as `registration: open`
  settings: {}
  # -- Take the settings file from this ConfigMap (key `settings.yaml`) instead
  existingConfigMap: ""
  # -- Take the settings file from this Secret (key `settings.yaml`) instead
  existingSecret: ""
  # -- What its container needs, and may take. It admits only the open pages that the limit holds: 1000 in 128Mi, 5000 in 480Mi
  resources:
    requests: { cpu: 50m, memory: 32Mi }
    limits: { memory: 128Mi }
  podDisruptionBudget:
    # -- How many may be taken away at once, when nodes are drained (there is no budget for a single one)
    maxUnavailable: 1
  # -- Image of this component: `repository`, `tag` and `pullPolicy`, where they differ from those for all
  image: {}
  # -- More arguments for its program
  extraArgs: []
  # -- Labels for its pods
  podLabels: {}
  # -- Annotations for its pods
  podAnnotations: {}
  # -- Where its pods may run
  nodeSelector: {}
  # -- Affinity of its pods; goes before the chart's own
  affinity: {}
  # -- Tolerations of its pods
  tolerations: []
  # -- Spread of its pods, besides the chart's own
  topologySpreadConstraints: []
  # -- Priority class of its pods
  priorityClassName: ""
  # -- Environment of its container
  extraEnv: []
  # -- Environment of its container from ConfigMaps and Secrets
  extraEnvFrom: []
  # -- Volumes of its pods
  extraVolumes: []
  # -- Where its container has them
  extraVolumeMounts: []

# Tells servidores where the others are. There is one; the chat goes on while it is away.
referencia:
  # -- The pod's grace if it is to be longer than 5 seconds
  terminationGracePeriodSeconds: null
  # -- Its settings file: keys as in `referencia --help`, such as `expiry: 5s`
  settings: {}
  # -- Take the settings file from this ConfigMap (key `settings.yaml`) instead
  existingConfigMap: ""
  # -- Take the settings file from this Secret (key `settings.yaml`) instead
  existingSecret: ""
  # -- What its container needs, and may take. How it was measured: docs/performance.md
  resources:
    requests: { cpu: 10m, memory: 8Mi }
    limits: { memory: 16Mi }
  # -- Image of this component: `repository`, `tag` and `pullPolicy`, where they differ from those for all
  image: {}
  # -- More arguments for its program
  extraArgs: []
  # -- Labels for its pods
  podLabels: {}
  # -- Annotations for its pods
  podAnnotations: {}
  # -- Where its pods may run
  nodeSelector: {}
  # -- Affinity of its pods; goes before the chart's own
  affinity: {}
  # -- Tolerations of its pods
  tolerations: []
  # -- Spread of its pods, besides the chart's own
  topologySpreadConstraints: []
  # -- Priority class of its pods
  priorityClassName: ""
  # -- Environment of its container
  extraEnv: []
  # -- Environment of its container from ConfigMaps and Secrets
  extraEnvFrom: []
  # -- Volumes of its pods
  extraVolumes: []
  # -- Where its container has them
  extraVolumeMounts: []

# The chat itself: a StatefulSet, each with its own disk.
servidor:
  # -- How many: 1, 3, 5 or 7. (n-1)/2 of them may fail. `helm upgrade` changes it while people talk; `kubectl scale` alone does not do (docs/kubernetes.md)
  replicas: 3
  # -- Two on one node only where there are too few nodes (`preferred`), never (`required`: it takes a node for each), or `none`
  antiAffinity: preferred
  # -- Seconds that a restarted one must be ready before the next is restarted
  minReadySeconds: 5
  # -- Seconds it may take to read its own log when it starts. Generous: a servidor that is killed here begins anew
  startupSeconds: 600
  # -- Seconds that it goes on serving after Services were told to forget it
  preStopSeconds: 0
  # -- Seconds in which it answers what is in flight and transfers its leadership (its setting `grace`). The pod's own grace is computed: this, preStopSeconds, and 5
  graceSeconds: 5
  # -- The pod's grace if it is to be longer than computed
  terminationGracePeriodSeconds: null
  podDisruptionBudget:
    # -- How many may be taken away at once, when nodes are drained. null computes (n-1)/2; more is refused
    maxUnavailable: null
  persistence:
    # -- Keep what is said in a volume claim each. Without it a pod that is deleted has lost its disk, and learns all from the others
    enabled: true
    # -- Size of each claim. It holds all messages, and all files unless there is `files.bucket`
    size: 2Gi
    # -- Storage class; empty takes the cluster's default
    storageClass: ""
    # -- What becomes of the claims when the release is uninstalled: Retain or Delete
    whenDeleted: Retain
    # -- What becomes of the claims of those that go when there are to be fewer: Retain (who comes back goes on from there) or Delete
    whenScaled: Retain
    # -- Without claims: where the emptyDir is; empty is the node's disk, Memory its memory
    medium: ""
    # -- Without claims: how large the emptyDir may grow
    sizeLimit: ""
  # -- Its settings file: keys as in `servidor --help`, such as `registration: invite`
  settings: {}
  # -- Take the settings file from this ConfigMap (key `settings.yaml`) instead
  existingConfigMap: ""
  # -- Take the settings file from this Secret (key `settings.yaml`) instead
  existingSecret: ""
  # -- What its container needs, and may take. How it was measured: docs/performance.md
  resources:
    requests: { cpu: 100m, memory: 48Mi }
    limits: { memory: 160Mi }
  # -- Image of this component: `repository`, `tag` and `pullPolicy`, where they differ from those for all
  image: {}
  # -- More arguments for its program
  extraArgs: []
  # -- Labels for its pods
  podLabels: {}
  # -- Annotations for its pods
  podAnnotations: {}
  # -- Where its pods may run
  nodeSelector: {}
  # -- Affinity of its pods; goes before the chart's own
  affinity: {}
  # -- Tolerations of its pods
  tolerations: []
  # -- Spread of its pods, besides the chart's own
  topologySpreadConstraints: []
  # -- Priority class of its pods
  priorityClassName: ""
  # -- Environment of its container
  extraEnv: []
  # -- Environment of its container from ConfigMaps and Secrets
  extraEnvFrom: []
  # -- Volumes of its pods
  extraVolumes: []
  # -- Where its container has them
  extraVolumeMounts: []

# The client for people: kubectl attach -it
cliente:
  # -- 1, or 0 for none
  replicas: 1
  # -- Whose clock people read, as Europe/Lisbon; empty is UTC
  timeZone: ""
  # -- The language of its texts: pt or en; empty is pt
  language: ""
  persistence:
    # -- Keep the sessions in a volume claim. Without it, people who logged in here have to log in again when the pod is replaced, and names without a password are lost
    enabled: true
    # -- Size of the claim
    size: 64Mi
    # -- Storage class; empty takes the cluster's default
    storageClass: ""
  # -- Its settings file: keys as in `cliente --help`, such as `user: ana`
  settings: {}
  # -- Take the settings file from this ConfigMap (key `settings.yaml`) instead
  existingConfigMap: ""
  # -- Take the settings file from this Secret (key `settings.yaml`) instead
  existingSecret: ""
  # -- What its container needs, and may take. How it was measured: docs/performance.md
  resources:
    requests: { cpu: 10m, memory: 16Mi }
    limits: { memory: 48Mi }
  # -- Image of this component: `repository`, `tag` and `pullPolicy`, where they differ from those for all
  image: {}
  # -- More arguments for its program
  extraArgs: []
  # -- Labels for its pods
  podLabels: {}
  # -- Annotations for its pods
  podAnnotations: {}
  # -- Where its pods may run
  nodeSelector: {}
  # -- Affinity of its pods; goes before the chart's own
  affinity: {}
  # -- Tolerations of its pods
  tolerations: []
  # -- Spread of its pods, besides the chart's own
  topologySpreadConstraints: []
  # -- Priority class of its pods
  priorityClassName: ""
  # -- Environment of its container
  extraEnv: []
  # -- Environment of its container from ConfigMaps and Secrets
  extraEnvFrom: []
  # -- Volumes of its pods
  extraVolumes: []
  # -- Where its container has them
  extraVolumeMounts: []

# The bot: logs in, talks, and checks what it is promised.
clienteAutomatico:
  # -- How many
  replicas: 0
  # -- The pod's grace if it is to be longer than 29 seconds: it reads the history once more and checks it, which it gives 24 at most
  terminationGracePeriodSeconds: null
  # -- Its settings file: keys as in `cliente_automatico --help`, such as `rate: 10` or `users: 5`
  settings: {}
  # -- Take the settings file from this ConfigMap (key `settings.yaml`) instead
  existingConfigMap: ""
  # -- Take the settings file from this Secret (key `settings.yaml`) instead
  existingSecret: ""
  # -- What its container needs, and may take. How it was measured: docs/performance.md
  resources:
    requests: { cpu: 50m, memory: 32Mi }
    limits: { memory: 128Mi }
  # -- Image of this component: `repository`, `tag` and `pullPolicy`, where they differ from those for all
  image: {}
  # -- More arguments for its program
  extraArgs: []
  # -- Labels for its pods
  podLabels: {}
  # -- Annotations for its pods
  podAnnotations: {}
  # -- Where its pods may run
  nodeSelector: {}
  # -- Affinity of its pods; goes before the chart's own
  affinity: {}
  # -- Tolerations of its pods
  tolerations: []
  # -- Spread of its pods, besides the chart's own
  topologySpreadConstraints: []
  # -- Priority class of its pods
  priorityClassName: ""
  # -- Environment of its container
  extraEnv: []
  # -- Environment of its container from ConfigMaps and Secrets
  extraEnvFrom: []
  # -- Volumes of its pods
  extraVolumes: []
  # -- Where its container has them
  extraVolumeMounts: []

networkPolicy:
  # -- Refuse every connection to and from our pods but those that the chat needs
  enabled: true
  # -- Who else may talk to brokers and listen to proxies: NetworkPolicy peers, as `[{podSelector: {matchLabels: {chat: "yes"}}}]`
  clients: []
  # -- Who may reach the web page: NetworkPolicy peers, such as the pods of your Ingress. Empty is everybody
  browsers: []
  # -- Who may collect metrics: NetworkPolicy peers, as `[{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]`
  metrics: []
  # -- Where DNS is: NetworkPolicy peers. Empty is anywhere, since it may be pods, a cache on each node, or a host of its own
  dns: []
  # -- Ports of DNS, as pods see them after Services are resolved (OpenShift: 5353)
  dnsPorts: [53]
  # -- Ports of the API server, as pods see them after Services are resolved (minikube: 8443, MicroK8s: 16443). Only repair and drill may connect to them
  apiServerPorts: [443, 6443, 8443, 16443]

metrics:
  podMonitor:
    # -- Have the Prometheus operator collect from every pod
    enabled: false
    # -- How often; empty leaves it to Prometheus
    interval: ""
    # -- Labels by which a Prometheus finds it
    labels: {}
  serviceMonitor:
    # -- The same by Services, where pods may not be selected (bots have none, and are left out)
    enabled: false
    # -- How often; empty leaves it to Prometheus
    interval: ""
    # -- Labels by which a Prometheus finds it
    labels: {}
  prometheusRule:
    # -- Alerts, each with a runbook
    enabled: false
    # -- Where the alerts say that the runbooks are, without a slash at the end; a URL of yours, as https://example.org/papo/docs/runbooks
    runbooks: docs/runbooks
    # -- Labels by which a Prometheus finds it
    labels: {}
  dashboard:
    # -- A ConfigMap with Grafana's dashboard
    enabled: false
    # -- Labels by which Grafana's sidecar finds it
    labels:
      grafana_dashboard: "1"

# Before their number changes, the servidores are told who is to count: a Job that `helm upgrade` and `helm rollback` wait for.
members:
  # -- When it runs before an upgrade. `auto`: where another number of servidores runs, or was installed, than servidor.replicas says, and after an upgrade that failed. `always`: for tools that only render the chart, and cannot look. `never` (nor before a rollback): you do it, with `papo members`
  hook: auto
  # -- Seconds that those who leave may take. While it waits no pod is changed; when they are over, it takes back what it asked for, and the upgrade fails
  timeoutSeconds: 120
  # -- What its container needs, and may take
  resources:
    requests: { cpu: 50m, memory: 32Mi }
    limits: { memory: 64Mi }
  # -- Image of this component: `repository`, `tag` and `pullPolicy`, where they differ from those for all
  image: {}
  # -- More arguments for its program
  extraArgs: []
  # -- Labels for its pod
  podLabels: {}
  # -- Annotations for its pod
  podAnnotations: {}
  # -- Where its pod may run
  nodeSelector: {}
  # -- Affinity of its pod; goes before the chart's own
  affinity: {}
  # -- Tolerations of its pod
  tolerations: []
  # -- Spread of its pod, besides the chart's own
  topologySpreadConstraints: []
  # -- Priority class of its pod
  priorityClassName: ""
  # -- Environment of its container
  extraEnv: []
  # -- Environment of its container from ConfigMaps and Secrets
  extraEnvFrom: []
  # -- Volumes of its pod
  extraVolumes: []
  # -- Where its container has them
  extraVolumeMounts: []

# Single sign-on with OpenID Connect: docs/single-sign-on.md. Register https://HOST/oidc/callback at the provider.
oidc:
  # -- The provider's issuer, such as `https://login.example.org/realms/acme`. Empty turns single sign-on off
  issuer: ""
  # -- The chat's client id at the provider
  clientId: ""
  # -- A Secret of yours with the client secret. A change needs no restart. Empty is a public client
  existingSecret: ""
  # -- Its key
  secretKey: client-secret
  # -- The group that may log in, or `*` for everybody whom the provider knows
  group: ""
  # -- The group of administrators. It may log in, too
  adminGroup: ""
  # -- The claim that has the groups. Empty is `groups`
  groupsClaim: ""
  # -- The scopes besides `openid`. Empty is `profile`, `email`, and `groups` if the provider has that scope
  scopes: []
  # -- The provider's name on the login button. Empty is `SSO`
  label: ""
  # -- How long a session lasts, at most `720h`. Empty is `24h`
  sessionAge: ""
  ca:
    # -- A Secret with private certificate authorities (PEM) to trust for the provider. Gateways read it when they start
    existingSecret: ""
    # -- Or a ConfigMap with them
    existingConfigMap: ""
    # -- Its key
    key: ca.crt
  egress:
    # -- Where gateways may reach the provider, as NetworkPolicy peers. Empty is any address, also inside the cluster
    to: []
    # -- At which ports. Empty is 443 and the issuer's. Inside the cluster, give the port of the pod and not that of its Service
    ports: []

# Web Push: notifications for closed pages. The coordinator sends them, encrypted, to the push services of the browsers' makers.
push:
  # -- Send pushes. Turning it off also removes the rules of `egress`
  enabled: true
  # -- How push services can reach you: a `mailto:` or `https:` address. Empty is the address of the page
  contact: ""
  # -- How long a message may stay unread before it is pushed, such as `30s`. Empty is the servidor's default
  delay: ""
  # -- Push services of your own, as `host:port`. Those at private addresses or other ports also need `egress.extra`
  allow: []
  egress:
    # -- Let the servidores connect to port 443 of public IPv4 addresses. Turn it off if they use an HTTP proxy
    public: true
    # -- Also public IPv6 addresses, for clusters without IPv4. Some enforcers of policies fail on such a rule
    ipv6: false
    # -- Further NetworkPolicy egress rules for the servidores, as `[{to: [{ipBlock: {cidr: 10.0.0.5/32}}], ports: [{port: 3128}]}]`
    extra: []

# Files that people send: docs/files.md. Sizes are like `100MiB`, `2Gi` or `5GB`.
files:
  # -- The largest file. Empty is `100MiB`; 0 turns files off
  maxSize: ""
  # -- What the files of one account may take. Empty is `10GiB`; 0 is no limit
  accountQuota: ""
  # -- What all files may take. Empty is no limit, or half of `servidor.persistence.sizeLimit` where that applies
  chatQuota: ""
  # -- Free space on each disk that files never take. Empty is a quarter of the volume, at most `4GiB`
  messageReserve: ""
  # -- When an upload that was never sent is erased. Empty is `6h`
  uploadExpiry: ""
  # -- The address of the page, for links to files. Empty takes `gateway.host` if it has an Ingress, an HTTPRoute or a load balancer
  pageUrl: ""
  # -- Keep new files in this bucket, encrypted: `s3://BUCKET/PREFIX`. Once it has files, it must stay
  bucket: ""

# The S3 server of `files.bucket` and `backup.bucket`. Pods read the Secret and the authorities when they start.
s3:
  # -- Its address, as `https://s3.example.org` or `http://garage.garage:3900`. Empty is Amazon's
  endpoint: ""
  # -- The bucket's region. Empty is `us-east-1`
  region: ""
  # -- `virtual` puts the bucket's name into the host name. Empty is `path`
  addressing: ""
  # -- A Secret of yours with an access key. Empty needs a web identity: a role in `serviceAccount.annotations`
  existingSecret: ""
  # -- Its key for the access key's id
  accessKeyIdKey: AWS_ACCESS_KEY_ID
  # -- Its key for the access key's secret
  secretAccessKeyKey: AWS_SECRET_ACCESS_KEY
  ca:
    # -- A Secret with private certificate authorities (PEM) to trust for the server
    existingSecret: ""
    # -- Or a ConfigMap with them
    existingConfigMap: ""
    # -- Its key
    key: ca.crt
  egress:
    # -- Where pods may reach the server, as NetworkPolicy peers. Empty is any address, also inside the cluster
    to: []
    # -- At which ports. Empty is the endpoint's. Inside the cluster, give the port of the pod and not that of its Service
    ports: []

# Going to a new release: docs/kubernetes.md. Helm remembers both switches, so set them back to false afterwards.
upgrade:
  # -- Finish the upgrade, as `papo upgrade finish` does: new features start to work, and there is no rollback to the old release any more. The Job's pod takes the values of `members`
  finish: false
  # -- Seconds that finishing waits until every servidor runs the new release
  timeoutSeconds: 240
  # -- Upgrade even if that takes the majority away, because a servidor is down
  force: false

# Backups on a schedule. Each is verified before it counts. How to fetch and restore one: docs/how-to.md
backup:
  # -- Make the CronJob. Without `bucket`, also a volume claim that stays when the release goes, and an idle pod through which you reach it
  enabled: false
  # -- When, in the format of cron
  schedule: "0 3 * * *"
  # -- The time zone of the schedule, as Europe/Lisbon
  timeZone: Etc/UTC
  # -- How many are kept. Older ones are deleted after a new one was verified
  keep: 7
  # -- The alert PapoBackupOld fires when the last good one is older (it needs metrics.prometheusRule and kube-state-metrics)
  maxAgeHours: 26
  # -- Seconds that a backup may take, with its retries. Raise it as the files grow
  timeoutSeconds: 3600
  # -- Include the files that people sent
  files: true
  # -- Write to this bucket instead of a volume: `s3://BUCKET/PREFIX`. Backups are not encrypted
  bucket: ""
  # -- What differs from `s3` for that bucket, as `{existingSecret: backups}`
  s3: {}
  persistence:
    # -- Size of the claim. It must hold one backup more than `keep`. Each takes the messages, and 4/3 of the files
    size: 10Gi
    # -- Storage class; empty takes the cluster's default. Best one that does not fail together with the servidores' disks
    storageClass: ""
    # -- Use this claim of yours instead
    existingClaim: ""
  # -- What its containers need, and may take
  resources:
    requests: { cpu: 10m, memory: 32Mi }
    limits: { memory: 1Gi }
  # -- Image of this component: `repository`, `tag` and `pullPolicy`, where they differ from those for all
  image: {}
  # -- More arguments for its program
  extraArgs: []
  # -- Labels for its pods
  podLabels: {}
  # -- Annotations for its pods
  podAnnotations: {}
  # -- Where its pods may run
  nodeSelector: {}
  # -- Affinity of its pods; goes before the chart's own
  affinity: {}
  # -- Tolerations of its pods
  tolerations: []
  # -- Spread of its pods, besides the chart's own
  topologySpreadConstraints: []
  # -- Priority class of its pods
  priorityClassName: ""
  # -- Environment of its container
  extraEnv: []
  # -- Environment of its container from ConfigMaps and Secrets
  extraEnvFrom: []
  # -- Volumes of its pods
  extraVolumes: []
  # -- Where its container has them
  extraVolumeMounts: []

# The keys by which services, operators and clients are known. A Job makes them when the release is installed.
keys:
  # -- `strict`: nobody without a key is served. `open`: ports 5557 and 5556 also take clients without keys, in the clear
  mode: strict
  # -- Take them from this Secret instead: it holds the files that `papo keys` makes (services.yaml, operators.yaml, clients.yaml, gateways.yaml)
  existingSecret: ""
  # -- What the Job's container needs, and may take
  resources:
    requests: { cpu: 10m, memory: 16Mi }
    limits: { memory: 64Mi }
  # -- Image of this component: `repository`, `tag` and `pullPolicy`, where they differ from those for all
  image: {}
  # -- More arguments for its program
  extraArgs: []
  # -- Labels for its pod
  podLabels: {}
  # -- Annotations for its pod
  podAnnotations: {}
  # -- Where its pod may run
  nodeSelector: {}
  # -- Affinity of its pod; goes before the chart's own
  affinity: {}
  # -- Tolerations of its pod
  tolerations: []
  # -- Spread of its pod, besides the chart's own
  topologySpreadConstraints: []
  # -- Priority class of its pod
  priorityClassName: ""
  # -- Environment of its container
  extraEnv: []
  # -- Environment of its container from ConfigMaps and Secrets
  extraEnvFrom: []
  # -- Volumes of its pod
  extraVolumes: []
  # -- Where its container has them
  extraVolumeMounts: []

# Lets a roll-out of the servidores go on where no majority of them is up, as after a wrong image or a settings file that cannot be read.
repair:
  # -- Run it. It may delete pods of servidores; without it that is yours to do, as docs/kubernetes.md says
  enabled: true
  # -- What its container needs, and may take
  resources:
    requests: { cpu: 10m, memory: 16Mi }
    limits: { memory: 32Mi }
  # -- Image of this component: `repository`, `tag` and `pullPolicy`, where they differ from those for all
  image: {}
  # -- More arguments for its program
  extraArgs: []
  # -- Labels for its pod
  podLabels: {}
  # -- Annotations for its pod
  podAnnotations: {}
  # -- Where its pod may run
  nodeSelector: {}
  # -- Affinity of its pod; goes before the chart's own
  affinity: {}
  # -- Tolerations of its pod
  tolerations: []
  # -- Spread of its pod, besides the chart's own
  topologySpreadConstraints: []
  # -- Priority class of its pod
  priorityClassName: ""
  # -- Environment of its container
  extraEnv: []
  # -- Environment of its container from ConfigMaps and Secrets
  extraEnvFrom: []
  # -- Volumes of its pod
  extraVolumes: []
  # -- Where its container has them
  extraVolumeMounts: []

# What `helm test` does: a pod that writes through a broker, and sees that every servidor has it. Nothing of it shows in the chat.
tests:
  # -- Seconds it may take until every servidor has it
  patienceSeconds: 25
  stranger:
    # -- Test also that a pod that is not ours is refused at every port, and one of ours that no rule lets out gets nowhere. Needs a cluster that enforces NetworkPolicies (kind does, minikube only with a CNI) and whose DNS listens on TCP as well, and networkPolicy.clients and .metrics that do not let in everybody
    enabled: false
  # -- What its container needs, and may take
  resources:
    requests: { cpu: 50m, memory: 32Mi }
    limits: { memory: 64Mi }
  # -- Image of this component: `repository`, `tag` and `pullPolicy`, where they differ from those for all
  image: {}
  # -- More arguments for its program
  extraArgs: []
  # -- Labels for its pod
  podLabels: {}
  # -- Annotations for its pod
  podAnnotations: {}
  # -- Where its pod may run
  nodeSelector: {}
  # -- Affinity of its pod; goes before the chart's own
  affinity: {}
  # -- Tolerations of its pod
  tolerations: []
  # -- Spread of its pod, besides the chart's own
  topologySpreadConstraints: []
  # -- Priority class of its pod
  priorityClassName: ""
  # -- Environment of its container
  extraEnv: []
  # -- Environment of its container from ConfigMaps and Secrets
  extraEnvFrom: []
  # -- Volumes of its pod
  extraVolumes: []
  # -- Where its container has them
  extraVolumeMounts: []

# Failures on purpose. Not for installs that people rely on.
drillHooks:
  # -- Allow users who may exec in the servidores' pods to kill, stop and cut off their processes (shareProcessNamespace)
  enabled: false

# The drill as a Job of the cluster. From a workstation, `drill` needs nothing of this.
drill:
  # -- Make the Job, and an account with the rights that it needs in this namespace
  enabled: false
  # -- Make it a CronJob with this schedule, as "0 3 * * 1"; empty is a Job that runs once
  schedule: ""
  # -- What it runs: by default every drill that this install has all for. Without --yes it only says what it would do
  args: [run, --yes]
  # -- A volume claim of yours in which each run leaves its reports (text, JSON, JUnit, a page), in a folder named after its pod. What is for people is in its log in any case
  reportsClaim: ""
  nodes:
    # -- Give it rights over nodes too, for drills that cordon: rights over the whole cluster
    enabled: false
  # -- What its container needs, and may take. An estimate: docs/kubernetes.md says of what
  resources:
    requests: { cpu: 50m, memory: 32Mi }
    limits: { memory: 256Mi }
  # -- Image of this component: `repository`, `tag` and `pullPolicy`, where they differ from those for all
  image: {}
  # -- More arguments for its program
  extraArgs: []
  # -- Labels for its pods
  podLabels: {}
  # -- Annotations for its pods
  podAnnotations: {}
  # -- Where its pods may run
  nodeSelector: {}
  # -- Affinity of its pods; goes before the chart's own
  affinity: {}
  # -- Tolerations of its pods
  tolerations: []
  # -- Spread of its pods, besides the chart's own
  topologySpreadConstraints: []
  # -- Priority class of its pods
  priorityClassName: ""
  # -- Environment of its container
  extraEnv: []
  # -- Environment of its container from ConfigMaps and Secrets
  extraEnvFrom: []
  # -- Volumes of its pods
  extraVolumes: []
  # -- Where its container has them
  extraVolumeMounts: []
