{{- /* E-mail: the servidores' variables, their files, their way to the mail server, and the values that are refused. The first three take `mail`. */ -}}
{{- define "papo.mail.env" -}}
{{- if .smtpUrl -}}
{{- $all := dict "SMTP_URL" .smtpUrl "MAIL_FROM" .from "MAIL_AFTER" .after "SMTP_PASSWORD_FILE" (and .existingSecret "/mail/password")
  "SMTP_CA_FILE" (and (or .ca.existingSecret .ca.existingConfigMap) "/mail/ca.crt") -}}
{{- range $name, $value := $all }}
{{- if $value }}
- { name: PAPO_{{ $name }}, value: {{ $value | quote }} }
{{- end }}
{{- end }}
{{- end -}}
{{- end -}}

{{- /* The volume for /mail, if there is anything in it. Only the named keys are mounted. */ -}}
{{- define "papo.mail.volume" -}}
{{- $ca := or .ca.existingSecret .ca.existingConfigMap -}}
{{- if and .smtpUrl (or .existingSecret $ca) -}}
- name: mail
  projected:
    defaultMode: 0440
    sources:
      {{- if .existingSecret }}
      - secret: { name: {{ .existingSecret | quote }}, items: [{ key: {{ .secretKey | quote }}, path: password }] }
      {{- end }}
      {{- if $ca }}
      - {{ .ca.existingSecret | empty | ternary "configMap" "secret" }}: { name: {{ quote $ca }}, items: [{ key: {{ .ca.key | quote }}, path: ca.crt }] }
      {{- end }}
{{- end -}}
{{- end -}}

{{- /* An egress rule. `urlParse` would print a malformed URL with its password. */ -}}
{{- define "papo.mail.egress" -}}
{{- $port := splitList "?" .smtpUrl | first | trimSuffix "/" | regexFind ":[0-9]+$" | trimPrefix ":" | default (hasPrefix "smtps:" .smtpUrl | ternary "465" "587") -}}
- ports:
    {{- include "papo.ports" (.egress.ports | default (list $port)) | trim | nindent 4 }}
  {{- with .egress.to }}
  to:
    {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end -}}

{{- /* The schema has no pattern for smtpUrl, because Helm would print a refused value with its password. */ -}}
{{- define "papo.checkMail" -}}
{{- with .Values.mail -}}
{{- if .smtpUrl -}}
{{- if regexMatch "://.*:.*@" .smtpUrl -}}
{{- fail "mail.smtpUrl has a password, which everybody who may list pods could read: put it in a Secret, and name that in mail.existingSecret." -}}
{{- end -}}
{{- if not (regexMatch `^(smtp://[^\s/?#]+/?(\?tls=(off|required))?|smtps://[^\s/?#]+/?)$` .smtpUrl) -}}
{{- fail "mail.smtpUrl is not a URL such as smtp://USER@HOST:587, smtps://USER@HOST:465 or smtp://HOST:25?tls=off." -}}
{{- end -}}
{{- if eq (contains "@" .smtpUrl) (empty .existingSecret) -}}
{{- fail "mail.smtpUrl names the user (smtp://USER@HOST), and mail.existingSecret holds the password: give both, or neither." -}}
{{- end -}}
{{- if and .existingSecret (hasSuffix "?tls=off" .smtpUrl) -}}
{{- fail "mail.smtpUrl would send the password unencrypted: remove ?tls=off." -}}
{{- end -}}
{{- if not .from -}}
{{- fail "mail.from is empty: name the sender of mails, such as papo@example.org." -}}
{{- end -}}
{{- if not (or $.Values.files.pageUrl (include "papo.pageUrl" $)) -}}
{{- fail "mails link to the page, whose address is unknown: set files.pageUrl, or gateway.host with an Ingress, an HTTPRoute or a load balancer." -}}
{{- end -}}
{{- if and .ca.existingSecret .ca.existingConfigMap -}}
{{- fail "mail.ca has existingSecret and existingConfigMap: give one of them." -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
