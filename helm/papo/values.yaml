# Every value of the chart, with its default. docs/kubernetes.md shows how to install it. A misspelt value is refused.
#
# The defaults run 12 pods: three servidores with a volume each, two brokers, two proxies, two gateways, the referencia, a terminal client
# and the repair pod. Only that pod and the Jobs for the keys have rights in the cluster. In a release named papo, browsers use the Service
# papo-gateway:80, and other clients papo-broker:5557 and papo-proxy:5556.
#
# Set no CPU limits. They pause a container for up to 100 ms at a time, and a servidor that is silent for 400 ms is considered dead.

# The image of all components. Each can override it.
image:
  # Image repository
  repository: papo
  # Image tag. Empty means the chart's appVersion. In a values file, quote tags like `1.0` and `007`. Give each build a new tag, or nothing
  # restarts
  tag: dev
  # Image pull policy
  pullPolicy: IfNotPresent
  # Secrets with registry credentials, such as `[{name: registry}]`
  pullSecrets: []

log:
  # Log level: error, warn, info, debug or trace, optionally per module (`info,papo_servidor=debug`)
  level: info
  # Log format: `json` for log collectors, `human` for reading with `kubectl logs`
  format: json

# Extra labels on every object, except in selectors and claim templates, which cannot change
commonLabels: {}
# Extra annotations on every object
commonAnnotations: {}

# Further objects of the release, such as an ExternalSecret. They are passed on as written, and not as templates
extraObjects: []

# The team's file (docs/team-file.md), as a map, or as text with `--set-file team=team.yaml`. A Job applies it after each install and upgrade,
# with the pod values of `members`. The Job mounts each Secret that a `token` names
team: null
teamApply:
  # Take over channels and accounts that somebody else has made
  adopt: false
  # Open private channels that the file declares public
  makePublic: false
  # Shorten retentions, which erases messages for good
  shortenRetention: false
  # Seconds that the Job may take, including its wait for the servidores. Its pod gets a minute more to start
  timeoutSeconds: 240

serviceAccount:
  # Create a service account for the chat's pods. It has no rights, and its token is not mounted
  create: true
  # Name of the service account. Empty means the release's name, or `default` if `create` is false
  name: ""
  # Annotations of the service account, for example a cloud role for S3
  annotations: {}

# Security context of every pod. The default meets Pod Security "restricted"; 10001 is the image's user. On OpenShift, set `runAsUser`,
# `runAsGroup` and `fsGroup` to null, and see `networkPolicy.dnsPorts`
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
# Security context of every container
containerSecurityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }

volumePermissions:
  # Give the volumes that the chart creates to the pods' user, for storage that ignores `fsGroup`, such as hostPath. This adds an init
  # container that runs as root, which Pod Security "restricted" refuses
  enabled: false

# Values for every pod. Each component can add to them or override them.
all:
  # Seconds until the pods of an unreachable node are evicted. Kubernetes needs up to 50 more to notice the loss, and its own default is 300
  nodeLostSeconds: 10
  # Extra labels on every pod
  podLabels: {}
  # Extra annotations on every pod
  podAnnotations: {}
  # Node selector of every pod
  nodeSelector: {}
  # Affinity of every pod. A component's `affinity` overrides it
  affinity: {}
  # Extra tolerations of every pod
  tolerations: []
  # Extra topology spread constraints of every pod
  topologySpreadConstraints: []
  # Priority class of every pod
  priorityClassName: ""
  # Extra environment variables of every container. Variables that the chart sets are refused
  extraEnv: []
  # Extra environment variables of every container, from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes of every pod
  extraVolumes: []
  # Extra volume mounts of every container
  extraVolumeMounts: []

# Brokers pass the requests of clients to the servidores.
broker:
  # Number of pods
  replicas: 2
  # Seconds that a new pod must be ready before an old one stops, so that the servidores can find it by DNS
  minReadySeconds: 15
  # Seconds that a stopping pod keeps serving while Services remove it
  preStopSeconds: 3
  # Seconds that a stopping broker may take to answer its open requests
  graceSeconds: 2
  # Seconds until a stopping pod is killed. null computes the minimum; less is refused
  terminationGracePeriodSeconds: null
  service:
    # Service type. NodePort and LoadBalancer admit clients from outside the cluster, if `networkPolicy.clients` allows them
    type: ClusterIP
    # Port on each node, for type NodePort. null lets Kubernetes choose
    nodePort: null
    # For NodePort and LoadBalancer. `Local` shows pods the client's address instead of a node's, so that clients do not share their limits
    # (see `gateway.service`). Empty means Kubernetes' default, `Cluster`
    externalTrafficPolicy: ""
    # Service annotations, for example for a load balancer
    annotations: {}
  # Settings file, with the keys of `broker --help`, such as `deadline: 5s` or `rate-limit: 5000`
  settings: {}
  # ConfigMap to read the settings file from (key `settings.yaml`), instead of `settings`
  existingConfigMap: ""
  # Secret to read the settings file from (key `settings.yaml`), instead of `settings`
  existingSecret: ""
  # CPU and memory requests and limits. Raise the memory limit together with the setting `max-memory`
  resources:
    requests: { cpu: 50m, memory: 32Mi }
    limits: { memory: 128Mi }
  podDisruptionBudget:
    # How many pods a node drain may evict at once. A single replica gets no budget
    maxUnavailable: 1
  # Overrides `image.repository`, `image.tag` or `image.pullPolicy` for this component
  image: {}
  # Extra command-line arguments
  extraArgs: []
  # Extra pod labels
  podLabels: {}
  # Extra pod annotations
  podAnnotations: {}
  # Node selector, merged with `all.nodeSelector`
  nodeSelector: {}
  # Affinity, merged with `all.affinity` and the chart's rules; this one wins
  affinity: {}
  # Tolerations, added to `all.tolerations`
  tolerations: []
  # Extra topology spread constraints
  topologySpreadConstraints: []
  # Priority class; overrides `all.priorityClassName`
  priorityClassName: ""
  # Extra environment variables
  extraEnv: []
  # Extra environment variables from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes
  extraVolumes: []
  # Extra volume mounts
  extraVolumeMounts: []

