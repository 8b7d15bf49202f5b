# People rely on it: an image from a registry, five servidores over zones, and disks of a class of their own.
image:
  repository: registry.example.org/chat/papo
  tag: "1.0.0"
  pullSecrets:
    - name: registry
broker:
  replicas: 3
proxy:
  replicas: 3
servidor:
  replicas: 5
  antiAffinity: required
  persistence:
    size: 50Gi
    storageClass: standard
  resources:
    requests: { cpu: "1", memory: 512Mi }
    limits: { memory: 1Gi }
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
      labelSelector:
        matchLabels: { app.kubernetes.io/name: papo, app.kubernetes.io/component: servidor }
cliente:
  replicas: 0
networkPolicy:
  clients:
    - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: web } }
      podSelector: { matchLabels: { talks-to: papo } }
  metrics:
    - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
