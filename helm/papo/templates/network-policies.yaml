{{- include "papo.defaults" . -}}
{{- /*
Nothing passes but what the chat needs. Rules say who is let in where; for each there is the other half, which lets that one
out. Probes come from the node itself, which no policy keeps out.

  to          port        from
  gateway     8080        everybody, or networkPolicy.browsers
  broker      5557        clients (cliente, cliente-automatico, gateway, drill, test, networkPolicy.clients), backup, and servidor for `papo status`
  broker      5558        servidor
  proxy       5555        servidor
  proxy       5556        clients
  referencia  5560        servidor
  servidor    5570, 5571  servidor
  servidor    5570        drill, test: they read each one by itself; members: it says who is to count, checks and finishes upgrades, and applies `team`
  servidor    5570        archive
  calls       7880        gateway, servidor
  calls       calls.port  everybody, over UDP and TCP. LiveKit only answers, and may open no connection
  any         9100        networkPolicy.metrics
  API server              drill, repair, keys
  internet    443         servidor, for Web Push
  internet    80, 443     gateway, for previews of links
  mail server mail.egress servidor
  provider    oidc.egress gateway, for single sign-on
  S3 server   s3.egress   servidor, backup and archive, if they have a bucket

That it is so in a cluster, tests.stranger.enabled has `helm test` try, from outside and from inside.
*/ -}}
{{- /* Pods of these components. Takes a dict of root and components. */ -}}
{{- define "papo.peers" -}}
{{- range .components }}
- podSelector:
    matchLabels:
      {{- include "papo.selectorLabels" (dict "root" $.root "component" .) | nindent 6 }}
{{- end }}
{{- end -}}

{{- define "papo.ports" -}}
{{- range . }}
- { protocol: TCP, port: {{ . }} }
{{- end }}
{{- end -}}

{{- define "papo.publicAddresses" -}}
- ipBlock:
    cidr: 0.0.0.0/0
    except: [0.0.0.0/8, 10.0.0.0/8, 100.64.0.0/10, 127.0.0.0/8, 169.254.0.0/16, 172.16.0.0/12, 192.0.0.0/24, 192.168.0.0/16, 198.18.0.0/15, 224.0.0.0/3]
{{- end -}}

