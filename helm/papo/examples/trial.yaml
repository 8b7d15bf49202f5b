# For a trial on kind or minikube, with any number of nodes. Do not use it for a chat that people rely on.

# Some versions of kind also block what the policies allow: DNS answers, probes, or all outgoing connections.
networkPolicy:
  enabled: false

# minikube's volumes ignore fsGroup, and belong to root on every node but the first.
volumePermissions:
  enabled: true

# minikube does not tie a volume to a node, so a pod that restarts on another node would find its volume empty.
# Pods with volumes therefore stay on its first node. Other clusters lack this label, so all of their nodes match.
servidor:
  # A laptop's sleep looks like a jump of the clock in its virtual machine (docs/operating/clock.md).
  extraEnv: [{ name: PAPO_FOLLOW_CLOCK_JUMPS, value: "true" }]
  affinity: &first-node-of-minikube
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - { key: minikube.k8s.io/primary, operator: NotIn, values: ["false"] }
cliente:
  affinity: *first-node-of-minikube
backup:
  affinity: *first-node-of-minikube
