{{- include "papo.defaults" . -}}
{{- if .Values.serviceAccount.create }}
# Nothing of the chat talks to the API server: this account has no rights, and no pod gets its token.
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "papo.metadata" (dict "root" . "component" "servidor" "name" (include "papo.serviceAccountName" .) "annotations" .Values.serviceAccount.annotations) | nindent 2 }}
automountServiceAccountToken: false
{{- end }}