# Proxies send new messages to subscribers.
proxy:
  # Number of pods
  replicas: 2
  # Seconds that a new pod must be ready before an old one stops, so that the servidores can find it by DNS
  minReadySeconds: 15
  # Seconds that a stopping pod keeps serving while Services remove it
  preStopSeconds: 3
  # Seconds until a stopping pod is killed. null computes the minimum; less is refused
  terminationGracePeriodSeconds: null
  service:
    # Service type. NodePort and LoadBalancer admit clients from outside the cluster, if `networkPolicy.clients` allows them
    type: ClusterIP
    # Port on each node, for type NodePort. null lets Kubernetes choose
    nodePort: null
    # For NodePort and LoadBalancer. `Local` shows pods the client's address instead of a node's, so that clients do not share their limits
    # (see `gateway.service`). Empty means Kubernetes' default, `Cluster`
    externalTrafficPolicy: ""
    # Service annotations, for example for a load balancer
    annotations: {}
  # Settings file, with the keys of `proxy --help`, such as `subscriber-queue: 10000`
  settings: {}
  # ConfigMap to read the settings file from (key `settings.yaml`), instead of `settings`
  existingConfigMap: ""
  # Secret to read the settings file from (key `settings.yaml`), instead of `settings`
  existingSecret: ""
  # CPU and memory requests and limits. Raise the memory limit together with the setting `subscriber-queue`
  resources:
    requests: { cpu: 50m, memory: 16Mi }
    limits: { memory: 96Mi }
  podDisruptionBudget:
    # How many pods a node drain may evict at once. A single replica gets no budget
    maxUnavailable: 1
  # Overrides `image.repository`, `image.tag` or `image.pullPolicy` for this component
  image: {}
  # Extra command-line arguments
  extraArgs: []
  # Extra pod labels
  podLabels: {}
  # Extra pod annotations
  podAnnotations: {}
  # Node selector, merged with `all.nodeSelector`
  nodeSelector: {}
  # Affinity, merged with `all.affinity` and the chart's rules; this one wins
  affinity: {}
  # Tolerations, added to `all.tolerations`
  tolerations: []
  # Extra topology spread constraints
  topologySpreadConstraints: []
  # Priority class; overrides `all.priorityClassName`
  priorityClassName: ""
  # Extra environment variables
  extraEnv: []
  # Extra environment variables from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes
  extraVolumes: []
  # Extra volume mounts
  extraVolumeMounts: []

# Gateways serve the web app and the HTTP API. They need no sticky sessions.
gateway:
  # Number of pods
  replicas: 2
  # Host name of the web app, such as chat.example.org. The Ingress, the HTTPRoute and the certificate use it. A change restarts the
  # servidores
  host: ""
  # TLS Secret with the certificate. The Ingress uses it; without an Ingress or HTTPRoute the gateway does, and reloads it when it changes
  tlsSecret: ""
  # cert-manager issuer that fills `tlsSecret`, such as `{name: letsencrypt, kind: ClusterIssuer}`
  issuer: {}
  # Redirect HTTP to HTTPS, and send HSTS. null turns this on if an Ingress or HTTPRoute is enabled and `tlsSecret` is set
  httpsOnly: null
  # Position of the client's address in X-Forwarded-For, counted from the end. Use 2 behind Google's load balancer or a CDN
  proxyHops: 1
  # Logins that one client address may make at once, for example from an office. 0 means no limit; null means the default in
  # `gateway --help`
  loginsPerAddress: null
  # Address of a meeting service such as Jitsi. A random name replaces `{room}` in it, or is added at its end. Empty means no such links.
  # For built-in calls, see `calls.enabled`
  callUrl: ""
  # Fetch the titles of links in messages (docs/optional-services.md#link-previews). Gateways may then connect to ports 80 and 443 of public
  # IPv4 addresses
  linkPreviews: false
  # Hosts that get previews although they are not public, as `host` or `host:port`. They also need `linkPreviewEgress`
  linkPreviewHosts: []
  # Hosts that get no previews, with their subdomains
  linkPreviewExcludedHosts: []
  # Extra NetworkPolicy egress rules for previews, such as for those hosts or IPv6:
  # `[{to: [{ipBlock: {cidr: 10.0.0.5/32}}], ports: [{port: 443}]}]`
  linkPreviewEgress: []
  ingress:
    # Create an Ingress for `host`
    enabled: false
    # Ingress class. Empty means the cluster's default
    className: ""
    # Extra Ingress annotations. The chart adds those that enable WebSockets in Contour and F5 NGINX, long responses in Contour and Cilium,
    # and large uploads in NGINX. It turns off the access log of ingress-nginx, which would have the addresses of webhooks. NGINX then
    # accepts requests of 1 GiB; `nginx.ingress.kubernetes.io/proxy-body-size` or `nginx.org/client-max-body-size` changes that
    annotations: {}
  httpRoute:
    # Create an HTTPRoute for `host` (Gateway API). Its parent Gateway handles TLS
    enabled: false
    # Parent Gateways of the route, such as `[{name: public, namespace: gateways}]`
    parentRefs: []
    # Time limit of a whole response, such as `1h`. Empty leaves it to the Gateway. null means `0s` (no limit), but empty on GKE, whose
    # Gateways reject it. Set it to "" if yours does too, as it may before Gateway API 1.2. `helm template` cannot recognise GKE, so set it
    # to "" for GKE's own Gateways. For another controller on GKE, set `0s`
    requestTimeout: null
  # Seconds that a stopping pod keeps serving while Services remove it
  preStopSeconds: 3
  # Seconds until a stopping pod is killed. null computes the minimum; less is refused
  terminationGracePeriodSeconds: null
  service:
    # Service type. NodePort and LoadBalancer admit browsers without an Ingress. With `tlsSecret`, the Service then serves HTTPS on port 443
    type: ClusterIP
    # Port on each node, for type NodePort. null lets Kubernetes choose
    nodePort: null
    # For NodePort and LoadBalancer. `Local` shows pods the client's address instead of a node's. Empty means `Local` for a LoadBalancer
    # without an Ingress or HTTPRoute, and otherwise `Cluster`. With `Local`, only nodes with such a pod answer, so raise `preStopSeconds`
    # to the time that the load balancer needs to notice a change, and let `networkPolicy` admit the clients' addresses. It does not help if
    # the load balancer opens connections of its own
    externalTrafficPolicy: ""
    # Service annotations, for example for a load balancer. Google's ends every response after 30 s, so set `timeoutSec: 86400` in a
    # GCPBackendPolicy for this Service, or for an Ingress in a BackendConfig that `cloud.google.com/backend-config` names here
    annotations: {}
  # Settings file, with the keys of `gateway --help`, such as `registration: open`
  settings: {}
  # ConfigMap to read the settings file from (key `settings.yaml`), instead of `settings`
  existingConfigMap: ""
  # Secret to read the settings file from (key `settings.yaml`), instead of `settings`
  existingSecret: ""
  # CPU and memory requests and limits. The memory limit decides how many open tabs a gateway accepts (docs/performance.md)
  resources:
    requests: { cpu: 50m, memory: 32Mi }
    limits: { memory: 320Mi }
  podDisruptionBudget:
    # How many pods a node drain may evict at once. A single replica gets no budget
    maxUnavailable: 1
  # Overrides `image.repository`, `image.tag` or `image.pullPolicy` for this component
  image: {}
  # Extra command-line arguments
  extraArgs: []
  # Extra pod labels
  podLabels: {}
  # Extra pod annotations
  podAnnotations: {}
  # Node selector, merged with `all.nodeSelector`
  nodeSelector: {}
  # Affinity, merged with `all.affinity` and the chart's rules; this one wins
  affinity: {}
  # Tolerations, added to `all.tolerations`
  tolerations: []
  # Extra topology spread constraints
  topologySpreadConstraints: []
  # Priority class; overrides `all.priorityClassName`
  priorityClassName: ""
  # Extra environment variables
  extraEnv: []
  # Extra environment variables from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes
  extraVolumes: []
  # Extra volume mounts
  extraVolumeMounts: []

