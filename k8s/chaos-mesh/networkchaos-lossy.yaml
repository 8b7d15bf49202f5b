# The network of one servidor is slow and loses packets. Heartbeats are 100 ms apart and 400 ms of silence are suspicion: with this much
# loss, leadership may change often, and nothing may be lost. No message may appear twice.
#
# This untested example needs Chaos Mesh 2.6 or newer, whose agents run as root and need their own namespace. It hits a random servidor of
# the release papo in the namespace papo. To choose one, add `statefulset.kubernetes.io/pod-name: papo-servidor-0` to `labelSelectors`.
#
#   kubectl apply -f networkchaos-lossy.yaml
#   drill run control-none -n papo --yes --duration 2m -o out
#   kubectl delete -f networkchaos-lossy.yaml
#
# If the drill finds the chat unhealthy, start it before the fault, with a --duration that covers it and a --pause that allows for it.
# If the fault stays, delete the pod. If this object stays, annotate it with chaos-mesh.chaos-mesh.org/cleanFinalizer=forced.
apiVersion: chaos-mesh.org/v1alpha1
kind: NetworkChaos
metadata:
  name: papo-lossy-network
  labels:
    app.kubernetes.io/part-of: papo
spec:
  action: netem
  mode: one
  duration: 2m
  delay:
    latency: 50ms
    jitter: 30ms
    correlation: "25"
  loss:
    loss: "5"
    correlation: "25"
  selector:
    namespaces: [papo]
    labelSelectors:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: servidor
  # Both what it sends and what it is sent.
  direction: both
  target:
    mode: all
    selector:
      namespaces: [papo]
      labelSelectors:
        app.kubernetes.io/name: papo
        app.kubernetes.io/instance: papo
