{{- /* E-mail: the servidores' variables, their files, their way to the mail server, and the values that are refused. The first three take `mail`. */ -}}
{{- define "papo.mail.env" -}}
{{- if .smtpUrl -}}
{{- $all := dict "SMTP_URL" .smtpUrl "MAIL_FROM" .from "MAIL_AFTER" .after "SMTP_PASSWORD_FILE" (and .existingSecret "/mail/password")
  "MAIL_PER_MINUTE" (kindIs "invalid" .perMinute | ternary "" (int .perMinute | toString))
  "SMTP_OAUTH_TOKEN_URL" .oauth.tokenUrl "SMTP_OAUTH_CLIENT_ID" .oauth.clientId "SMTP_OAUTH_SCOPE" .oauth.scope
  "SMTP_OAUTH_CLIENT_SECRET_FILE" (and .oauth.existingSecret "/mail/client-secret")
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
{{- if and .smtpUrl (or .existingSecret .oauth.existingSecret $ca) -}}
- name: mail
  projected:
    defaultMode: 0440
    sources:
      {{- if .existingSecret }}
      - secret: { name: {{ .existingSecret | quote }}, items: [{ key: {{ .secretKey | quote }}, path: password }] }
      {{- end }}
      {{- if .oauth.existingSecret }}
      - secret: { name: {{ .oauth.existingSecret | quote }}, items: [{ key: {{ .oauth.secretKey | quote }}, path: client-secret }] }
      {{- end }}
      {{- if $ca }}
      - {{ .ca.existingSecret | empty | ternary "configMap" "secret" }}: { name: {{ quote $ca }}, items: [{ key: {{ .ca.key | quote }}, path: ca.crt }] }
      {{- end }}
{{- end -}}
{{- end -}}

{{- /* The egress rules. `urlParse` would print a malformed URL with its password. */ -}}
{{- define "papo.mail.egress" -}}
{{- $port := splitList "?" .smtpUrl | first | trimSuffix "/" | regexFind ":[0-9]+$" | trimPrefix ":" | default (hasPrefix "smtps:" .smtpUrl | ternary "465" "587") -}}
{{- include "papo.mail.rule" (dict "egress" .egress "port" $port) }}
{{- if .oauth.tokenUrl }}
{{- $port = regexFind "^https://[^/?]+" .oauth.tokenUrl | regexFind ":[0-9]+$" | trimPrefix ":" | default "443" }}
{{ include "papo.mail.rule" (dict "egress" .oauth.egress "port" $port) }}
{{- end }}
{{- end -}}

{{- define "papo.mail.rule" -}}
- ports:
    {{- include "papo.ports" (.egress.ports | default (list .port)) | trim | nindent 4 }}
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
{{- if or .oauth.tokenUrl .oauth.clientId .oauth.existingSecret .oauth.scope -}}
{{- include "papo.checkMailOAuth" . -}}
{{- else if eq (contains "@" .smtpUrl) (empty .existingSecret) -}}
{{- fail "mail.smtpUrl names the user (smtp://USER@HOST), and mail.existingSecret holds the password: give both, or neither." -}}
{{- end -}}
{{- if and .existingSecret (hasSuffix "?tls=off" .smtpUrl) -}}
{{- fail "mail.smtpUrl would send the password unencrypted: remove ?tls=off." -}}
{{- end -}}
{{- if not .from -}}
{{- fail "mail.from is empty: name the sender of mails, such as papo@example.org." -}}
{{- end -}}
{{- if not (or $.Values.files.pageUrl (include "papo.pageUrl" $)) -}}
{{- fail "mails link to the web app, whose address is unknown: set files.pageUrl, or gateway.host with an Ingress, an HTTPRoute or a load balancer." -}}
{{- end -}}
{{- if and .ca.existingSecret .ca.existingConfigMap -}}
{{- fail "mail.ca has existingSecret and existingConfigMap: give one of them." -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- define "papo.checkMailOAuth" -}}
{{- if not (and .oauth.tokenUrl .oauth.clientId .oauth.existingSecret) -}}
{{- fail "mail.oauth needs tokenUrl, clientId and existingSecret: give all three." -}}
{{- end -}}
{{- if not (regexMatch `^https://[^\s/?#@]+(/\S*)?$` .oauth.tokenUrl) -}}
{{- fail "mail.oauth.tokenUrl is not a URL such as https://login.microsoftonline.com/TENANT/oauth2/v2.0/token." -}}
{{- end -}}
{{- if .existingSecret -}}
{{- fail "mail.existingSecret holds a password, which mail.oauth replaces: give one of them." -}}
{{- end -}}
{{- if not (contains "@" .smtpUrl) -}}
{{- fail "mail.smtpUrl names no mailbox for mail.oauth: write smtp://papo@example.org@HOST." -}}
{{- end -}}
{{- if hasSuffix "?tls=off" .smtpUrl -}}
{{- fail "mail.smtpUrl would send the OAuth token unencrypted: remove ?tls=off." -}}
{{- end -}}
{{- end -}}
