{{- /* Files and quotas: the servidores' variables. Only what is set is passed on, and older images ignore variables that they do not know. */ -}}
{{- define "papo.files.env" -}}
{{- with .Values.files -}}
{{- $all := dict "MAX_FILE_SIZE" .maxSize "ACCOUNT_FILE_QUOTA" .accountQuota "CHAT_FILE_QUOTA" .chatQuota "MESSAGE_RESERVE" .messageReserve
  "UPLOAD_EXPIRY" .uploadExpiry "PAGE_URL" (.pageUrl | default (include "papo.pageUrl" $)) "FILES_BUCKET" .bucket
  "ACCOUNT_DISK_QUOTA" $.Values.quotas.disk "ACCOUNT_MEMORY_QUOTA" $.Values.quotas.memory "ACCOUNT_WRITE_QUOTA" $.Values.quotas.writes -}}
{{- /* A servidor sees the node's disk and not the sizeLimit, past which its pod is evicted. */ -}}
{{- $volume := $.Values.servidor.persistence -}}
{{- if and (not $volume.enabled) $volume.sizeLimit (not .bucket) (has (toString .chatQuota) (list "" "<nil>")) -}}
{{- $_ := set $all "CHAT_FILE_QUOTA" (divf (include "papo.bytes" $volume.sizeLimit) 2) -}}
{{- end -}}
{{- range $name, $part := dict "ACCOUNT_DISK_QUOTA" 3 "ACCOUNT_WRITE_QUOTA" 8 -}}
{{- if and (not $volume.enabled) $volume.sizeLimit (has (toString (get $all $name)) (list "" "<nil>")) -}}
{{- $_ := set $all $name (divf (include "papo.bytes" $volume.sizeLimit) $part) -}}
{{- end -}}
{{- end -}}
{{- range $name, $value := $all }}
{{- /* A size of 0 counts, and Helm would print a large number as 1e+09. */}}
{{- if not (has (toString $value) (list "" "<nil>")) }}
- { name: PAPO_{{ $name }}, value: {{ kindIs "string" $value | ternary $value (int64 $value) | quote }} }
{{- end }}
{{- end }}
{{- if .bucket }}
{{- include "papo.s3.env" $.Values.s3 }}
{{- end }}
{{- end -}}
{{- end -}}

{{- /* The address of the page, if the chart knows both its host and its port. */ -}}
{{- define "papo.pageUrl" -}}
{{- with .Values.gateway -}}
{{- if and .host (not (contains "*" .host)) (or .ingress.enabled .httpRoute.enabled (eq .service.type "LoadBalancer")) -}}
http{{ if or .tlsSecret .httpsOnly }}s{{ end }}://{{ .host }}
{{- end -}}
{{- end -}}
{{- end -}}
