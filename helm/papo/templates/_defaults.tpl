{{- /*
`helm upgrade --reuse-values` takes the old chart's values.yaml instead of ours, so blocks that were added since are missing, or hold only
what the user has set. This fills them in. Every template calls it first, because Helm promises no order.

A component's block that came from values.yaml is left alone: what is missing there, the user has removed with `null`.
It also converts numbers that stand for text (_text.tpl), except in `team`, which is passed on unchanged.
*/ -}}
{{- define "papo.defaults" -}}
{{- range $key, $defaults := .Files.Get "files/added-values.yaml" | fromYaml -}}
{{- $given := index $.Values $key | default dict -}}
{{- if not (and (hasKey $given "extraArgs") (hasKey $given "extraEnvFrom") (hasKey $given "topologySpreadConstraints")) -}}
{{- $_ := set $.Values $key (mergeOverwrite $defaults $given) -}}
{{- end -}}
{{- end -}}
{{- include "papo.numbersToText" (omit .Values "team") -}}
{{- end -}}