# The referencia helps servidores find each other. There is one, and the chat works while it is down.
referencia:
  # Seconds until a stopping pod is killed. null computes the minimum; less is refused
  terminationGracePeriodSeconds: null
  # Settings file, with the keys of `referencia --help`, such as `expiry: 5s`
  settings: {}
  # ConfigMap to read the settings file from (key `settings.yaml`), instead of `settings`
  existingConfigMap: ""
  # Secret to read the settings file from (key `settings.yaml`), instead of `settings`
  existingSecret: ""
  # CPU and memory requests and limits
  resources:
    requests: { cpu: 10m, memory: 8Mi }
    # It needs far less, but some releases of runc take over 20 MB while they start a container.
    limits: { memory: 64Mi }
  # Overrides `image.repository`, `image.tag` or `image.pullPolicy` for this component
  image: {}
  # Extra command-line arguments
  extraArgs: []
  # Extra pod labels
  podLabels: {}
  # Extra pod annotations
  podAnnotations: {}
  # Node selector, merged with `all.nodeSelector`
  nodeSelector: {}
  # Affinity, merged with `all.affinity` and the chart's rules; this one wins
  affinity: {}
  # Tolerations, added to `all.tolerations`
  tolerations: []
  # Extra topology spread constraints
  topologySpreadConstraints: []
  # Priority class; overrides `all.priorityClassName`
  priorityClassName: ""
  # Extra environment variables
  extraEnv: []
  # Extra environment variables from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes
  extraVolumes: []
  # Extra volume mounts
  extraVolumeMounts: []

# Servidores store and replicate the chat. They form a StatefulSet, with one disk each. A servidor is ready once it has caught up, votes,
# and has room on its disk. It stays ready without a majority, and alive with a full disk, because a restart would cure neither.
servidor:
  # Number of servidores: 1, 3, 5 or 7, of which (n-1)/2 may fail. Change it with `helm upgrade`, not `kubectl scale`
  replicas: 3
  # `preferred` puts servidores on different nodes where possible, `required` always, and `none` sets no rule. With `preferred`, one node's
  # failure can stop two servidores; with `required`, extra pods stay Pending. Leave `required` in an upgrade of its own before you add
  # servidores, because running pods keep new ones off their nodes
  antiAffinity: preferred
  # Seconds that a restarted servidor must be ready before the next one restarts
  minReadySeconds: 5
  # Seconds that a starting servidor may take to read its log, before Kubernetes restarts it
  startupSeconds: 600
  # Seconds that a stopping pod keeps serving while Services remove it
  preStopSeconds: 0
  # Seconds that a stopping servidor may take to transfer its leadership and answer its open requests
  graceSeconds: 5
  # Seconds until a stopping pod is killed. null computes the minimum; less is refused
  terminationGracePeriodSeconds: null
  podDisruptionBudget:
    # How many servidores a node drain may evict at once. null means (n-1)/2; more is refused
    maxUnavailable: null
  persistence:
    # Give each servidor a volume claim. Without one, a replaced pod starts empty and copies the history from the others. Changing this
    # takes a restore from the archive
    enabled: true
    # Size of each claim. It holds all messages, and all files unless `files.bucket` is set; 2Gi hold about 1.5 GiB of files. After the
    # install, claims can only be enlarged by hand (docs/troubleshooting.md#papodiskfull)
    size: 2Gi
    # Storage class. Empty means the cluster's default. Cannot be changed after install. Every write waits for this storage. It must be
    # local or block storage, because SQLite is not safe on NFS
    storageClass: ""
    # Whether uninstalling keeps the claims: Retain or Delete
    whenDeleted: Retain
    # Whether scaling down keeps the claims of removed servidores: Retain or Delete
    whenScaled: Retain
    # Medium of the emptyDir that is used without claims: empty for the node's disk, or Memory
    medium: ""
    # Size limit of that emptyDir. Required for Memory
    sizeLimit: ""
  # Settings file, with the keys of `servidor --help`, such as `registration: invite`
  settings: {}
  # ConfigMap to read the settings file from (key `settings.yaml`), instead of `settings`
  existingConfigMap: ""
  # Secret to read the settings file from (key `settings.yaml`), instead of `settings`
  existingSecret: ""
  # CPU and memory requests and limits. The memory limit caps the writes per day and the number of files (docs/performance.md)
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 512Mi }
  # Overrides `image.repository`, `image.tag` or `image.pullPolicy` for this component
  image: {}
  # Extra command-line arguments
  extraArgs: []
  # Extra pod labels
  podLabels: {}
  # Extra pod annotations
  podAnnotations: {}
  # Node selector, merged with `all.nodeSelector`
  nodeSelector: {}
  # Affinity, merged with `all.affinity` and the chart's rules; this one wins
  affinity: {}
  # Tolerations, added to `all.tolerations`
  tolerations: []
  # Extra topology spread constraints
  topologySpreadConstraints: []
  # Priority class; overrides `all.priorityClassName`
  priorityClassName: ""
  # Extra environment variables
  extraEnv: []
  # Extra environment variables from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes
  extraVolumes: []
  # Extra volume mounts
  extraVolumeMounts: []

