# A cluster for a trial: `kind create cluster --config k8s/kind.yaml`. To try the loss of a node, add three nodes with `role: worker`.
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
nodes:
  - role: control-plane
    # The sound and video of calls. Under Docker Desktop, browsers cannot reach a node, and kind cannot add a port later.
    extraPortMappings:
      - { listenAddress: 127.0.0.1, hostPort: 30881, containerPort: 30881, protocol: UDP }
      - { listenAddress: 127.0.0.1, hostPort: 30881, containerPort: 30881, protocol: TCP }
