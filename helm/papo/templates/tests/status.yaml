{{- include "papo.defaults" . -}}
{{- /* Has a majority store something through a broker, and sees that every servidor has it. Nothing of that shows in the chat. */ -}}
{{- define "papo.status.own" -}}
program: papo
credential: operators
args: [status, --write, --timeout={{ .Values.tests.patienceSeconds }}s]
settings: false
restartPolicy: Never
stopSeconds: 1
env:
  - { name: PAPO_BROKER, value: "{{ include "papo.fullname" . }}-broker:5557" }
{{- end -}}

{{- define "papo.testHook" -}}
helm.sh/hook: test
helm.sh/hook-weight: {{ . | quote }}
# What failed stays, so that its log can be read, until the next test.
helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end -}}

{{- if include "papo.runsHooks" . }}
{{- $test := dict "root" . "component" "test" "values" .Values.tests }}
{{- $pod := include "papo.pod" (set $test "own" (include "papo.status.own" . | fromYaml)) | fromYaml }}
apiVersion: v1
kind: Pod
{{- $metadata := include "papo.metadata" (merge (dict "name" (printf "%s-test-status" (include "papo.fullname" .)) "annotations" (include "papo.testHook" "0" | fromYaml)) (omit $test "own" "values")) | fromYaml }}
metadata:
  {{- toYaml (merge (dict) $metadata $pod.metadata) | nindent 2 }}
spec:
  {{- toYaml $pod.spec | nindent 2 }}
{{- end }}
