# Writes of one servidor's disk fail with an I/O error (5). A servidor never retries a failed sync: it ends, is started again, and catches
# up, or is refused by its disk again until this is over. Nothing may be lost.
#
# This untested example needs Chaos Mesh 2.6 or newer, whose agents run as root and need their own namespace. It hits a random servidor of
# the release papo in the namespace papo. To choose one, add `statefulset.kubernetes.io/pod-name: papo-servidor-0` to `labelSelectors`.
#
#   kubectl apply -f iochaos-fault.yaml
#   drill run control-none -n papo --yes --duration 2m -o out
#   kubectl delete -f iochaos-fault.yaml
#
# If the drill finds the chat unhealthy, start it before the fault, with a --duration that covers it and a --pause that allows for it.
# If the fault stays, delete the pod. If this object stays, annotate it with chaos-mesh.chaos-mesh.org/cleanFinalizer=forced.
apiVersion: chaos-mesh.org/v1alpha1
kind: IOChaos
metadata:
  name: papo-failing-disk
  labels:
    app.kubernetes.io/part-of: papo
spec:
  action: fault
  mode: one
  duration: 30s
  volumePath: /data
  path: /data/**/*
  methods: [write, fsync]
  errno: 5
  percent: 10
  containerNames: [servidor]
  selector:
    namespaces: [papo]
    labelSelectors:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: servidor
