{{- include "papo.defaults" . -}}
{{- /* Tells hooks what `lookup` tells templates: what was applied last, and how the servidores are. Hooks need no rights to read these. */ -}}
{{- define "papo.applied" -}}
pod: {{ include "papo.servidor.revision" . | quote }}
image: {{ include "papo.image" (dict "root" . "values" .Values.servidor) | quote }}
data: {{ include "papo.data" . | quote }}
force: {{ .Values.upgrade.force | quote }}
# Argo CD compares no hooks. Without this key, it would see nothing to sync when only this value changes.
finish: {{ .Values.upgrade.finish | quote }}
{{- end -}}

{{- if include "papo.runsHooks" . }}
{{- $servidor := dict "root" . "component" "servidor" }}
{{- $name := include "papo.name" $servidor }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "papo.metadata" (merge (dict "name" (printf "%s-applied" $name)) $servidor) | nindent 2 }}
data:
  {{- include "papo.applied" . | nindent 2 }}
{{- range $which := list "ready" "newest" }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "papo.metadata" (merge (dict "name" (printf "%s-%s" $name $which)) $servidor) | nindent 2 }}
spec:
  clusterIP: None
  selector:
    {{- include "papo.selectorLabels" $servidor | nindent 4 }}
    {{- if eq $which "newest" }}
    papo/revision: {{ include "papo.servidor.revision" $ | quote }}
    {{- end }}
  ports:
    - { name: replica, port: 5570, targetPort: replica }
{{- end }}
{{- end }}
