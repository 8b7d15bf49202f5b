{{- /* The way to an S3 server, for servidores and backups. The first three take a block like `s3` in values.yaml. */ -}}
{{- define "papo.s3.env" -}}
{{- $all := dict "PAPO_S3_ENDPOINT" .endpoint "PAPO_S3_REGION" .region "PAPO_S3_ADDRESSING" .addressing
  "PAPO_S3_CA_FILE" (and (or .ca.existingSecret .ca.existingConfigMap) "/s3/ca.crt")
  "AWS_ACCESS_KEY_ID_FILE" (and .existingSecret "/s3/access-key-id") "AWS_SECRET_ACCESS_KEY_FILE" (and .existingSecret "/s3/secret-access-key") -}}
{{- range $name, $value := $all }}
{{- if $value }}
- { name: {{ $name }}, value: {{ $value | quote }} }
{{- end }}
{{- end }}
{{- end -}}

{{- /* The volume for /s3, if there is anything in it. Only the named keys are mounted. */ -}}
{{- define "papo.s3.volume" -}}
{{- $ca := or .ca.existingSecret .ca.existingConfigMap -}}
{{- if or .existingSecret $ca -}}
- name: s3
  projected:
    defaultMode: 0440
    sources:
      {{- if .existingSecret }}
      - secret:
          name: {{ .existingSecret | quote }}
          items:
            - { key: {{ .accessKeyIdKey | quote }}, path: access-key-id }
            - { key: {{ .secretAccessKeyKey | quote }}, path: secret-access-key }
      {{- end }}
      {{- if $ca }}
      - {{ .ca.existingSecret | empty | ternary "configMap" "secret" }}: { name: {{ quote $ca }}, items: [{ key: {{ .ca.key | quote }}, path: ca.crt }] }
      {{- end }}
{{- end -}}
{{- end -}}

{{- /* An egress rule. Without a Secret, credentials come from a token service at port 443. */ -}}
{{- define "papo.s3.egress" -}}
{{- $port := regexFind ":[0-9]+$" (urlParse .endpoint).host | trimPrefix ":" | default (hasPrefix "http:" .endpoint | ternary "80" "443") -}}
- ports:
    {{- include "papo.ports" (.egress.ports | default (list $port (empty .existingSecret | ternary "443" $port) | uniq)) | trim | nindent 4 }}
  {{- with .egress.to }}
  to:
    {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end -}}

{{- /* The block for backups, as YAML. */ -}}
{{- define "papo.s3.ofBackup" -}}
{{- toYaml (mergeOverwrite (deepCopy .Values.s3) (.Values.backup.s3 | default dict)) -}}
{{- end -}}

{{- define "papo.checkS3" -}}
{{- with .Values -}}
{{- $users := dict "servidor" (and .files.bucket .s3) "backup" (and .backup.enabled .backup.bucket (include "papo.s3.ofBackup" $ | fromYaml)) -}}
{{- range $key, $s3 := $users -}}
{{- if $s3 -}}
{{- $own := index $.Values $key -}}
{{- $account := $.Values.serviceAccount -}}
{{- if not (or $s3.existingSecret $account.annotations (not $account.create) $own.extraEnv $own.extraEnvFrom $.Values.all.extraEnv $.Values.all.extraEnvFrom) -}}
{{- fail (printf "%s.bucket needs credentials: name a Secret in s3.existingSecret, or a role in serviceAccount.annotations." (eq $key "backup" | ternary $key "files")) -}}
{{- end -}}
{{- if and $s3.ca.existingSecret $s3.ca.existingConfigMap -}}
{{- fail "s3.ca has existingSecret and existingConfigMap: give one of them." -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
