{{- include "papo.defaults" . -}}
{{- define "papo.servidor.own" -}}
{{- $fullname := include "papo.fullname" . -}}
program: servidor
credential: services
# So that a drill can stop and kill the servidor from a shell in its container: the first process of a container is spared.
sharesProcesses: {{ .Values.drillHooks.enabled }}
args:
  # Said here and not in the environment: PAPO_BROKER is for the tools, see below.
  - --broker={{ $fullname }}-broker-headless:5558
  - --proxy={{ $fullname }}-proxy-headless:5555
env:
  - { name: PAPO_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
  - { name: PAPO_DATA, value: /data }
  - { name: PAPO_ADVERTISE, value: "$(PAPO_NAME).{{ $fullname }}-servidor:5570" }
  - { name: PAPO_REFERENCIA, value: "{{ $fullname }}-referencia:5560" }
  - { name: PAPO_PEERS, value: "{{ $fullname }}-servidor:5570" }
  {{- /* Without founders it cannot start an empty chat in place of the archived one. */}}
  {{- if not .Values.restore.enabled }}
  # Not written here: who founds is read when there is nothing yet, and another number of servidores must not restart all of them.
  - { name: PAPO_GENESIS, valueFrom: { configMapKeyRef: { name: {{ include "papo.genesisName" . }}, key: names } } }
  {{- end }}
  - { name: PAPO_GRACE, value: {{ .Values.servidor.graceSeconds }}s }
  - { name: PAPO_LISTEN, value: "::" }
  - { name: PAPO_HTTP, value: "[::]:9100" }
  # For `kubectl exec {{ $fullname }}-servidor-0 -- papo status`: a servidor's pod may reach all that this asks.
  # Where no broker answers, it asks the servidores themselves.
  - { name: PAPO_BROKER, value: "{{ $fullname }}-broker:5557" }
  - { name: PAPO_SERVIDOR, value: "{{ $fullname }}-servidor:5570" }
  {{- if .Values.drillHooks.enabled }}
  - { name: PAPO_DRILL_CUT, value: /tmp/drill-cut }
  {{- end }}
  {{- /* Variables, because older images ignore those that they do not know. */}}
  {{- if int .Values.gateway.replicas }}
  - { name: PAPO_EXPECT_GATEWAY, value: "true" }
  {{- end }}
  {{- /* Servidores refuse newcomers from the web once the chat is set up, whatever a gateway allows. */}}
  {{- if and (eq (toString .Values.gateway.settings.registration) "open") (not .Values.servidor.settings.registration) }}
  - { name: PAPO_REGISTRATION, value: open }
  {{- end }}
  {{- if not .Values.push.enabled }}
  - { name: PAPO_PUSH, value: "off" }
  {{- end }}
  {{- range $name, $value := dict "CONTACT" .Values.push.contact "DELAY" .Values.push.delay "ALLOW" (join "," .Values.push.allow) }}
  {{- with $value }}
  - { name: PAPO_PUSH_{{ $name }}, value: {{ quote . }} }
  {{- end }}
  {{- end }}
  {{- include "papo.files.env" . | nindent 2 }}
  {{- include "papo.mail.env" .Values.mail | nindent 2 }}
  {{- if .Values.calls.enabled }}
  {{- include "papo.calls.env" . | nindent 2 }}
  {{- end }}
ports:
  - { name: replica, containerPort: 5570 }
  - { name: replication, containerPort: 5571 }
  - { name: http, containerPort: 9100 }
probes: { startupSeconds: {{ .Values.servidor.startupSeconds }} }
{{ include "papo.lifecycle" .Values.servidor }}
stopSeconds: {{ include "papo.stopSeconds" (dict "root" . "key" "servidor") }}
{{- $mail := include "papo.mail.volume" .Values.mail }}
{{- $s3 := and .Values.files.bucket (include "papo.s3.volume" .Values.s3) }}
{{- if .Values.servidor.persistence.enabled }}
claim: data
{{- end }}
volumeMounts:
  - { name: data, mountPath: /data }
  {{- if .Values.calls.enabled }}
  - { name: calls, mountPath: /calls, readOnly: true }
  {{- end }}
  {{- if $mail }}
  - { name: mail, mountPath: /mail, readOnly: true }
  {{- end }}
  {{- if $s3 }}
  - { name: s3, mountPath: /s3, readOnly: true }
  {{- end }}
{{- $restore := and .Values.restore.enabled (include "papo.restore" . | fromYaml) }}
{{- with $restore }}
initContainers: [{{ toJson .container }}]
{{- end }}
volumes:
  {{- if .Values.calls.enabled }}
  {{- include "papo.calls.volume" . | nindent 2 }}
  {{- end }}
  {{- with $restore }}
  {{- toYaml .volumes | nindent 2 }}
  {{- end }}
  {{- with $mail }}
  {{- . | nindent 2 }}
  {{- end }}
  {{- with $s3 }}
  {{- . | nindent 2 }}
  {{- end }}
{{- with .Values.servidor.persistence }}
{{- if not .enabled }}
  - name: data
    emptyDir:
      {{- with .medium }}
      medium: {{ . }}
      {{- end }}
      {{- with .sizeLimit }}
      sizeLimit: {{ . }}
      {{- end }}
{{- end }}
{{- end }}
{{- $selector := include "papo.selectorLabels" (dict "root" . "component" "servidor") }}
{{- if eq .Values.servidor.antiAffinity "required" }}
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels:
            {{- $selector | nindent 12 }}
{{- else if eq .Values.servidor.antiAffinity "preferred" }}
affinity:
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              {{- $selector | nindent 14 }}
{{- end }}
spread:
  # Over zones where the nodes have any.
  - maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels:
        {{- $selector | nindent 8 }}
{{- end -}}

{{- /* The servidores' pod. Takes a dict of root and perhaps labels. */ -}}
{{- define "papo.servidor.pod" -}}
{{- /* Kubernetes refuses a request above the limit, and an install may have set a limit below today's default request. */ -}}
{{- with .root.Values.servidor.resources -}}
{{- $request := dig "requests" "memory" "" . -}}
{{- $limit := dig "limits" "memory" "" . -}}
{{- if and (eq (toString $request) "128Mi") $limit -}}
{{- $bytes := kindIs "string" $limit | ternary (include "papo.bytes" (toString $limit)) $limit -}}
{{- if lt (float64 $bytes) (include "papo.bytes" $request | float64) }}{{ $_ := set .requests "memory" $limit }}{{ end -}}
{{- end -}}
{{- end -}}
{{- $own := set (include "papo.servidor.own" .root | fromYaml) "labels" .labels -}}
{{- include "papo.pod" (dict "root" .root "component" "servidor" "values" .root.Values.servidor "own" $own) -}}
{{- end -}}

{{- /* Changes whenever the servidores restart. As a label, it lets a Service select those that have done so (applied.yaml). */ -}}
{{- define "papo.servidor.revision" -}}
{{- include "papo.servidor.pod" (dict "root" .) | fromYaml | toJson | sha256sum | trunc 16 -}}
{{- end -}}

{{- $servidor := dict "root" . "component" "servidor" "values" .Values.servidor -}}
{{- $labels := and (include "papo.runsHooks" .) (dict "papo/revision" (include "papo.servidor.revision" .)) -}}
{{- $pod := include "papo.servidor.pod" (dict "root" . "labels" $labels) -}}
{{- $checksum := fromYaml $pod | toJson | sha256sum -}}
{{- include "papo.checkUpgrade" (dict "root" . "checksum" $checksum "image" (include "papo.image" $servidor)) -}}
{{- $annotations := dict "papo/data" (include "papo.data" .) "papo/pod-checksum" $checksum -}}
{{- if .Values.upgrade.force -}}
{{- $_ := set $annotations "papo/forced" "true" -}}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "papo.metadata" (dict "root" . "component" "servidor" "annotations" $annotations) | nindent 2 }}
spec:
  replicas: {{ .Values.servidor.replicas }}
  serviceName: {{ include "papo.name" $servidor }}
  # All at once: founding needs all of them, and a cluster that lost its majority gets it back at once. Updates still go
  # one by one.
  podManagementPolicy: Parallel
  minReadySeconds: {{ .Values.servidor.minReadySeconds }}
  selector:
    matchLabels:
      {{- include "papo.selectorLabels" $servidor | nindent 6 }}
  template:
    {{- $pod | nindent 4 }}
  {{- with .Values.servidor.persistence }}
  {{- if .enabled }}
  # What was said stays when the release goes, and what a servidor holds when there are to be fewer; see docs/kubernetes.md.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: {{ .whenDeleted }}
    whenScaled: {{ .whenScaled }}
  volumeClaimTemplates:
    # The API server adds apiVersion and kind. Without them, Argo CD would report a difference for ever.
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        # Constant for ever: Kubernetes refuses every change of a claim template.
        labels:
          {{- include "papo.selectorLabels" $servidor | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .size }}
  {{- end }}
  {{- end }}
---
# Names of single servidores, also of those that are not ready: they must find one another to become so.
apiVersion: v1
kind: Service
metadata:
  {{- include "papo.metadata" (dict "root" . "component" "servidor") | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "papo.selectorLabels" $servidor | nindent 4 }}
  ports:
    - { name: replica, port: 5570, targetPort: replica }
    - { name: replication, port: 5571, targetPort: replication }
    - { name: http, port: 9100, targetPort: http }
---
# Who founds a new cluster, all of them. Once there is one, the voters are in its log, and this is only compared with.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "papo.metadata" (dict "root" . "component" "servidor" "name" (include "papo.genesisName" .)) | nindent 2 }}
data:
  names: {{ include "papo.genesis" . | quote }}
{{ include "papo.settingsConfigMap" $servidor }}