{{- if .Values.networkPolicy.enabled }}
{{- $clients := list "cliente" "cliente-automatico" "gateway" "drill" "test" }}
{{- $edges := list
  (dict "to" "broker" "ports" (list 5557) "from" (concat $clients (list "servidor" "backup")) "others" .Values.networkPolicy.clients)
  (dict "to" "broker" "ports" (list 5558) "from" (list "servidor"))
  (dict "to" "proxy" "ports" (list 5555) "from" (list "servidor"))
  (dict "to" "proxy" "ports" (list 5556) "from" $clients "others" .Values.networkPolicy.clients)
  (dict "to" "referencia" "ports" (list 5560) "from" (list "servidor"))
  (dict "to" "servidor" "ports" (list 5570 5571) "from" (list "servidor"))
  (dict "to" "servidor" "ports" (list 5570) "from" (list "drill" "test" "members" "archive"))
}}
{{- $components := list "broker" "proxy" "gateway" "referencia" "servidor" "cliente" "cliente-automatico" "drill" "test" "members" "repair" "keys" "backup" "archive" }}
{{- if .Values.calls.enabled }}
{{- $components = append $components "calls" }}
{{- $edges = append $edges (dict "to" "calls" "ports" (list 7880) "from" (list "gateway" "servidor")) }}
{{- end }}
{{- $resolving := list "servidor" "cliente" "cliente-automatico" "gateway" "drill" "test" "members" "backup" "archive" }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "papo.metadata" (dict "root" . "component" "servidor" "name" (include "papo.fullname" .)) | nindent 2 }}
spec:
  # Every pod of this release: nothing in, nothing out.
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: {{ .Release.Name }}
  policyTypes: [Ingress, Egress]
  {{- with .Values.networkPolicy.metrics }}
  ingress:
    - from:
        {{- toYaml . | nindent 8 }}
      ports:
        - { protocol: TCP, port: 9100 }
  {{- end }}
{{- range $component := $components }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "papo.metadata" (dict "root" $ "component" $component) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "papo.selectorLabels" (dict "root" $ "component" $component) | nindent 6 }}
  policyTypes: [Ingress, Egress]
  {{- $in := list }}
  {{- $out := list }}
  {{- range $edges }}
  {{- if eq .to $component }}{{ $in = append $in . }}{{ end }}
  {{- if has $component .from }}{{ $out = append $out . }}{{ end }}
  {{- end }}
  {{- if eq $component "gateway" }}
  ingress:
    - ports:
        {{- include "papo.ports" (list 8080) | trim | nindent 8 }}
      {{- with $.Values.networkPolicy.browsers }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
  {{- end }}
  {{- with $in }}
  ingress:
    {{- range . }}
    - from:
        {{- include "papo.peers" (dict "root" $ "components" .from) | trim | nindent 8 }}
        {{- with .others }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        {{- include "papo.ports" .ports | trim | nindent 8 }}
    {{- end }}
    {{- if eq $component "calls" }}
    # Sound and video come straight from browsers, and not through an Ingress.
    - ports:
        - { protocol: UDP, port: {{ int $.Values.calls.port }} }
        - { protocol: TCP, port: {{ int $.Values.calls.port }} }
    {{- end }}
  {{- end }}
  {{- $asksKubernetes := has $component (list "drill" "repair" "keys") }}
  {{- if or $out (has $component $resolving) $asksKubernetes }}
  egress:
    {{- range $out }}
    - to:
        {{- include "papo.peers" (dict "root" $ "components" (list .to)) | trim | nindent 8 }}
      ports:
        {{- include "papo.ports" .ports | trim | nindent 8 }}
    {{- end }}
    {{- if has $component $resolving }}
    # DNS.
    - ports:
        {{- range $.Values.networkPolicy.dnsPorts }}
        - { protocol: UDP, port: {{ . }} }
        - { protocol: TCP, port: {{ . }} }
        {{- end }}
      {{- with $.Values.networkPolicy.dns }}
      to:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
    {{- if and (eq $component "servidor") $.Values.push.enabled }}
    {{- if $.Values.push.egress.public }}
    # Web Push. Users name the push services, so private and link-local addresses stay out of reach.
    - to:
        {{- include "papo.publicAddresses" . | nindent 8 }}
        {{- if $.Values.push.egress.ipv6 }}
        - ipBlock:
            cidr: 2000::/3
        {{- end }}
      ports:
        {{- include "papo.ports" (list 443) | trim | nindent 8 }}
    {{- end }}
    {{- with $.Values.push.egress.extra }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    {{- end }}
    {{- if and (eq $component "servidor") $.Values.mail.smtpUrl }}
    # The mail server.
    {{- include "papo.mail.egress" $.Values.mail | nindent 4 }}
    {{- end }}
    {{- if and (eq $component "gateway") $.Values.gateway.linkPreviews }}
    # Previews. Users write the links, so private and link-local addresses stay out of reach.
    - to:
        {{- include "papo.publicAddresses" . | nindent 8 }}
      ports:
        {{- include "papo.ports" (list 80 443) | trim | nindent 8 }}
    {{- with $.Values.gateway.linkPreviewEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    {{- end }}
    {{- if and (eq $component "gateway") $.Values.oidc.issuer }}
    # The provider of single sign-on.
    {{- include "papo.oidc.egress" $.Values.oidc | nindent 4 }}
    {{- end }}
    {{- if and (eq $component "servidor") $.Values.files.bucket }}
    # The bucket for files.
    {{- include "papo.s3.egress" $.Values.s3 | nindent 4 }}
    {{- end }}
    {{- if and (eq $component "backup") $.Values.backup.enabled $.Values.backup.bucket }}
    # The bucket for backups.
    {{- include "papo.s3.egress" (include "papo.s3.ofBackup" $ | fromYaml) | nindent 4 }}
    {{- end }}
    {{- with get (dict "archive" "archive" "servidor" "restore") $component }}
    {{- $location := include (printf "papo.%s.location" .) $ | fromYaml }}
    {{- if and (index $.Values .).enabled $location.bucket }}
    # The archive's bucket.
    {{- include "papo.s3.egress" $location.s3 | nindent 4 }}
    {{- end }}
    {{- end }}
    {{- if $asksKubernetes }}
    # The API server, wherever it is.
    - ports:
        {{- include "papo.ports" $.Values.networkPolicy.apiServerPorts | trim | nindent 8 }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
