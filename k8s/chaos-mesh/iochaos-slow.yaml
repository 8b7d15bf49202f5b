# Every sync of one servidor's disk takes a fifth of a second longer. If it coordinates, it is slow and may step down; if it follows, the
# other two are the majority and nobody notices. Nothing may be lost.
#
# This untested example needs Chaos Mesh 2.6 or newer, whose agents run as root and need their own namespace. It hits a random servidor of
# the release papo in the namespace papo. To choose one, add `statefulset.kubernetes.io/pod-name: papo-servidor-0` to `labelSelectors`.
#
#   kubectl apply -f iochaos-slow.yaml
#   drill run control-none -n papo --yes --duration 2m -o out
#   kubectl delete -f iochaos-slow.yaml
#
# If the drill finds the chat unhealthy, start it before the fault, with a --duration that covers it and a --pause that allows for it.
# If the fault stays, delete the pod. If this object stays, annotate it with chaos-mesh.chaos-mesh.org/cleanFinalizer=forced.
apiVersion: chaos-mesh.org/v1alpha1
kind: IOChaos
metadata:
  name: papo-slow-disk
  labels:
    app.kubernetes.io/part-of: papo
spec:
  action: latency
  mode: one
  duration: 2m
  volumePath: /data
  path: /data/**/*
  methods: [write, fsync, flush]
  delay: 200ms
  percent: 100
  containerNames: [servidor]
  selector:
    namespaces: [papo]
    labelSelectors:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: servidor
