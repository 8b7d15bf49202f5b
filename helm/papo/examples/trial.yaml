# For a trial on kind or minikube, with any number of nodes. Do not use it for a chat that people rely on.
#
# Once minikube has been restarted, it keeps the folder of a deleted claim, and gives it to the next claim of that name. To start empty
# without `minikube delete`, remove the folders too, with your namespace for `default`:
#   minikube ssh -- 'sudo rm -rf /tmp/hostpath-provisioner/default/data-papo-* /tmp/hostpath-provisioner/default/papo-*'

# Some versions of kind also block what the policies allow: DNS answers, probes, or all outgoing connections.
# Without them, every pod of the cluster can reach the chat's ports.
networkPolicy:
  enabled: false

# For `--set calls.enabled=true`. The cluster must publish the port of calls on this machine, as k8s/kind.yaml does.
calls:
  address: 127.0.0.1

# minikube's volumes ignore fsGroup, and belong to root on every node but the first.
volumePermissions:
  enabled: true

# minikube does not tie a volume to a node, so a pod that restarts on another node would find its volume empty.
# Pods with volumes therefore stay on its first node. Other clusters lack this label, so all of their nodes match.
servidor:
  # A laptop's sleep looks like a jump of the clock in its virtual machine (docs/troubleshooting.md#the-clock-is-wrong).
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
