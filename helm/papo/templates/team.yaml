{{- include "papo.defaults" . -}}
{{- /* The names of the Secrets from which a team's file takes tokens, as JSON. Other mistakes are left to papo, which names their lines. */ -}}
{{- define "papo.team.secrets" -}}
{{- $secrets := list -}}
{{- range $section := list "bots" "webhooks" -}}
{{- $entries := get $ $section -}}
{{- range $name, $entry := kindIs "map" $entries | ternary $entries dict -}}
{{- $token := get (kindIs "map" $entry | ternary $entry dict) "token" | default dict -}}
{{- if not (kindIs "map" $token) -}}
{{- fail (printf "team.%s.%s.token would be readable in a ConfigMap: put it into a Secret, and write {secret: NAME}." $section $name) -}}
{{- end -}}
{{- with $token.secret -}}
{{- $secret := include "papo.text" . -}}
{{- if not (regexMatch "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$" $secret) -}}
{{- fail (printf "team.%s.%s.token.secret is not the name of a Secret." $section $name) -}}
{{- end -}}
{{- $secrets = append $secrets $secret -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- uniq $secrets | toJson -}}
{{- end -}}

{{- /* Takes a dict of root, name, flags and secrets. */ -}}
{{- define "papo.team.job" -}}
name: {{ .name }}
seconds: {{ add .root.Values.teamApply.timeoutSeconds (include "papo.restoreSeconds" .root) }}
hook:
  helm.sh/hook: post-install,post-upgrade
  # After the upgrade is finished, because the file needs the new cluster version.
  helm.sh/hook-weight: "1"
  helm.sh/hook-output-log-policy: hook-failed
own:
  program: sh
  args: {{ concat (list "-c" (.root.Files.Get "hooks/team.sh") "team") .flags (list "--secrets=/secrets" "/team/team.yaml") | toJson }}
  env:
    - { name: READY, value: {{ include "papo.fullname" .root }}-servidor-ready }
    - { name: MAJORITY, value: {{ include "papo.minority" .root | add1 | quote }} }
  volumeMounts:
    - { name: team, mountPath: /team, readOnly: true }
    {{- range $number, $secret := .secrets }}
    - { name: token-{{ $number }}, mountPath: /secrets/{{ $secret }}, readOnly: true }
    {{- end }}
  volumes:
    - { name: team, configMap: { name: {{ .name }} } }
    {{- range $number, $secret := .secrets }}
    - { name: token-{{ $number }}, secret: { secretName: {{ quote $secret }}, defaultMode: 0440 } }
    {{- end }}
{{- end -}}

{{- if and .Values.team (include "papo.runsHooks" .) }}
{{- $name := include "papo.name" (dict "root" . "component" "team") }}
{{- $text := kindIs "string" .Values.team | ternary .Values.team (printf "%s\n" (toYaml .Values.team)) }}
{{- $flags := list }}
{{- range $key := list "adopt" "makePublic" "shortenRetention" }}
{{- if get $.Values.teamApply $key }}{{ $flags = append $flags (printf "--%s" (kebabcase $key)) }}{{ end }}
{{- end }}
# No hook, and with the flags: Argo CD compares no hooks, and would see nothing to sync.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "papo.metadata" (dict "root" . "component" "members" "name" $name "annotations" (dict "papo/flags" (join " " $flags))) | nindent 2 }}
data:
  team.yaml: {{ quote $text }}
---
{{- $secrets := include "papo.team.secrets" (fromYaml $text) | fromJsonArray }}
{{- $job := include "papo.team.job" (dict "root" . "name" $name "flags" $flags "secrets" $secrets) | fromYaml }}
{{ include "papo.upgrade.job" (set $job "root" .) }}
{{- end }}