# The terminal client, for `kubectl attach -it deploy/papo-cliente`. That screen is also the pod's log, unlike that of a client from
# `kubectl exec -it deploy/papo-cliente -- cliente`. Anybody who may enter the pod can use the names that logged in there, until their
# owners type `/logout-everywhere`.
cliente:
  # 1 runs the client, 0 does not
  replicas: 1
  # Time zone of the times shown, such as Europe/Lisbon. Empty means UTC
  timeZone: ""
  # Language: pt or en. Empty means pt
  language: ""
  persistence:
    # Keep logins in a volume claim. Without one, a replaced pod forgets them, and names without a password are lost
    enabled: true
    # Size of the claim
    size: 64Mi
    # Storage class. Empty means the cluster's default
    storageClass: ""
  # Settings file, with the keys of `cliente --help`, such as `user: ana`
  settings: {}
  # ConfigMap to read the settings file from (key `settings.yaml`), instead of `settings`
  existingConfigMap: ""
  # Secret to read the settings file from (key `settings.yaml`), instead of `settings`
  existingSecret: ""
  # CPU and memory requests and limits. Add 20Mi to the limit for each client beyond the second
  resources:
    requests: { cpu: 10m, memory: 16Mi }
    limits: { memory: 48Mi }
  # Overrides `image.repository`, `image.tag` or `image.pullPolicy` for this component
  image: {}
  # Extra command-line arguments
  extraArgs: []
  # Extra pod labels
  podLabels: {}
  # Extra pod annotations
  podAnnotations: {}
  # Node selector, merged with `all.nodeSelector`
  nodeSelector: {}
  # Affinity, merged with `all.affinity` and the chart's rules; this one wins
  affinity: {}
  # Tolerations, added to `all.tolerations`
  tolerations: []
  # Extra topology spread constraints
  topologySpreadConstraints: []
  # Priority class; overrides `all.priorityClassName`
  priorityClassName: ""
  # Extra environment variables
  extraEnv: []
  # Extra environment variables from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes
  extraVolumes: []
  # Extra volume mounts
  extraVolumeMounts: []

# A test bot that posts messages and checks their delivery.
clienteAutomatico:
  # Number of pods
  replicas: 0
  # Seconds until a stopping pod is killed. null computes the minimum; less is refused
  terminationGracePeriodSeconds: null
  # Settings file, with the keys of `cliente_automatico --help`, such as `rate: 10` or `users: 5`
  settings: {}
  # ConfigMap to read the settings file from (key `settings.yaml`), instead of `settings`
  existingConfigMap: ""
  # Secret to read the settings file from (key `settings.yaml`), instead of `settings`
  existingSecret: ""
  # CPU and memory requests and limits
  resources:
    requests: { cpu: 50m, memory: 32Mi }
    limits: { memory: 128Mi }
  # Overrides `image.repository`, `image.tag` or `image.pullPolicy` for this component
  image: {}
  # Extra command-line arguments
  extraArgs: []
  # Extra pod labels
  podLabels: {}
  # Extra pod annotations
  podAnnotations: {}
  # Node selector, merged with `all.nodeSelector`
  nodeSelector: {}
  # Affinity, merged with `all.affinity` and the chart's rules; this one wins
  affinity: {}
  # Tolerations, added to `all.tolerations`
  tolerations: []
  # Extra topology spread constraints
  topologySpreadConstraints: []
  # Priority class; overrides `all.priorityClassName`
  priorityClassName: ""
  # Extra environment variables
  extraEnv: []
  # Extra environment variables from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes
  extraVolumes: []
  # Extra volume mounts
  extraVolumeMounts: []

networkPolicy:
  # Create NetworkPolicies that allow only the connections that the chat needs. templates/network-policies.yaml lists them
  enabled: true
  # Other pods or addresses that may connect to brokers and proxies, as NetworkPolicy peers:
  # `[{podSelector: {matchLabels: {chat: "yes"}}}]`. Clients without a key also need `keys.mode`
  clients: []
  # NetworkPolicy peers that may reach the web app, such as your Ingress controller. Empty means everybody
  browsers: []
  # NetworkPolicy peers that may scrape metrics: `[{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]`
  metrics: []
  # DNS servers, as NetworkPolicy peers. Empty means any address
  dns: []
  # Ports of the DNS pods, not of their Service (OpenShift: `[53, 5353]`)
  dnsPorts: [53]
  # Ports of the API server itself, not of its Service (minikube: 8443, MicroK8s: 16443). Only repair, keys and drill may connect to them
  apiServerPorts: [443, 6443, 8443, 16443]

