# The blocks of values.yaml that some earlier release lacks, for templates/_defaults.tpl. A test keeps both files equal.
gateway:
  replicas: 2
  host: ""
  tlsSecret: ""
  issuer: {}
  httpsOnly: null
  proxyHops: 1
  loginsPerAddress: null
  callUrl: ""
  linkPreviews: false
  linkPreviewHosts: []
  linkPreviewExcludedHosts: []
  linkPreviewEgress: []
  ingress:
    enabled: false
    className: ""
    annotations: {}
  httpRoute:
    enabled: false
    parentRefs: []
    requestTimeout: null
  preStopSeconds: 3
  terminationGracePeriodSeconds: null
  service:
    type: ClusterIP
    nodePort: null
    externalTrafficPolicy: ""
    annotations: {}
  settings: {}
  existingConfigMap: ""
  existingSecret: ""
  resources:
    requests: { cpu: 50m, memory: 32Mi }
    limits: { memory: 320Mi }
  podDisruptionBudget:
    maxUnavailable: 1
  <<: &pod
    image: {}
    extraArgs: []
    podLabels: {}
    podAnnotations: {}
    nodeSelector: {}
    affinity: {}
    tolerations: []
    topologySpreadConstraints: []
    priorityClassName: ""
    extraEnv: []
    extraEnvFrom: []
    extraVolumes: []
    extraVolumeMounts: []
keys:
  mode: strict
  existingSecret: ""
  rotationJob: true
  resources:
    requests: { cpu: 10m, memory: 16Mi }
    limits: { memory: 64Mi }
  <<: *pod
repair:
  enabled: true
  resources:
    requests: { cpu: 10m, memory: 16Mi }
    limits: { memory: 32Mi }
  <<: *pod
backup:
  enabled: false
  schedule: "0 3 * * *"
  timeZone: Etc/UTC
  keep: 7
  maxAgeHours: 26
  timeoutSeconds: 3600
  files: true
  bucket: ""
  s3: {}
  persistence:
    size: 10Gi
    storageClass: ""
    existingClaim: ""
  resources:
    requests: { cpu: 10m, memory: 32Mi }
    limits: { memory: 1Gi }
  <<: *pod
calls:
  enabled: false
  address: ""
  port: 30881
  service:
    type: NodePort
    externalTrafficPolicy: ""
    annotations: {}
  existingSecret: ""
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 1Gi }
  <<: *pod
  image: { repository: livekit/livekit-server, tag: v1.14.1, pullPolicy: IfNotPresent }
oidc:
  issuer: ""
  clientId: ""
  existingSecret: ""
  secretKey: client-secret
  group: ""
  adminGroup: ""
  groupsClaim: ""
  scopes: []
  label: ""
  sessionAge: ""
  trustEmail: false
  ca:
    existingSecret: ""
    existingConfigMap: ""
    key: ca.crt
  egress:
    to: []
    ports: []
push:
  enabled: true
  contact: ""
  delay: ""
  allow: []
  egress:
    public: true
    ipv6: false
    extra: []
mail:
  smtpUrl: ""
  from: ""
  after: ""
  perMinute: null
  existingSecret: ""
  secretKey: password
  oauth:
    tokenUrl: ""
    clientId: ""
    existingSecret: ""
    secretKey: client-secret
    scope: ""
    egress:
      to: []
      ports: []
  ca:
    existingSecret: ""
    existingConfigMap: ""
    key: ca.crt
  egress:
    to: []
    ports: []
quotas:
  disk: ""
  memory: ""
  writes: ""
files:
  maxSize: ""
  accountQuota: ""
  chatQuota: ""
  messageReserve: ""
  uploadExpiry: ""
  pageUrl: ""
  bucket: ""
s3:
  endpoint: ""
  region: ""
  addressing: ""
  checksum: ""
  identity: ""
  existingSecret: ""
  accessKeyIdKey: AWS_ACCESS_KEY_ID
  secretAccessKeyKey: AWS_SECRET_ACCESS_KEY
  ca:
    existingSecret: ""
    existingConfigMap: ""
    key: ca.crt
  egress:
    to: []
    ports: []
upgrade:
  finish: false
  timeoutSeconds: 240
  force: false
archive:
  enabled: false
  bucket: ""
  s3: {}
  existingClaim: ""
  folder: papo
  keySecret: ""
  eraseAfter: 30d
  verifyEvery: 24h
  resources:
    requests: { cpu: 100m, memory: 32Mi }
  <<: *pod
restore:
  enabled: false
  bucket: ""
  s3: {}
  existingClaim: ""
  folder: ""
  keySecret: ""
  until: ""
  partial: false
  resources: {}
volumePermissions:
  enabled: false
teamApply:
  adopt: false
  makePublic: false
  shortenRetention: false
  timeoutSeconds: 240
