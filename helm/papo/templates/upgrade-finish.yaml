{{- include "papo.defaults" . -}}
{{- /* Like the Jobs of `members`, this one gives the servidores an order, so it shares their values and their network policy. */ -}}
{{- define "papo.finish.own" -}}
program: papo
credential: operators
args: [upgrade, finish, --timeout={{ .Values.upgrade.timeoutSeconds }}s]
settings: false
restartPolicy: Never
stopSeconds: 5
env:
  - { name: PAPO_FROM, value: "{{ include "papo.fullname" . }}-servidor:5570" }
{{- end -}}

{{- if and .Values.upgrade.finish (include "papo.runsHooks" .) }}
{{- $finish := dict "root" . "component" "members" "values" (omit .Values.members "extraArgs") }}
{{- /* An install may find the disks of an older release. */}}
{{- $hook := dict "helm.sh/hook" "post-install,post-upgrade" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "papo.metadata" (merge (dict "name" (printf "%s-upgrade-finish" (include "papo.fullname" .)) "annotations" $hook) $finish) | nindent 2 }}
spec:
  # It waits by itself until every servidor runs the new release.
  backoffLimit: 0
  activeDeadlineSeconds: {{ add .Values.upgrade.timeoutSeconds 60 }}
  template:
    {{- include "papo.pod" (set $finish "own" (include "papo.finish.own" . | fromYaml)) | nindent 4 }}
{{- end }}