# Monitoring (docs/monitoring.md). Port 9100 of the services has /metrics, /livez, /readyz and /startupz. Admit Prometheus with
# `networkPolicy.metrics`.
metrics:
  podMonitor:
    # Create a PodMonitor for the Prometheus operator
    enabled: false
    # Scrape interval. Empty means the default of Prometheus
    interval: ""
    # Labels by which Prometheus selects it
    labels: {}
  serviceMonitor:
    # Create a ServiceMonitor instead of a PodMonitor. It leaves out the bots, which have no Service
    enabled: false
    # Scrape interval. Empty means the default of Prometheus
    interval: ""
    # Labels by which Prometheus selects it
    labels: {}
  prometheusRule:
    # Create a PrometheusRule with the alerts
    enabled: false
    # URL of the manual's folder, such as https://example.org/papo/docs. Each alert links to its section of troubleshooting.md there
    runbooks: docs
    # Labels by which Prometheus selects it
    labels: {}
  dashboard:
    # Create a ConfigMap with the Grafana dashboard
    enabled: false
    # Labels by which Grafana's sidecar selects it
    labels:
      grafana_dashboard: "1"

# A hook Job that updates the member list before the number of servidores changes.
members:
  # When the Job runs. `auto`: before a rollback, a change of `servidor.replicas`, the upgrade after a failed one, and every sync of
  # Argo CD. `always`: before every upgrade too. `never`: run `papo members` yourself, as you must with `--no-hooks`
  hook: auto
  # Seconds to wait until removed servidores stop voting. After that the Job restores the member list, and the upgrade fails without
  # changing a pod
  timeoutSeconds: 120
  # CPU and memory requests and limits
  resources:
    requests: { cpu: 50m, memory: 32Mi }
    limits: { memory: 64Mi }
  # Overrides `image.repository`, `image.tag` or `image.pullPolicy` for this component
  image: {}
  # Extra command-line arguments
  extraArgs: []
  # Extra pod labels
  podLabels: {}
  # Extra pod annotations
  podAnnotations: {}
  # Node selector, merged with `all.nodeSelector`
  nodeSelector: {}
  # Affinity, merged with `all.affinity` and the chart's rules; this one wins
  affinity: {}
  # Tolerations, added to `all.tolerations`
  tolerations: []
  # Extra topology spread constraints
  topologySpreadConstraints: []
  # Priority class; overrides `all.priorityClassName`
  priorityClassName: ""
  # Extra environment variables
  extraEnv: []
  # Extra environment variables from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes
  extraVolumes: []
  # Extra volume mounts
  extraVolumeMounts: []

# Calls with sound, camera and screen (docs/optional-services.md#calls). One pod of LiveKit forwards them.
calls:
  # Run LiveKit, and offer calls. This needs `calls.address`
  enabled: false
  # IP address to which browsers send sound and video: that of a node, or of the load balancer. A node's address fails with that node. To
  # avoid that, reserve one for a load balancer that carries UDP and TCP on one port
  address: ""
  # Port at that address, for both UDP and TCP. For a NodePort, it must be in the cluster's range
  port: 30881
  service:
    # Type of the Service for sound and video: NodePort or LoadBalancer
    type: NodePort
    # `Local` saves a hop, but only LiveKit's node then answers. Empty means Kubernetes' default, `Cluster`
    externalTrafficPolicy: ""
    # Service annotations, for example for the load balancer's address
    annotations: {}
  # Use this Secret instead of creating one. Its key `secret` must hold at least 32 random letters and digits
  existingSecret: ""
  # CPU and memory requests and limits
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 1Gi }
  # LiveKit's image. A change interrupts running calls
  image: { repository: livekit/livekit-server, tag: v1.14.1, pullPolicy: IfNotPresent }
  # Extra command-line arguments
  extraArgs: []
  # Extra pod labels
  podLabels: {}
  # Extra pod annotations
  podAnnotations: {}
  # Node selector, merged with `all.nodeSelector`
  nodeSelector: {}
  # Affinity, merged with `all.affinity` and the chart's rules; this one wins
  affinity: {}
  # Tolerations, added to `all.tolerations`
  tolerations: []
  # Extra topology spread constraints
  topologySpreadConstraints: []
  # Priority class; overrides `all.priorityClassName`
  priorityClassName: ""
  # Extra environment variables
  extraEnv: []
  # Extra environment variables from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes
  extraVolumes: []
  # Extra volume mounts
  extraVolumeMounts: []

# Single sign-on with OpenID Connect (docs/single-sign-on.md). Register https://HOST/oidc/callback at the provider.
oidc:
  # Issuer URL of the provider, such as `https://login.example.org/realms/acme`. Empty turns single sign-on off
  issuer: ""
  # Client id of the chat at the provider
  clientId: ""
  # Secret with the client secret. Changing it needs no restart. Empty means a public client
  existingSecret: ""
  # Key of the client secret in that Secret
  secretKey: client-secret
  # Group that may log in, or `*` for every user of the provider
  group: ""
  # Group whose members are administrators. They may log in, too
  adminGroup: ""
  # Claim that lists the groups. Empty means `groups`
  groupsClaim: ""
  # Scopes besides `openid`. Empty means `profile`, `email`, and `groups` if the provider offers it
  scopes: []
  # Name of the provider on the login button. Empty means `SSO`
  label: ""
  # How long a session lasts, at most `720h`. Empty means `24h`
  sessionAge: ""
  # Take e-mail addresses as verified if the provider omits `email_verified`. Only safe if nobody can choose their own address there
  trustEmail: false
  ca:
    # Secret with private CA certificates (PEM) to trust for the provider. Gateways read it when they start
    existingSecret: ""
    # ConfigMap with these certificates, instead of a Secret
    existingConfigMap: ""
    # Key of the certificates in that Secret or ConfigMap
    key: ca.crt
  egress:
    # Addresses of the provider, as NetworkPolicy peers. Empty means any address, also inside the cluster
    to: []
    # Ports of the provider. Empty means 443 and the issuer's port. Inside the cluster, give the pod's port, not the Service's
    ports: []

# Web Push notifications for closed pages. The coordinator sends them, encrypted, to the browsers' push services.
push:
  # Send push notifications. false also removes the `egress` rules
  enabled: true
  # A `mailto:` or `https:` address at which push services can reach you. Empty means the web app's address
  contact: ""
  # How long a message stays unread before it is pushed, such as `30s`. Empty means the default in `servidor --help`
  delay: ""
  # Your own push services, as `host:port`. Private addresses and ports other than 443 also need `egress.extra`
  allow: []
  egress:
    # Let servidores connect to port 443 of public IPv4 addresses. Turn it off if they use an HTTP proxy
    public: true
    # Allow public IPv6 addresses too, for clusters without IPv4. Some network plugins fail on this rule
    ipv6: false
    # Extra NetworkPolicy egress rules for servidores: `[{to: [{ipBlock: {cidr: 10.0.0.5/32}}], ports: [{port: 3128}]}]`
    extra: []

