{{- include "papo.defaults" . -}}
{{- include "papo.checks" . -}}
