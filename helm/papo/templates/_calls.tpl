{{- /* The Secret that Papo shares with LiveKit. */ -}}
{{- define "papo.calls.secretName" -}}
{{- .Values.calls.existingSecret | default (include "papo.name" (dict "root" . "component" "call-keys")) -}}
{{- end -}}

{{- /* How gateways and servidores reach LiveKit. */ -}}
{{- define "papo.calls.env" -}}
- { name: PAPO_LIVEKIT_URL, value: "http://{{ include "papo.fullname" . }}-calls:7880" }
- { name: PAPO_LIVEKIT_SECRET_FILE, value: /calls/secret }
{{- end -}}

{{- define "papo.calls.volume" -}}
- name: calls
  secret:
    secretName: {{ include "papo.calls.secretName" . | quote }}
    defaultMode: 0440
    items: [{ key: secret, path: secret }]
{{- end -}}

{{- /* The same as `papo call-config` writes. An init container could run that, but then each new image of Papo would restart LiveKit. */ -}}
{{- define "papo.calls.config" -}}
port: 7880
logging: { level: warn }
room: { auto_create: true }
rtc:
  udp_port: {{ int .port }}
  tcp_port: {{ int .port }}
  node_ip: {{ quote .address }}
  use_external_ip: false
  # With an empty list, LiveKit gives browsers the servers of third parties.
  stun_servers: ["127.0.0.1:3478"]
{{- end -}}

{{- define "papo.checkCalls" -}}
{{- with .Values.calls -}}
{{- if .enabled -}}
{{- if not .address -}}
{{- fail "calls.enabled needs calls.address: the IP address of a node or a load balancer that browsers reach." -}}
{{- end -}}
{{- $byte := "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])" -}}
{{- $isIPv4 := regexMatch (printf `^(%s\.){3}%s$` $byte $byte) .address -}}
{{- $isIPv6 := regexMatch "^([0-9a-fA-F]{0,4}:){2,7}[0-9a-fA-F]{0,4}$" .address -}}
{{- if or (not (or $isIPv4 $isIPv6)) (has .address (list "0.0.0.0" "::")) -}}
{{- fail (printf "calls.address is %s: it must be an IP address that browsers reach, without a name or a port." .address) -}}
{{- end -}}
{{- if eq (int .port) 7880 -}}
{{- fail "calls.port is 7880, which is the port of LiveKit's API: choose another one." -}}
{{- end -}}
{{- if not (and .image .image.repository .image.tag) -}}
{{- fail "calls.image needs a repository and a tag: Papo's own image has no LiveKit." -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
