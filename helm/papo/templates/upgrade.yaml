{{- include "papo.defaults" . -}}
{{- /*
Like the Jobs of `members`, these talk to the servidores as an operator, so they share their values and their network policy. Takes a dict
of root, name, hook (annotations), seconds (that the program may take), own (as in papo.pod), and values (over those of `members`).
*/ -}}
{{- define "papo.upgrade.job" -}}
{{- $fullname := include "papo.fullname" .root -}}
{{- $job := dict "root" .root "component" "members" "values" (omit .root.Values.members "extraArgs") -}}
{{- range $key, $value := .values }}{{ $_ := set $job.values $key $value }}{{ end -}}
{{- $env := list (dict "name" "PAPO_FROM" "value" (printf "%s-servidor:5570" $fullname)) -}}
{{- $own := merge (dict "credential" "operators" "settings" false "restartPolicy" "Never" "stopSeconds" 5 "env" (concat $env (.own.env | default list))) .own -}}
{{- $hook := set .hook "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" -}}
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "papo.metadata" (merge (dict "name" .name "annotations" $hook) $job) | nindent 2 }}
spec:
  # It waits by itself for as long as that can help.
  backoffLimit: 0
  activeDeadlineSeconds: {{ add .seconds 60 }}
  template:
    {{- include "papo.pod" (set $job "own" $own) | nindent 4 }}
{{- end -}}

{{- define "papo.upgrade.check" -}}
name: {{ include "papo.fullname" . }}-upgrade-check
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
  # Hooks run before the release's own account is made.
  {{- if .Values.serviceAccount.create }}
  serviceAccount: default
  {{- end }}
  # An upgrade makes lost keys again, after this.
  startsWithoutKeys: true
  {{- /* The chart may be upgraded without the image. An older one lacks the command (64), and serves the chat as it is. */}}
  {{- $check := `[ ! -e "$PAPO_KEYS" ] || papo upgrade check || [ $? = 64 ]` }}
  {{- if include "papo.mayBeSync" . }}
  {{- $servidor := include "papo.name" (dict "root" . "component" "servidor") }}
  {{- $rule := include "papo.majorityRule" . | fromYaml }}
  program: bash
  args: {{ list "-c" (.Files.Get "hooks/sync-check.sh") "sync-check" "sh" "-c" $check | toJson }}
  env:
    - { name: INSTALLED, valueFrom: { configMapKeyRef: { name: {{ include "papo.genesisName" . }}, key: names, optional: true } } }
    - { name: REPLICAS, value: {{ quote .Values.servidor.replicas }} }
    - { name: SERVICE, value: {{ $servidor }} }
    - { name: RISK, value: {{ quote $rule.risk }} }
    - { name: STUCK, value: {{ quote $rule.stuck }} }
    {{- range $key, $value := include "papo.applied" . | fromYaml }}
    - { name: NEW_{{ upper $key }}, value: {{ quote $value }} }
    - { name: OLD_{{ upper $key }}, valueFrom: { configMapKeyRef: { name: {{ $servidor }}-applied, key: {{ $key }}, optional: true } } }
    {{- end }}
  {{- else }}
  program: sh
  args: {{ list "-c" $check | toJson }}
  {{- end }}
{{- end -}}

{{- /* The further seconds for the Jobs that follow an install, and must outlast its restore. */ -}}
{{- define "papo.restoreSeconds" -}}
{{- and .Values.restore.enabled .Release.IsInstall | ternary 86400 0 -}}
{{- end -}}

{{- define "papo.upgrade.finish" -}}
{{- $seconds := add .Values.upgrade.timeoutSeconds (include "papo.restoreSeconds" .) -}}
name: {{ include "papo.fullname" . }}-upgrade-finish
seconds: {{ $seconds }}
hook:
  # An install may find the disks of an older release.
  helm.sh/hook: post-install,post-upgrade
own:
  program: sh
  # Without --wait, Helm starts it before any servidor has an address, and papo gives up at once on an unknown name.
  args:
    - -c
    - 'until getent hosts "${PAPO_FROM%:*}" >/dev/null; do sleep 1; done; exec papo upgrade finish --timeout={{ $seconds }}s'
{{- end -}}

{{- if include "papo.runsHooks" . }}
{{- if or (include "papo.mayBeSync" .) (include "papo.needsUpgradeCheck" .) }}
---
{{ include "papo.upgrade.job" (set (include "papo.upgrade.check" . | fromYaml) "root" .) }}
{{- end }}
{{- if include "papo.finishes" . }}
---
{{ include "papo.upgrade.job" (set (include "papo.upgrade.finish" . | fromYaml) "root" .) }}
{{- end }}
{{- end }}
