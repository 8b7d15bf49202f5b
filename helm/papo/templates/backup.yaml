{{- include "papo.defaults" . -}}
{{- define "papo.backup.claim" -}}
{{- .Values.backup.persistence.existingClaim | default (include "papo.name" (dict "root" . "component" "backup")) -}}
{{- end -}}

{{- define "papo.backup.own" -}}
program: papo
credential: operators
args: [backup, /backups, --keep={{ int .Values.backup.keep }}]
settings: false
restartPolicy: Never
stopSeconds: 5
env:
  - { name: PAPO_BROKER, value: "{{ include "papo.fullname" . }}-broker-headless:5557" }
volumeMounts: [{ name: backups, mountPath: /backups }]
volumes: [{ name: backups, persistentVolumeClaim: { claimName: {{ include "papo.backup.claim" . | quote }} } }]
# Most volumes can be mounted on only one node at a time.
affinity:
  podAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels:
            {{- include "papo.selectorLabels" (dict "root" . "component" "backup-files") | nindent 12 }}
{{- end -}}

{{- if .Values.backup.enabled }}
{{- $backup := dict "root" . "component" "backup" "values" .Values.backup }}
{{- $own := include "papo.backup.own" . | fromYaml }}
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "papo.metadata" $backup | nindent 2 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  timeZone: {{ .Values.backup.timeZone | quote }}
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  jobTemplate:
    spec:
      backoffLimit: 5
      # A Job that hangs would keep all later ones from starting.
      activeDeadlineSeconds: {{ int .Values.backup.timeoutSeconds }}
      template:
        {{- include "papo.pod" (merge (dict "own" $own) $backup) | nindent 8 }}
---
{{- $files := dict "root" . "component" "backup-files" "values" (omit .Values.backup "extraArgs") }}
{{- $idle := dict "program" "sleep" "args" (list "infinity") "settings" false "stopSeconds" 1 "volumes" $own.volumes "volumeMounts" $own.volumeMounts }}
# Keeps the volume mounted, so that `kubectl exec` reaches the backups, and `helm --wait` sees the claim bound before the first night.
# It has no keys and no network.
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "papo.metadata" $files | nindent 2 }}
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels:
      {{- include "papo.selectorLabels" $files | nindent 6 }}
  template:
    {{- include "papo.pod" (set $files "own" $idle) | nindent 4 }}
{{- with .Values.backup.persistence }}
{{- if not .existingClaim }}
{{- $metadata := include "papo.metadata" (merge (dict "annotations" (dict "helm.sh/resource-policy" "keep")) $backup) | fromYaml }}
{{- $_ := unset $metadata.labels "app.kubernetes.io/instance" }}
---
# It outlives the release. It lacks the release's label, by which people delete the servidores' disks just before they need a backup.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  {{- toYaml $metadata | nindent 2 }}
spec:
  accessModes: [ReadWriteOnce]
  {{- with .storageClass }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .size }}
{{- end }}
{{- end }}
{{- end }}