# E-mail: invitations, forgotten passwords and unread messages (docs/optional-services.md#mail). Links begin with `files.pageUrl`.
mail:
  # The mail server, without a password: `smtp://USER@HOST:587`, `smtps://USER@HOST:465` or `smtp://HOST:25?tls=off`. Empty means no mail
  smtpUrl: ""
  # The sender, such as `papo@example.org`
  from: ""
  # How long a mention or a private message stays unread before a mail. Empty means `15m`
  after: ""
  # Invitations and mails about unread messages in a minute, after the first ten. Empty means 60; 0 means no limit
  perMinute: null
  # Secret with the password of the user in `smtpUrl`. A changed password needs no restart
  existingSecret: ""
  # Key of the password in that Secret
  secretKey: password
  oauth:
    # Log in with OAuth instead of a password, and get tokens here, such as at `https://login.microsoftonline.com/TENANT/oauth2/v2.0/token`
    tokenUrl: ""
    # Id of the application that is registered there
    clientId: ""
    # Secret with its client secret. A changed one needs no restart
    existingSecret: ""
    # Key of the client secret in that Secret
    secretKey: client-secret
    # Scope of the tokens. Empty means that of Microsoft 365 at login.microsoftonline.com, and none elsewhere
    scope: ""
    egress:
      # NetworkPolicy peers at which servidores reach `tokenUrl`. Empty means any address
      to: []
      # Its ports, or those of a proxy. Empty means the port of `tokenUrl`
      ports: []
  ca:
    # Secret with the mail server's certificate authority, if that is a private one
    existingSecret: ""
    # ConfigMap with it, instead of a Secret
    existingConfigMap: ""
    # Key of the certificate in either
    key: ca.crt
  egress:
    # NetworkPolicy peers at which servidores reach the mail server. Empty means any address
    to: []
    # Its ports; for a server in the cluster, those of its pods. Empty means the port of `smtpUrl`
    ports: []

# What one account may add. A member shares these with their bots and hooks. Sizes are written like `100MiB`, and 0 means no limit.
quotas:
  # Room on each disk for its long messages and its files. Empty means a third of the volume
  disk: ""
  # Memory for its channels, bots, hooks and files. A channel takes `1KiB`. Empty means a 16th of the servidores' memory limit
  memory: ""
  # Room that its recent writes take of each disk for good. A 20th returns each day. Empty means an eighth of the volume
  writes: ""

# Uploaded files (docs/optional-services.md#files). Sizes are written like `100MiB`, `2Gi` or `5GB`.
files:
  # Maximum size of a file. Empty means `100MiB`; 0 turns files off
  maxSize: ""
  # Maximum size of all files of one account. Empty means `10GiB`; 0 means no limit
  accountQuota: ""
  # Maximum size of all files. Empty means no limit, or half of `servidor.persistence.sizeLimit` if files are in an emptyDir
  chatQuota: ""
  # Free space on each disk that is reserved for messages. Empty means a quarter of the volume, at most `4GiB`
  messageReserve: ""
  # How long an upload is kept if it is never posted. Empty means `6h`
  uploadExpiry: ""
  # Address of the web app, for links to files. Empty means `gateway.host`, if it has an Ingress, an HTTPRoute or a load balancer. Over
  # plain HTTP, people can log in under no other public name
  pageUrl: ""
  # Store new files in this bucket, encrypted: `s3://BUCKET/PREFIX`. Do not change it once it holds files. It needs `s3`.
  # `kubectl logs papo-servidor-0 | grep bucket` shows whether it works
  bucket: ""

# The S3 server of `files.bucket`, `archive.bucket` and `backup.bucket`. Pods read the credentials and certificates when they start, so
# after a change run `kubectl rollout restart statefulset/papo-servidor`, and restart the archiver.
s3:
  # URL of the server, such as `https://s3.example.org` or `http://garage.garage:3900`. Empty means Amazon S3
  endpoint: ""
  # Region of the bucket. Empty means `us-east-1`
  region: ""
  # `virtual` puts the bucket's name in the host name. Empty means `path`
  addressing: ""
  # `sha256` sends a checksum with every upload, which buckets with Object Lock require. Empty means `none`
  checksum: ""
  # Take the credentials from EKS Pod Identity (`pod`) or from the node's role (`node`), and let the pods reach that service
  identity: ""
  # Secret with an access key. Without one, set `identity`, or a role for a web identity in `serviceAccount.annotations`. Make it with:
  #   kubectl create secret generic papo-s3 --from-literal=AWS_ACCESS_KEY_ID=ID --from-literal=AWS_SECRET_ACCESS_KEY=SECRET
  existingSecret: ""
  # Key of the access key id in that Secret
  accessKeyIdKey: AWS_ACCESS_KEY_ID
  # Key of the secret access key in that Secret
  secretAccessKeyKey: AWS_SECRET_ACCESS_KEY
  ca:
    # Secret with private CA certificates (PEM) to trust for the server
    existingSecret: ""
    # ConfigMap with these certificates, instead of a Secret
    existingConfigMap: ""
    # Key of the certificates in that Secret or ConfigMap
    key: ca.crt
  egress:
    # Addresses of the server, as NetworkPolicy peers. Empty means any address, also inside the cluster
    to: []
    # Ports of the server. Empty means the endpoint's port. Inside the cluster, give the pod's port, not the Service's
    ports: []

# Upgrades (docs/kubernetes.md#upgrade).
upgrade:
  # Run `papo upgrade finish` in a Job, with the pod values of `members`. New features start to work, and rolling back to the old release is
  # no longer possible. A version such as "0.6.0" finishes only the chart of that version, so it can stay in your values. `true` finishes
  # any, and a new image is refused while it is set
  finish: false
  # Seconds that this Job waits until every servidor runs the new release. They also limit the Job that runs `papo upgrade check` before a
  # new image reaches the servidores
  timeoutSeconds: 240
  # Upgrade although a servidor is down and the chat will pause for lack of a majority, or although the installed chart is too old to roll
  # from. It also skips `papo upgrade check`. It counts only for the upgrade that turns it on
  force: false

