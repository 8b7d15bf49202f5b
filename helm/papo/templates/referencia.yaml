{{- include "papo.defaults" . -}}
{{- define "papo.referencia.own" -}}
program: referencia
credential: services
env:
  - { name: PAPO_LISTEN, value: "::" }
  - { name: PAPO_HTTP, value: "[::]:9100" }
  # Huge pages would take most of its memory, and leave too little for a flood of handshakes.
  - { name: MIMALLOC_ALLOW_THP, value: "0" }
ports:
  - { name: referencia, containerPort: 5560 }
  - { name: http, containerPort: 9100 }
probes: { startupSeconds: 30 }
stopSeconds: {{ include "papo.stopSeconds" (dict "root" . "key" "referencia") }}
{{- end -}}

{{- $referencia := dict "root" . "component" "referencia" "values" .Values.referencia -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "papo.metadata" $referencia | nindent 2 }}
spec:
  # There is one: two would each know some of the servidores. The chat goes on while it is away.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels:
      {{- include "papo.selectorLabels" $referencia | nindent 6 }}
  template:
    {{- include "papo.pod" (set $referencia "own" (include "papo.referencia.own" . | fromYaml)) | nindent 4 }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "papo.metadata" (omit $referencia "own") | nindent 2 }}
spec:
  selector:
    {{- include "papo.selectorLabels" $referencia | nindent 4 }}
  ports:
    - { name: referencia, port: 5560, targetPort: referencia }
    - { name: http, port: 9100, targetPort: http }
{{ include "papo.settingsConfigMap" $referencia }}
