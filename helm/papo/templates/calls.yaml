{{- include "papo.defaults" . -}}
{{- /* Nothing in this pod depends on Papo's version, so that an upgrade of Papo leaves running calls alone. */ -}}
{{- define "papo.calls.own" -}}
program: /livekit-server
settings: false
env:
  - name: LIVEKIT_CONFIG
    value: {{ include "papo.calls.config" .Values.calls | fromYaml | toJson | quote }}
  - name: CALL_SECRET
    valueFrom:
      secretKeyRef: { name: {{ include "papo.calls.secretName" . | quote }}, key: secret }
  # LiveKit reads this as YAML. The block keeps digits as text, and drops a final line feed.
  - { name: LIVEKIT_KEYS, value: "papo: |-\n  $(CALL_SECRET)" }
ports:
  - { name: api, containerPort: 7880 }
# It stores nothing, and would wait until all calls are over.
stopSeconds: 2
{{- end -}}

{{- define "papo.calls.probes" -}}
readinessProbe:
  tcpSocket: { port: api }
  periodSeconds: 2
  timeoutSeconds: 2
livenessProbe:
  httpGet: { path: /, port: api }
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6
{{- end -}}

{{- if .Values.calls.enabled }}
{{- $calls := dict "root" . "component" "calls" "values" .Values.calls }}
{{- $pod := include "papo.pod" (merge (dict "own" (include "papo.calls.own" . | fromYaml)) $calls) | fromYaml }}
{{- $_ := merge (first $pod.spec.containers) (include "papo.calls.probes" . | fromYaml) }}
{{- $port := int .Values.calls.port }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "papo.metadata" $calls | nindent 2 }}
spec:
  # Two pods would split the people of one call between them.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels:
      {{- include "papo.selectorLabels" $calls | nindent 6 }}
  template:
    {{- toYaml $pod | nindent 4 }}
---
# For gateways and servidores. Never expose it: people who have lost access could return there.
apiVersion: v1
kind: Service
metadata:
  {{- include "papo.metadata" $calls | nindent 2 }}
spec:
  selector:
    {{- include "papo.selectorLabels" $calls | nindent 4 }}
  ports:
    - { name: api, port: 7880, targetPort: api }
---
# For the sound and video of browsers. LiveKit tells them its own port, so all numbers are equal.
apiVersion: v1
kind: Service
metadata:
  {{- /* A patch tells ports apart by their number alone, and would lose the one for TCP. So other ports make another Service. */}}
  {{- $name := printf "%s-%s-%d" (include "papo.name" $calls) (ternary "node" "lb" (eq .Values.calls.service.type "NodePort")) $port }}
  {{- include "papo.metadata" (dict "root" . "component" "calls" "name" $name "annotations" .Values.calls.service.annotations) | nindent 2 }}
spec:
  {{- include "papo.serviceType" .Values.calls.service | nindent 2 }}
  selector:
    {{- include "papo.selectorLabels" $calls | nindent 4 }}
  ports:
    {{- range list "UDP" "TCP" }}
    - name: {{ lower . }}
      protocol: {{ . }}
      port: {{ $port }}
      {{- if eq $.Values.calls.service.type "NodePort" }}
      nodePort: {{ $port }}
      {{- end }}
    {{- end }}
{{- end }}
