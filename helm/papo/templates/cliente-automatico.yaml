{{- include "papo.defaults" . -}}
{{- define "papo.clienteAutomatico.own" -}}
program: cliente_automatico
credential: clients
env:
  {{- include "papo.clientEnv" . | nindent 2 }}
  - { name: PAPO_HTTP, value: "[::]:9100" }
ports:
  - { name: http, containerPort: 9100 }
probes: { startupSeconds: 60 }
# When it is stopped it reads the history once more, and holds it against its ledger.
stopSeconds: {{ include "papo.stopSeconds" (dict "root" . "key" "clienteAutomatico") }}
{{- end -}}

{{- $bot := dict "root" . "component" "cliente-automatico" "values" .Values.clienteAutomatico -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "papo.metadata" $bot | nindent 2 }}
spec:
  replicas: {{ .Values.clienteAutomatico.replicas }}
  selector:
    matchLabels:
      {{- include "papo.selectorLabels" $bot | nindent 6 }}
  template:
    {{- include "papo.pod" (set $bot "own" (include "papo.clienteAutomatico.own" . | fromYaml)) | nindent 4 }}
{{ include "papo.settingsConfigMap" $bot }}
