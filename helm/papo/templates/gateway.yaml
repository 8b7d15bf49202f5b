{{- include "papo.defaults" . -}}
{{- /* Whether browsers reach it by way of something that speaks TLS for it. */ -}}
{{- define "papo.gateway.isBehindProxy" -}}
{{- if or .Values.gateway.ingress.enabled .Values.gateway.httpRoute.enabled }}yes{{ end -}}
{{- end -}}

{{- /* The Secret of the certificate that the gateway itself has. */ -}}
{{- define "papo.gateway.certificate" -}}
{{- if not (include "papo.gateway.isBehindProxy" .) }}{{ .Values.gateway.tlsSecret }}{{ end -}}
{{- end -}}

{{- define "papo.gateway.own" -}}
{{- $certificate := include "papo.gateway.certificate" . -}}
program: gateway
credential: gateways
env:
  {{- include "papo.clientEnv" . | nindent 2 }}
  - { name: PAPO_LISTEN, value: "[::]:8080" }
  - { name: PAPO_HTTP, value: "[::]:9100" }
  # Huge pages take 16 MiB more, which a gateway needs in a flood.
  - { name: MIMALLOC_ALLOW_THP, value: "0" }
  {{- if include "papo.gateway.isBehindProxy" . }}
  - { name: PAPO_BEHIND_PROXY, value: "true" }
  {{- else if not $certificate }}
  {{- with .Values.files.pageUrl | default (include "papo.pageUrl" .) }}
  - { name: PAPO_PAGE_URL, value: {{ quote . }} }
  {{- end }}
  {{- end }}
  {{- /* Variables, because older images ignore those that they do not know. */}}
  {{- with .Values.gateway }}
  {{- if gt (int .proxyHops) 1 }}
  - { name: PAPO_PROXY_HOPS, value: {{ .proxyHops | quote }} }
  {{- end }}
  {{- if not (kindIs "invalid" .loginsPerAddress) }}
  - { name: PAPO_LOGINS_PER_ADDRESS, value: {{ int .loginsPerAddress | quote }} }
  {{- end }}
  {{- if .linkPreviews }}
  - { name: PAPO_LINK_PREVIEWS, value: "true" }
  {{- with .linkPreviewExcludedHosts }}
  - { name: PAPO_LINK_PREVIEW_EXCLUDED_HOSTS, value: {{ join "," . | quote }} }
  {{- end }}
  {{- with .linkPreviewHosts }}
  - { name: PAPO_LINK_PREVIEW_HOSTS, value: {{ join "," . | quote }} }
  {{- end }}
  {{- end }}
  {{- with .callUrl }}
  - { name: PAPO_CALL_URL, value: {{ quote . }} }
  {{- end }}
  {{- if ternary .httpsOnly (and .tlsSecret (not $certificate)) (kindIs "bool" .httpsOnly) }}
  - { name: PAPO_HTTPS_ONLY, value: "true" }
  {{- end }}
  {{- end }}
  {{- if $certificate }}
  - { name: PAPO_CERTIFICATE, value: /tls/tls.crt }
  - { name: PAPO_CERTIFICATE_KEY, value: /tls/tls.key }
  {{- end }}
  {{- if and (eq .Values.gateway.service.type "ClusterIP") (not (include "papo.gateway.isBehindProxy" .)) }}
  - { name: POD_NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
  - name: PAPO_SHARE_COMMAND
    value: kubectl -n $(POD_NAMESPACE) port-forward --address 0.0.0.0 svc/{{ include "papo.fullname" . }}-gateway 8080:{{ ternary 443 80 (not (empty $certificate)) }}
  {{- end }}
  {{- include "papo.oidc.env" . | nindent 2 }}
  {{- if .Values.calls.enabled }}
  {{- include "papo.calls.env" . | nindent 2 }}
  - { name: PAPO_CALL_ADDRESS, value: {{ quote .Values.calls.address }} }
  - { name: PAPO_CALL_PORT, value: {{ int .Values.calls.port | quote }} }
  {{- end }}
ports:
  - { name: web, containerPort: 8080 }
  - { name: http, containerPort: 9100 }
probes: { startupSeconds: 30 }
{{ include "papo.lifecycle" .Values.gateway }}
stopSeconds: {{ include "papo.stopSeconds" (dict "root" . "key" "gateway") }}
spread:
  {{- include "papo.spreadOverNodes" (dict "root" . "component" "gateway") | nindent 2 }}
{{- $oidcFiles := include "papo.oidc.sources" . }}
volumeMounts:
  {{- if .Values.calls.enabled }}
  - { name: calls, mountPath: /calls, readOnly: true }
  {{- end }}
  {{- if $certificate }}
  - { name: tls, mountPath: /tls, readOnly: true }
  {{- end }}
  {{- if $oidcFiles }}
  - { name: oidc, mountPath: /oidc, readOnly: true }
  {{- end }}
volumes:
  {{- if .Values.calls.enabled }}
  {{- include "papo.calls.volume" . | nindent 2 }}
  {{- end }}
  {{- with $certificate }}
  - { name: tls, secret: { secretName: {{ quote . }}, defaultMode: 0440 } }
  {{- end }}
  {{- with $oidcFiles }}
  - name: oidc
    projected:
      defaultMode: 0440
      sources:
        {{- . | nindent 8 }}
  {{- end }}
{{- end -}}

{{- $gateway := dict "root" . "component" "gateway" "values" .Values.gateway -}}
{{- $name := include "papo.name" $gateway -}}
{{- $port := ternary 443 80 (not (empty (include "papo.gateway.certificate" .))) -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "papo.metadata" $gateway | nindent 2 }}
spec:
  replicas: {{ .Values.gateway.replicas }}
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels:
      {{- include "papo.selectorLabels" $gateway | nindent 6 }}
  template:
    {{- include "papo.pod" (set $gateway "own" (include "papo.gateway.own" . | fromYaml)) | nindent 4 }}
---
# For browsers. Any gateway goes on with any page.
apiVersion: v1
kind: Service
metadata:
  {{- include "papo.metadata" (set (omit $gateway "own") "annotations" .Values.gateway.service.annotations) | nindent 2 }}
spec:
  {{- $service := .Values.gateway.service }}
  {{- /* With the addresses of nodes, all browsers would share one limit on logins. A load balancer finds the nodes that answer. */}}
  {{- if and (eq $service.type "LoadBalancer") (not (include "papo.gateway.isBehindProxy" .)) }}
  {{- $service = merge (dict) $service (dict "externalTrafficPolicy" "Local") }}
  {{- end }}
  {{- include "papo.serviceType" $service | nindent 2 }}
  selector:
    {{- include "papo.selectorLabels" $gateway | nindent 4 }}
  ports:
    - name: web
      port: {{ $port }}
      targetPort: web
      {{- with .Values.gateway.service.nodePort }}
      nodePort: {{ . }}
      {{- end }}
{{- if .Values.metrics.serviceMonitor.enabled }}
---
# For Prometheus: the Service above may be open to the world.
apiVersion: v1
kind: Service
metadata:
  {{- include "papo.metadata" (dict "root" . "component" "gateway" "name" (printf "%s-headless" $name)) | nindent 2 }}
spec:
  clusterIP: None
  selector:
    {{- include "papo.selectorLabels" $gateway | nindent 4 }}
  ports:
    - { name: http, port: 9100, targetPort: http }
{{- end }}
{{- with .Values.gateway }}
{{- if .ingress.enabled }}
{{- /* These two controllers pass WebSockets only on request. Others ignore the annotations. */}}
{{- $webSockets := dict "nginx.org/websocket-services" $name "projectcontour.io/websocket-routes" "/" }}
{{- /* These two use Envoy, whose default ends every response after 15 s, even a download or an event stream. */}}
{{- $timeouts := dict "projectcontour.io/response-timeout" "infinity" "ingress.cilium.io/request-timeout" "0s" }}
{{- /* These two refuse bodies over 1 MB, but tools for Slack send a file in one request. The gateway has limits of its own. */}}
{{- $bodies := dict "nginx.ingress.kubernetes.io/proxy-body-size" "1g" "nginx.org/client-max-body-size" "1g" }}
{{- /* This one logs every path, and that of a webhook is its secret. */}}
{{- $logs := dict "nginx.ingress.kubernetes.io/enable-access-log" "false" }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "papo.metadata" (set (omit $gateway "own") "annotations" (merge (dict) (.ingress.annotations | default dict) $webSockets $timeouts $bodies $logs)) | nindent 2 }}
spec:
  {{- with .ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with .tlsSecret }}
  tls:
    - { hosts: [{{ $.Values.gateway.host }}], secretName: {{ quote . }} }
  {{- end }}
  rules:
    - host: {{ .host }}
      http:
        paths:
          - { path: /, pathType: Prefix, backend: { service: { name: {{ $name }}, port: { name: web } } } }
{{- end }}
{{- if .httpRoute.enabled }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  {{- include "papo.metadata" (omit $gateway "own") | nindent 2 }}
spec:
  parentRefs:
    {{- toYaml .httpRoute.parentRefs | nindent 4 }}
  hostnames: [{{ .host }}]
  rules:
    - backendRefs: [{ name: {{ $name }}, port: {{ $port }} }]
      {{- $timeout := .httpRoute.requestTimeout }}
      {{- /* GKE's controller rejects a route that has timeouts. */}}
      {{- if and (kindIs "invalid" $timeout) (not ($.Capabilities.APIVersions.Has "networking.gke.io/v1")) }}
      {{- $timeout = "0s" }}
      {{- end }}
      {{- with $timeout }}
      timeouts: { request: {{ . }} }
      {{- end }}
{{- end }}
{{- if .issuer }}
---
# cert-manager keeps the certificate in the Secret, and renews it there.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- include "papo.metadata" (omit $gateway "own") | nindent 2 }}
spec:
  secretName: {{ quote .tlsSecret }}
  dnsNames: [{{ .host }}]
  issuerRef:
    {{- toYaml .issuer | nindent 4 }}
{{- end }}
{{- end }}
{{ include "papo.settingsConfigMap" $gateway }}
