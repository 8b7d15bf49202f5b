{{- /* Not passed through `tpl`: objects such as an ExternalSecret have templates of their own. */ -}}
{{- range .Values.extraObjects }}
---
{{ toYaml . }}
{{- end }}