# The continuous, encrypted copy of the chat and its files (docs/backups.md#set-up-the-archive).
archive:
  # Run the archiver. It needs `keySecret`, and `bucket` or `existingClaim`
  enabled: false
  # Write the archive to this bucket: `s3://BUCKET/PREFIX`. Each chat needs its own prefix
  bucket: ""
  # Overrides of `s3` for that bucket, such as `{existingSecret: archive-s3}`
  s3: {}
  # Write the archive to this volume claim instead. Its storage should outlive the cluster, as NFS does
  existingClaim: ""
  # Folder of the archive on that claim
  folder: papo
  # Secret whose entry `key` is the file from `papo archive-key`. Keep a copy outside the cluster
  keySecret: ""
  # How long the archive keeps what was deleted in the chat, which is also how far back `restore.until` goes
  eraseAfter: 30d
  # How often the archive is read back and verified
  verifyEvery: 24h
  # CPU and memory requests and limits. With less CPU it falls behind on a busy node. Without a memory limit it gets that of a servidor
  resources:
    requests: { cpu: 100m, memory: 32Mi }
  # Overrides `image.repository`, `image.tag` or `image.pullPolicy` for this component
  image: {}
  # Extra command-line arguments
  extraArgs: []
  # Extra pod labels
  podLabels: {}
  # Extra pod annotations
  podAnnotations: {}
  # Node selector, merged with `all.nodeSelector`
  nodeSelector: {}
  # Affinity, merged with `all.affinity` and the chart's rules; this one wins
  affinity: {}
  # Tolerations, added to `all.tolerations`
  tolerations: []
  # Extra topology spread constraints
  topologySpreadConstraints: []
  # Priority class; overrides `all.priorityClassName`
  priorityClassName: ""
  # Extra environment variables
  extraEnv: []
  # Extra environment variables from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes
  extraVolumes: []
  # Extra volume mounts
  extraVolumeMounts: []

# Installs the chat from an archive (docs/backups.md#restore-from-the-archive). An init container does it, with the servidores' image and
# extra variables.
restore:
  # Restore whenever the disks of all servidores are empty, and never start an empty chat. It can stay on, and works with `helm template`
  # and Argo CD. The release's name, the number of servidores and their storage may differ from the original's. Do not let `--atomic` or
  # Flux's remediation uninstall a slow restore
  enabled: false
  # Bucket of the archive: `s3://BUCKET/PREFIX`. Empty means the destination that `archive` names
  bucket: ""
  # Overrides of `s3` and `archive.s3` for that bucket
  s3: {}
  # Volume claim of the archive, instead of a bucket. Every servidor mounts it, so all their nodes must be able to
  existingClaim: ""
  # Folder of the archive on that claim. Empty means `archive.folder`
  folder: ""
  # Secret with the archive's key. Empty means `archive.keySecret`
  keySecret: ""
  # Leave out what was written after this time, with its zone, such as `2026-03-01T16:00:00Z`. Remove it after the restore
  until: ""
  # Restore what is readable of a damaged archive. Remove it after the restore
  partial: false
  # CPU and memory requests and limits. Empty means those of a servidor
  resources: {}

# Scheduled, verified backups. docs/backups.md#backup-files shows how to fetch and restore one.
backup:
  # Create the CronJob. Without `bucket`, also create a volume claim that outlives the release, and an idle pod for fetching backups
  enabled: false
  # Schedule, in cron format
  schedule: "0 3 * * *"
  # Time zone of the schedule, such as Europe/Lisbon
  timeZone: Etc/UTC
  # Number of backups to keep. Older ones are deleted after a new one is verified
  keep: 7
  # Age of the last good backup at which the alert PapoBackupOld fires. Needs `metrics.prometheusRule` and kube-state-metrics
  maxAgeHours: 26
  # Seconds that a backup may take, including retries. Raise it as the files grow
  timeoutSeconds: 3600
  # Include uploaded files
  files: true
  # Write backups to this bucket instead of a volume: `s3://BUCKET/PREFIX`. They are not encrypted. To restore the newest, install with the
  # same values, and run `kubectl create job --from=cronjob/papo-restore papo-restore`
  bucket: ""
  # Overrides of `s3` for that bucket, such as `{existingSecret: backups}`
  s3: {}
  persistence:
    # Size of the claim. It must hold `keep` + 1 backups, each with all messages and 4/3 of the size of all files
    size: 10Gi
    # Storage class. Empty means the cluster's default. Prefer storage that is independent of the servidores' disks
    storageClass: ""
    # Use this claim instead of creating one
    existingClaim: ""
  # CPU and memory requests and limits
  resources:
    requests: { cpu: 10m, memory: 32Mi }
    limits: { memory: 1Gi }
  # Overrides `image.repository`, `image.tag` or `image.pullPolicy` for this component
  image: {}
  # Extra command-line arguments
  extraArgs: []
  # Extra pod labels
  podLabels: {}
  # Extra pod annotations
  podAnnotations: {}
  # Node selector, merged with `all.nodeSelector`
  nodeSelector: {}
  # Affinity, merged with `all.affinity` and the chart's rules; this one wins
  affinity: {}
  # Tolerations, added to `all.tolerations`
  tolerations: []
  # Extra topology spread constraints
  topologySpreadConstraints: []
  # Priority class; overrides `all.priorityClassName`
  priorityClassName: ""
  # Extra environment variables
  extraEnv: []
  # Extra environment variables from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes
  extraVolumes: []
  # Extra volume mounts
  extraVolumeMounts: []

