{{- include "papo.defaults" . -}}
{{- /*
Where no majority of the servidores is up, Kubernetes waits for ever for the first that it has replaced: corrected values would reach one
pod only. This deletes the others that are stuck. A hook could not: Helm runs those before or after the roll-out, and a rollback by hand or
`kubectl apply` runs none.
*/ -}}
{{- if .Values.repair.enabled }}
{{- $repair := dict "root" . "component" "repair" "values" .Values.repair }}
{{- $name := include "papo.name" $repair }}
{{- $servidor := include "papo.name" (dict "root" . "component" "servidor") }}
{{- $own := dict "program" "drill" "settings" false "stopSeconds" 5 "serviceAccount" $name "token" true
  "args" (list "repair" $servidor "--log-level" .Values.log.level "--log-format" .Values.log.format) }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "papo.metadata" $repair | nindent 2 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "papo.metadata" $repair | nindent 2 }}
rules:
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [{{ $servidor }}]
    verbs: [get]
  # All servidores that there can be, and no other pod.
  - apiGroups: [""]
    resources: [pods]
    resourceNames:
      {{- include "papo.servidores" (dict "root" . "count" 7) | splitList "," | toYaml | nindent 6 }}
    verbs: [get, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "papo.metadata" $repair | nindent 2 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }} }
subjects:
  - { kind: ServiceAccount, name: {{ $name }} }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "papo.metadata" $repair | nindent 2 }}
spec:
  replicas: 1
  selector:
    matchLabels:
      {{- include "papo.selectorLabels" $repair | nindent 6 }}
  template:
    {{- include "papo.pod" (set $repair "own" $own) | nindent 4 }}
{{- end }}
