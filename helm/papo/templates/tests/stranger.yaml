{{- include "papo.defaults" . -}}
{{- /*
Whether the policies are enforced. A pod that is not ours tries every port, and must be refused; that the same ports answer our own
pods, the story tells. And a pod of this release that no rule lets out tries to get out.
*/ -}}
{{- define "papo.stranger.own" -}}
program: sh
args:
  - -c
  - {{ .root.Files.Get (printf "tests/%s.sh" .component) | toJson }}
settings: false
restartPolicy: Never
stopSeconds: 1
env:
  {{- with .targets }}
  - { name: TARGETS, value: {{ join " " . | quote }} }
  {{- end }}
{{- end -}}

{{- if and .Values.tests.stranger.enabled (include "papo.runsHooks" .) }}
{{- $name := printf "%s-test" (include "papo.fullname" .) }}
{{- $targets := list }}
{{- if .Values.calls.enabled }}
{{- $targets = append $targets (printf "%s-calls:7880" (include "papo.fullname" .)) }}
{{- end }}
{{- range list "broker:5557" "broker-headless:5557" "broker-headless:5558" "broker-headless:9100" "proxy:5556" "proxy-headless:5555"
  "proxy-headless:5556" "proxy-headless:9100" "referencia:5560" "referencia:9100" "servidor:5570" "servidor:5571" "servidor:9100" }}
{{- $targets = append $targets (printf "%s-%s" (include "papo.fullname" $) .) }}
{{- end }}
{{- $stranger := dict "root" . "component" "stranger" "values" .Values.tests "targets" $targets }}
{{- $confined := dict "root" . "component" "confined" "values" .Values.tests }}
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-stranger
  namespace: {{ .Release.Namespace }}
  # None of our labels, nor what was added to them: whoever lets those in would let this one in, too.
  annotations:
    {{- include "papo.testHook" "1" | nindent 4 }}
spec:
  {{- toYaml (include "papo.pod" (merge (dict "own" (include "papo.stranger.own" $stranger | fromYaml)) $stranger) | fromYaml).spec | nindent 2 }}
---
{{- $pod := include "papo.pod" (merge (dict "own" (include "papo.stranger.own" $confined | fromYaml)) $confined) | fromYaml }}
{{- $metadata := include "papo.metadata" (merge (dict "name" (printf "%s-confined" $name) "annotations" (include "papo.testHook" "2" | fromYaml)) $confined) | fromYaml }}
apiVersion: v1
kind: Pod
metadata:
  {{- toYaml (merge (dict) $metadata $pod.metadata) | nindent 2 }}
spec:
  {{- toYaml $pod.spec | nindent 2 }}
{{- end }}
