{{- include "papo.defaults" . -}}
{{- /*
Makes the keys, once: pods wait for the Secret. Whoever applies the chart again finds it there. It is not part of the release, and stays
when that goes, as the claims of the servidores do. A second Job makes the Secret for calls in the same way.
*/ -}}
{{- $flagsBySecret := dict }}
{{- if not .Values.keys.existingSecret }}
{{- $_ := set $flagsBySecret (include "papo.keysName" .) list }}
{{- end }}
{{- if and .Values.calls.enabled (not .Values.calls.existingSecret) }}
{{- $_ := set $flagsBySecret (include "papo.calls.secretName" .) (list "--for-calls") }}
{{- end }}
{{- if $flagsBySecret }}
{{- $keys := dict "root" . "component" "keys" "values" .Values.keys }}
{{- $name := include "papo.name" $keys }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "papo.metadata" $keys | nindent 2 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "papo.metadata" $keys | nindent 2 }}
rules:
  # It may make Secrets, and read none.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "papo.metadata" $keys | nindent 2 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }} }
subjects:
  - { kind: ServiceAccount, name: {{ $name }} }
{{- range $secret, $flags := $flagsBySecret }}
---
{{- $own := dict "program" "drill" "settings" false "restartPolicy" "OnFailure" "stopSeconds" 5 "serviceAccount" $name "token" true
  "args" (concat (list "keys" $secret) $flags) }}
{{- $job := dict "template" (include "papo.pod" (merge (dict "own" $own) $keys) | fromYaml) }}
{{- /* Helm, Flux and Argo CD want to find what they have applied. `kubectl apply` could not change the Job later, so there it goes. */}}
{{- if not (include "papo.runsHooks" $) }}
{{- $_ := set $job "ttlSecondsAfterFinished" 10 }}
{{- end }}
apiVersion: batch/v1
kind: Job
metadata:
  # A Job cannot be changed. Each upgrade has one of its own, so that a wrong image or a deleted Secret is repaired by the next.
  {{- include "papo.metadata" (merge (dict "name" (printf "%s-%s" $secret (list $job $.Release.Revision | toJson | sha256sum | trunc 8))) $keys) | nindent 2 }}
spec:
  {{- toYaml $job | nindent 2 }}
{{- end }}
{{- end }}
