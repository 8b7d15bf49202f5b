{{- include "papo.defaults" . -}}
{{- /* What may be taken away on purpose, as when a node is drained: of servidores no more than a minority. */ -}}
{{- range $component := list "broker" "proxy" "gateway" }}
{{- $values := index $.Values $component }}
{{- if gt (int $values.replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "papo.metadata" (dict "root" $ "component" $component) | nindent 2 }}
spec:
  maxUnavailable: {{ $values.podDisruptionBudget.maxUnavailable }}
  # One that is not ready serves nobody: it must not keep a node from being drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "papo.selectorLabels" (dict "root" $ "component" $component) | nindent 6 }}
{{- end }}
{{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "papo.metadata" (dict "root" . "component" "servidor") | nindent 2 }}
spec:
  {{- $allowed := .Values.servidor.podDisruptionBudget.maxUnavailable }}
  maxUnavailable: {{ ternary (include "papo.minority" . | int) $allowed (kindIs "invalid" $allowed) }}
  # One that is not ready may be about to catch up: while it is not, no other may go.
  unhealthyPodEvictionPolicy: IfHealthyBudget
  selector:
    matchLabels:
      {{- include "papo.selectorLabels" (dict "root" . "component" "servidor") | nindent 6 }}
