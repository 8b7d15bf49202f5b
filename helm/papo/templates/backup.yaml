{{- include "papo.defaults" . -}}
{{- define "papo.backup.claim" -}}
{{- .Values.backup.persistence.existingClaim | default (include "papo.name" (dict "root" . "component" "backup")) -}}
{{- end -}}

{{- define "papo.backup.own" -}}
program: papo
credential: operators
args:
  - backup
  - {{ .Values.backup.bucket | default "/backups" | quote }}
  - --keep={{ int .Values.backup.keep }}
  {{- /* With --reuse-values the key may be missing. */}}
  {{- if eq (toString .Values.backup.files) "false" }}
  - --no-files
  {{- end }}
settings: false
restartPolicy: Never
stopSeconds: 5
env:
  - { name: PAPO_BROKER, value: "{{ include "papo.fullname" . }}-broker-headless:5557" }
{{- if .Values.backup.bucket }}
{{- $s3 := include "papo.s3.ofBackup" . | fromYaml }}
  {{- include "papo.s3.env" $s3 | nindent 2 }}
volumeMounts:
  # A restore keeps its tables here. Otherwise they would take memory.
  - { name: scratch, mountPath: /var/tmp }
  {{- if include "papo.s3.volume" $s3 }}
  - { name: s3, mountPath: /s3, readOnly: true }
  {{- end }}
volumes:
  - { name: scratch, emptyDir: {} }
  {{- with include "papo.s3.volume" $s3 }}
  {{- . | nindent 2 }}
  {{- end }}
{{- else }}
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
{{- end }}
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
{{- if .Values.backup.bucket }}
{{- $restore := dict "root" . "component" "backup" "values" (omit .Values.backup "extraArgs") }}
{{- $_ := set $restore "own" (merge (dict "args" (list "import" .Values.backup.bucket)) $own) }}
# Never runs by itself. `kubectl create job --from` restores the newest backup with it: no other pod has the way to the bucket.
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "papo.metadata" (merge (dict "name" (printf "%s-restore" (include "papo.fullname" .))) $backup) | nindent 2 }}
spec:
  suspend: true
  schedule: "0 0 31 2 *"
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        {{- include "papo.pod" $restore | nindent 8 }}
{{- else }}
{{- $files := dict "root" . "component" "backup-files" "values" (omit .Values.backup "extraArgs") }}
{{- $idle := dict "program" "sleep" "args" (list "infinity") "settings" false "stopSeconds" 1 "volumes" $own.volumes "volumeMounts" $own.volumeMounts }}
{{- if not .Values.backup.persistence.existingClaim }}
{{- $_ := set $idle "claim" "backups" }}
{{- end }}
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
{{- $metadata := include "papo.metadata" (merge (dict "annotations" (include "papo.keep" $ | fromYaml)) $backup) | fromYaml }}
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
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .size }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
