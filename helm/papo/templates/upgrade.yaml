{{- include "papo.defaults" . -}}
{{- /*
Like the Jobs of `members`, these talk to the servidores as an operator, so they share their values and their network policy. Takes a dict
of root, action, hook (annotations), seconds (that the program may take), own (as in papo.pod), and values (over those of `members`).
*/ -}}
{{- define "papo.upgrade.job" -}}
{{- $fullname := include "papo.fullname" .root -}}
{{- $job := dict "root" .root "component" "members" "values" (omit .root.Values.members "extraArgs") -}}
{{- range $key, $value := .values }}{{ $_ := set $job.values $key $value }}{{ end -}}
{{- $env := list (dict "name" "PAPO_FROM" "value" (printf "%s-servidor:5570" $fullname)) -}}
{{- $own := merge (dict "credential" "operators" "settings" false "restartPolicy" "Never" "stopSeconds" 5 "env" $env) .own -}}
{{- $hook := set .hook "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" -}}
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "papo.metadata" (merge (dict "name" (printf "%s-upgrade-%s" $fullname .action) "annotations" $hook) $job) | nindent 2 }}
spec:
  # It waits by itself for as long as that can help.
  backoffLimit: 0
  activeDeadlineSeconds: {{ add .seconds 60 }}
  template:
    {{- include "papo.pod" (set $job "own" $own) | nindent 4 }}
{{- end -}}

{{- define "papo.upgrade.check" -}}
action: check
# Mostly for its node, which is the first to pull the new image.
seconds: {{ .Values.upgrade.timeoutSeconds }}
values:
  image: {{ toJson .Values.servidor.image }}
hook:
  helm.sh/hook: pre-upgrade
  # Before the members are changed.
  helm.sh/hook-weight: "-1"
  # The log says what to do.
  helm.sh/hook-output-log-policy: hook-failed
own:
  program: sh
  # Hooks run before the release's own account is made.
  {{- if .Values.serviceAccount.create }}
  serviceAccount: default
  {{- end }}
  # An upgrade makes lost keys again, after this.
  startsWithoutKeys: true
  # The chart may be upgraded without the image. An older one lacks the command (64), and serves the chat as it is.
  args: [-c, '[ ! -e "$PAPO_KEYS" ] || papo upgrade check || [ $? = 64 ]']
{{- end -}}

{{- define "papo.upgrade.finish" -}}
action: finish
seconds: {{ .Values.upgrade.timeoutSeconds }}
hook:
  # An install may find the disks of an older release.
  helm.sh/hook: post-install,post-upgrade
own:
  program: papo
  args: [upgrade, finish, --timeout={{ .Values.upgrade.timeoutSeconds }}s]
{{- end -}}

{{- if include "papo.runsHooks" . }}
{{- if include "papo.needsUpgradeCheck" . }}
---
{{ include "papo.upgrade.job" (set (include "papo.upgrade.check" . | fromYaml) "root" .) }}
{{- end }}
{{- if .Values.upgrade.finish }}
---
{{ include "papo.upgrade.job" (set (include "papo.upgrade.finish" . | fromYaml) "root" .) }}
{{- end }}
{{- end }}