# The keys that authenticate services, operators and clients. A Job creates them, and another replaces them on request
# (docs/security.md#keys). If their Secret is deleted, the next `helm upgrade` makes new keys, and all pods must restart.
keys:
  # `strict` serves only clients with a key. `open` also serves clients without one on ports 5557 and 5556, unencrypted. With `auto`, they
  # must log in once the chat is set up, unless an administrator lets them in
  mode: strict
  # Use this Secret instead of creating one. It must hold the four files that `papo keys` writes
  existingSecret: ""
  # Install the suspended CronJob that replaces the keys. Its account may change the chat's workloads, and so reach any Secret in the
  # namespace
  rotationJob: true
  # CPU and memory requests and limits
  resources:
    requests: { cpu: 10m, memory: 16Mi }
    limits: { memory: 64Mi }
  # Overrides `image.repository`, `image.tag` or `image.pullPolicy` for this component
  image: {}
  # Extra command-line arguments
  extraArgs: []
  # Extra pod labels
  podLabels: {}
  # Extra pod annotations
  podAnnotations: {}
  # Node selector, merged with `all.nodeSelector`
  nodeSelector: {}
  # Affinity, merged with `all.affinity` and the chart's rules; this one wins
  affinity: {}
  # Tolerations, added to `all.tolerations`
  tolerations: []
  # Extra topology spread constraints
  topologySpreadConstraints: []
  # Priority class; overrides `all.priorityClassName`
  priorityClassName: ""
  # Extra environment variables
  extraEnv: []
  # Extra environment variables from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes
  extraVolumes: []
  # Extra volume mounts
  extraVolumeMounts: []

# Unblocks a stuck rollout of the servidores, for example after a wrong image tag. Once the values are corrected, it deletes the stuck pods
# after 10 s, unless that would lose a disk. Otherwise Kubernetes waits for ever if most servidores are stuck, and on 1.35.0 to 1.35.3 even
# for one.
repair:
  # Run the repair pod, which may delete stuck pods of servidores. Without it, or if `networkPolicy.apiServerPorts` keeps it from the API
  # server, `drill status` names the pods to delete
  enabled: true
  # CPU and memory requests and limits
  resources:
    requests: { cpu: 10m, memory: 16Mi }
    limits: { memory: 32Mi }
  # Overrides `image.repository`, `image.tag` or `image.pullPolicy` for this component
  image: {}
  # Extra command-line arguments
  extraArgs: []
  # Extra pod labels
  podLabels: {}
  # Extra pod annotations
  podAnnotations: {}
  # Node selector, merged with `all.nodeSelector`
  nodeSelector: {}
  # Affinity, merged with `all.affinity` and the chart's rules; this one wins
  affinity: {}
  # Tolerations, added to `all.tolerations`
  tolerations: []
  # Extra topology spread constraints
  topologySpreadConstraints: []
  # Priority class; overrides `all.priorityClassName`
  priorityClassName: ""
  # Extra environment variables
  extraEnv: []
  # Extra environment variables from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes
  extraVolumes: []
  # Extra volume mounts
  extraVolumeMounts: []

# `helm test` writes through a broker and checks that every servidor has the write. Nothing appears in the chat.
tests:
  # Seconds to wait until every servidor has the test's write
  patienceSeconds: 25
  stranger:
    # Also test that the NetworkPolicies keep foreign pods out and the release's pods in. Needs a cluster that enforces them (minikube:
    # `--cni=calico`), DNS over TCP, and `networkPolicy.clients` and `.metrics` that do not admit everybody
    enabled: false
  # CPU and memory requests and limits
  resources:
    requests: { cpu: 50m, memory: 32Mi }
    limits: { memory: 64Mi }
  # Overrides `image.repository`, `image.tag` or `image.pullPolicy` for this component
  image: {}
  # Extra command-line arguments
  extraArgs: []
  # Extra pod labels
  podLabels: {}
  # Extra pod annotations
  podAnnotations: {}
  # Node selector, merged with `all.nodeSelector`
  nodeSelector: {}
  # Affinity, merged with `all.affinity` and the chart's rules; this one wins
  affinity: {}
  # Tolerations, added to `all.tolerations`
  tolerations: []
  # Extra topology spread constraints
  topologySpreadConstraints: []
  # Priority class; overrides `all.priorityClassName`
  priorityClassName: ""
  # Extra environment variables
  extraEnv: []
  # Extra environment variables from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes
  extraVolumes: []
  # Extra volume mounts
  extraVolumeMounts: []

# Fault injection. Do not enable it where people rely on the chat.
drillHooks:
  # Let users who may exec in the pods of the servidores and the archiver kill, stop and cut off their processes (shareProcessNamespace)
  enabled: false

# Runs drills as a Job (docs/drills.md). Running `drill` from a workstation needs none of this.
drill:
  # Create the Job, and a service account with the rights that it needs in this namespace
  enabled: false
  # Run it as a CronJob with this schedule, such as "0 3 * * 1". Empty means a Job that runs once
  schedule: ""
  # Arguments of `drill`. The default runs every drill that this install supports. Without --yes it only shows what it would do
  args: [run, --yes]
  # Existing volume claim for the reports (text, JSON, JUnit, HTML), with one folder for each run. The text report is always in the log
  reportsClaim: ""
  nodes:
    # Also grant rights over all nodes of the cluster, for drills that cordon a node
    enabled: false
  # CPU and memory requests and limits
  resources:
    requests: { cpu: 50m, memory: 32Mi }
    limits: { memory: 256Mi }
  # Overrides `image.repository`, `image.tag` or `image.pullPolicy` for this component
  image: {}
  # Extra command-line arguments
  extraArgs: []
  # Extra pod labels
  podLabels: {}
  # Extra pod annotations
  podAnnotations: {}
  # Node selector, merged with `all.nodeSelector`
  nodeSelector: {}
  # Affinity, merged with `all.affinity` and the chart's rules; this one wins
  affinity: {}
  # Tolerations, added to `all.tolerations`
  tolerations: []
  # Extra topology spread constraints
  topologySpreadConstraints: []
  # Priority class; overrides `all.priorityClassName`
  priorityClassName: ""
  # Extra environment variables
  extraEnv: []
  # Extra environment variables from ConfigMaps and Secrets
  extraEnvFrom: []
  # Extra volumes
  extraVolumes: []
  # Extra volume mounts
  extraVolumeMounts: []
