# The container of one servidor is killed in place, again and again, every two minutes: as the drill process-kill, on a schedule. The chat
# may only pause briefly, and nothing may be lost.
#
# This untested example needs Chaos Mesh 2.6 or newer, whose agents run as root and need their own namespace. It hits a random servidor of
# the release papo in the namespace papo. To choose one, add `statefulset.kubernetes.io/pod-name: papo-servidor-0` to `labelSelectors`.
#
#   kubectl apply -f schedule-container-kill.yaml
#   drill run control-none -n papo --yes --duration 2m -o out
#   kubectl delete -f schedule-container-kill.yaml
#
# If the drill finds the chat unhealthy, start it before the fault, with a --duration that covers it and a --pause that allows for it.
# If the fault stays, delete the pod. If this object stays, annotate it with chaos-mesh.chaos-mesh.org/cleanFinalizer=forced.
apiVersion: chaos-mesh.org/v1alpha1
kind: Schedule
metadata:
  name: papo-container-kill
  labels:
    app.kubernetes.io/part-of: papo
spec:
  schedule: "@every 2m"
  historyLimit: 5
  # Never two at once: two of three are the majority.
  concurrencyPolicy: Forbid
  type: PodChaos
  podChaos:
    action: container-kill
    mode: one
    containerNames: [servidor]
    selector:
      namespaces: [papo]
      labelSelectors:
        app.kubernetes.io/name: papo
        app.kubernetes.io/instance: papo
        app.kubernetes.io/component: servidor
