{{- include "papo.defaults" . -}}
{{- define "papo.cliente.own" -}}
program: cliente
credential: clients
args: [--stay]
env:
  {{- include "papo.clientEnv" . | nindent 2 }}
  - { name: PAPO_STATE, value: /data }
  # For the command in its warning that the screen is logged.
  - { name: POD_NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
  # Huge pages double a client's memory, and leave no room for a second one from `kubectl exec`.
  - { name: MIMALLOC_ALLOW_THP, value: "0" }
  {{- with .Values.cliente.language }}
  - { name: PAPO_LANGUAGE, value: {{ . }} }
  {{- end }}
  {{- with .Values.cliente.timeZone }}
  - { name: TZ, value: {{ . | quote }} }
  {{- end }}
tty: true
stopSeconds: 5
{{- if .Values.cliente.persistence.enabled }}
claim: data
{{- end }}
volumeMounts:
  - { name: data, mountPath: /data }
volumes:
  - name: data
    {{- if .Values.cliente.persistence.enabled }}
    persistentVolumeClaim:
      claimName: {{ include "papo.name" (dict "root" . "component" "cliente") }}
    {{- else }}
    emptyDir: { sizeLimit: 64Mi }
    {{- end }}
{{- end -}}

{{- $cliente := dict "root" . "component" "cliente" "values" .Values.cliente -}}
# The client for people: `kubectl attach -it deploy/{{ include "papo.name" $cliente }}`. It has no probes: nobody is sent to it.
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "papo.metadata" $cliente | nindent 2 }}
spec:
  replicas: {{ .Values.cliente.replicas }}
  # Its user is logged in once.
  strategy: { type: Recreate }
  selector:
    matchLabels:
      {{- include "papo.selectorLabels" $cliente | nindent 6 }}
  template:
    {{- include "papo.pod" (set $cliente "own" (include "papo.cliente.own" . | fromYaml)) | nindent 4 }}
{{- with .Values.cliente.persistence }}
{{- /* Helm waits until a claim is bound, and many are only once a pod uses them. */}}
{{- if and .enabled $.Values.cliente.replicas }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  # It outlives the release, as the claims of the servidores do: they still know the names, and only what is in here proves whose they are.
  {{- $annotations := set (include "papo.keep" $ | fromYaml) "papo/storage-class" .storageClass }}
  {{- include "papo.metadata" (set (omit $cliente "own") "annotations" $annotations) | nindent 2 }}
spec:
  accessModes: [ReadWriteOnce]
  {{- with .storageClass }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .size }}
{{- end }}
{{- end }}
{{ include "papo.settingsConfigMap" $cliente }}
