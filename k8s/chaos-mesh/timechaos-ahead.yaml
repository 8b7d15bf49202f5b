# The clock of one servidor's host is an hour ahead. The agreed time is the coordinator's, held within the median of those who promised:
# chat timestamps must neither jump nor run backwards. Nothing may be lost.
#
# This untested example needs Chaos Mesh 2.6 or newer, whose agents run as root and need their own namespace. It hits a random servidor of
# the release papo in the namespace papo. To choose one, add `statefulset.kubernetes.io/pod-name: papo-servidor-0` to `labelSelectors`.
#
#   kubectl apply -f timechaos-ahead.yaml
#   drill run control-none -n papo --yes --duration 2m -o out
#   kubectl delete -f timechaos-ahead.yaml
#
# If the drill finds the chat unhealthy, start it before the fault, with a --duration that covers it and a --pause that allows for it.
# If the fault stays, delete the pod. If this object stays, annotate it with chaos-mesh.chaos-mesh.org/cleanFinalizer=forced.
apiVersion: chaos-mesh.org/v1alpha1
kind: TimeChaos
metadata:
  name: papo-wrong-clock
  labels:
    app.kubernetes.io/part-of: papo
spec:
  mode: one
  duration: 2m
  timeOffset: 1h
  # Not the monotonic clock, by which it waits.
  clockIds: [CLOCK_REALTIME]
  containerNames: [servidor]
  selector:
    namespaces: [papo]
    labelSelectors:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: servidor
