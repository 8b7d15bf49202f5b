{{- include "papo.defaults" . -}}
{{- if .Values.drill.enabled }}
{{- $name := include "papo.name" (dict "root" . "component" "drill") }}
{{- $drill := dict "root" . "component" "drill" "values" .Values.drill }}
{{- $own := dict "program" "drill" "settings" false "restartPolicy" "Never" "stopSeconds" 60 "serviceAccount" $name "token" true
  "args" (concat .Values.drill.args (list "--release" .Release.Name "--namespace" .Release.Namespace)) }}
{{- with .Values.drill.reportsClaim }}
{{- $_ := set $own "args" (append $own.args "--report=/reports/$(POD_NAME)") }}
{{- $_ := set $own "env" (list (dict "name" "POD_NAME" "valueFrom" (dict "fieldRef" (dict "fieldPath" "metadata.name")))) }}
{{- $_ := set $own "volumes" (list (dict "name" "reports" "persistentVolumeClaim" (dict "claimName" .))) }}
{{- $_ := set $own "volumeMounts" (list (dict "name" "reports" "mountPath" "/reports")) }}
{{- end }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "papo.metadata" $drill | nindent 2 }}
automountServiceAccountToken: false
---
# What drills need, in this namespace only.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "papo.metadata" $drill | nindent 2 }}
rules:
  # Kills pods and evicts them, and acts inside of them.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, delete]
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
  - apiGroups: [""]
    resources: [pods/exec]
    verbs: [get, create]
  # Takes disks away.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, delete]
  # Talks to the chat with its keys.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ include "papo.keysName" . | quote }}]
    verbs: [get]
  # Restarts in order, tries an image that cannot start, scales.
  - apiGroups: [apps]
    resources: [deployments, statefulsets]
    verbs: [get, list, patch]
  # `drill status` explains why pods do not start.
  - apiGroups: [""]
    resources: [events]
    verbs: [list]
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [list]
  # Cuts a servidor off.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, create, patch, delete]
  # Writes down how to undo what it does, and sees to it that there is one drill at a time.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, create, patch, delete]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "papo.metadata" $drill | nindent 2 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }} }
subjects:
  - { kind: ServiceAccount, name: {{ $name }} }
{{- if .Values.drill.nodes.enabled }}
---
# Nodes belong to no namespace: with this the drill may cordon any of the cluster.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  {{- include "papo.metadata" (merge (dict "name" (printf "%s-%s" .Release.Namespace $name) "clusterScoped" true) $drill) | nindent 2 }}
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list, watch, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  {{- include "papo.metadata" (merge (dict "name" (printf "%s-%s" .Release.Namespace $name) "clusterScoped" true) $drill) | nindent 2 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ .Release.Namespace }}-{{ $name }} }
subjects:
  - { kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace }} }
{{- end }}
---
{{- $job := dict "backoffLimit" 0 "template" (include "papo.pod" (merge (dict "own" $own) $drill) | fromYaml) }}
apiVersion: batch/v1
{{- if .Values.drill.schedule }}
kind: CronJob
metadata:
  {{- include "papo.metadata" $drill | nindent 2 }}
spec:
  schedule: {{ .Values.drill.schedule | quote }}
  concurrencyPolicy: Forbid
  # One that could not start in time is not made up for: the next comes.
  startingDeadlineSeconds: 300
  jobTemplate:
    spec:
      {{- toYaml $job | nindent 6 }}
{{- else }}
kind: Job
metadata:
  # A Job cannot be changed: what differs is another one, and what does not is not run again by an upgrade.
  {{- include "papo.metadata" (merge (dict "name" (printf "%s-%s" $name (list $job .Values.drill | toJson | sha256sum | trunc 8))) $drill) | nindent 2 }}
spec:
  {{- toYaml $job | nindent 2 }}
{{- end }}
{{- end }}
