{{- /* What the schema cannot say: values that are right one by one, and unsafe together. Each is refused with one sentence. */ -}}
{{- define "papo.checks" -}}
{{- include "papo.checkQuorum" . -}}
{{- include "papo.checkStopping" . -}}
{{- include "papo.checkSettings" . -}}
{{- include "papo.checkEnvironment" . -}}
{{- include "papo.checkSwitches" . -}}
{{- include "papo.checkOidc" . -}}
{{- include "papo.checkCalls" . -}}
{{- include "papo.checkMail" . -}}
{{- include "papo.checkArchive" . -}}
{{- include "papo.checkS3" . -}}
{{- include "papo.checkInstalled" . -}}
{{- include "papo.checkClaimOfCliente" . -}}
{{- end -}}

{{- /* How many servidores may be gone at once. */ -}}
{{- define "papo.minority" -}}
{{- div (sub (int .Values.servidor.replicas) 1) 2 -}}
{{- end -}}

{{- define "papo.checkQuorum" -}}
{{- $replicas := int .Values.servidor.replicas -}}
{{- if not (mod $replicas 2) -}}
{{- fail (printf "servidor.replicas is %d: an even number survives no more failures than %d do, and costs more; take %d or %d." $replicas (sub $replicas 1) (sub $replicas 1) (add $replicas 1)) -}}
{{- end -}}
{{- $allowed := .Values.servidor.podDisruptionBudget.maxUnavailable -}}
{{- $minority := int (include "papo.minority" .) -}}
{{- if and (not (kindIs "invalid" $allowed)) (gt (int $allowed) $minority) -}}
{{- fail (printf "servidor.podDisruptionBudget.maxUnavailable is %d: of %d servidores at most %d may be taken away at once, or no majority is left." (int $allowed) $replicas $minority) -}}
{{- end -}}
{{- end -}}

{{- /* How long a component may take to stop, in seconds: the pause before the signal, the drain, and some to spare. Brokers and
       servidores are told how long they may drain. A proxy hands on what has arrived, and the referencia has nothing to finish: both
       take no time worth counting. A bot reads the history once more and holds it against its ledger, for 24 s at most.
       Takes a dict of root and key, which is what the component is called in the values. */ -}}
{{- define "papo.stopSeconds" -}}
{{- $values := index .root.Values .key -}}
{{- $drain := ternary 24 (int $values.graceSeconds) (eq .key "clienteAutomatico") -}}
{{- add (int $values.preStopSeconds) $drain 5 -}}
{{- end -}}

{{- /* Some seconds pass before a pod is told to stop. (API servers before 1.33 refuse a pause of none.) */ -}}
{{- define "papo.lifecycle" -}}
{{- with .preStopSeconds -}}
lifecycle: { preStop: { sleep: { seconds: {{ . }} } } }
{{- end -}}
{{- end -}}

{{- define "papo.checkStopping" -}}
{{- range $key := list "broker" "proxy" "gateway" "referencia" "servidor" "clienteAutomatico" -}}
{{- $values := index $.Values $key -}}
{{- $needed := int (include "papo.stopSeconds" (dict "root" $ "key" $key)) -}}
{{- $given := $values.terminationGracePeriodSeconds -}}
{{- if and (not (kindIs "invalid" $given)) (lt (int $given) $needed) -}}
{{- $parts := list -}}
{{- range $part := list "preStopSeconds" "graceSeconds" -}}
{{- if hasKey $values $part -}}{{- $parts = append $parts (printf "%s.%s" $key $part) -}}{{- end -}}
{{- end -}}
{{- $made := ternary (printf " (%s + 5)" (join " + " $parts)) "" (gt (len $parts) 0) -}}
{{- fail (printf "%s.terminationGracePeriodSeconds is %d: stopping may take %d s%s, and would be cut short." $key (int $given) $needed $made) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- define "papo.checkSettings" -}}
{{- range $key := list "broker" "proxy" "gateway" "referencia" "servidor" "cliente" "clienteAutomatico" -}}
{{- $values := index $.Values $key -}}
{{- if and $values.existingConfigMap $values.existingSecret -}}
{{- fail (printf "%s.existingConfigMap and %s.existingSecret both name the settings file: give one of them." $key $key) -}}
{{- end -}}
{{- with $values.existingConfigMap | default $values.existingSecret -}}
{{- if $values.settings -}}
{{- fail (printf "%s.settings would be ignored, since the settings file is that of %s: write them there." $key .) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- /* Variables that wire the services together are the chart's; a second one of the same name would win, silently. */ -}}
{{- define "papo.checkEnvironment" -}}
{{- $ours := list "PAPO_NAME" "PAPO_DATA" "PAPO_ADVERTISE" "PAPO_GENESIS" "PAPO_PEERS" "PAPO_REFERENCIA" "PAPO_GRACE" "PAPO_LISTEN" "PAPO_HTTP" "PAPO_BROKER" "PAPO_PROXY" "PAPO_SERVIDOR" "PAPO_STATE" "PAPO_DRILL_CUT" "PAPO_CONFIG" "PAPO_KEYS" "PAPO_MODE" "PAPO_BEHIND_PROXY" "PAPO_CERTIFICATE" "PAPO_CERTIFICATE_KEY" "PAPO_PROXY_HOPS" "PAPO_LOGINS_PER_ADDRESS" "PAPO_HTTPS_ONLY" "PAPO_CALL_URL" "PAPO_PUSH" "PAPO_PUSH_CONTACT" "PAPO_PUSH_DELAY" "PAPO_PUSH_ALLOW" "PAPO_MAX_FILE_SIZE" "PAPO_ACCOUNT_FILE_QUOTA" "PAPO_CHAT_FILE_QUOTA" "PAPO_ACCOUNT_DISK_QUOTA" "PAPO_ACCOUNT_MEMORY_QUOTA" "PAPO_ACCOUNT_WRITE_QUOTA" "PAPO_MESSAGE_RESERVE" "PAPO_UPLOAD_EXPIRY" "PAPO_PAGE_URL" "PAPO_FILES_BUCKET" "PAPO_SMTP_URL" "PAPO_MAIL_FROM" "PAPO_MAIL_AFTER" "PAPO_LINK_PREVIEWS" "PAPO_LINK_PREVIEW_HOSTS" "PAPO_LINK_PREVIEW_EXCLUDED_HOSTS" "PAPO_MAIL_PER_MINUTE" "PAPO_SMTP_OAUTH_TOKEN_URL" "PAPO_SMTP_OAUTH_CLIENT_ID" "PAPO_SMTP_OAUTH_SCOPE" -}}
{{- if .Values.calls.enabled -}}
{{- $ours = concat $ours (list "PAPO_LIVEKIT_URL" "PAPO_LIVEKIT_SECRET_FILE" "PAPO_CALL_ADDRESS" "PAPO_CALL_PORT" "LIVEKIT_CONFIG" "LIVEKIT_KEYS") -}}
{{- end -}}
{{- range $key := list "all" "broker" "proxy" "gateway" "referencia" "servidor" "cliente" "clienteAutomatico" "members" "repair" "keys" "drill" "backup" "archive" "calls" -}}
{{- range (index $.Values $key).extraEnv -}}
{{- if has .name $ours -}}
{{- fail (printf "%s.extraEnv sets %s, which the chart computes." $key .name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- define "papo.checkSwitches" -}}
{{- with .Values -}}
{{- if and .drill.nodes.enabled (not .drill.enabled) -}}
{{- fail "drill.nodes.enabled gives rights over nodes to a drill that is not there: set drill.enabled too, or neither." -}}
{{- end -}}
{{- if and .metrics.podMonitor.enabled .metrics.serviceMonitor.enabled -}}
{{- fail "metrics.podMonitor and metrics.serviceMonitor are both enabled: every number would be collected twice." -}}
{{- end -}}
{{- if and (or .metrics.podMonitor.enabled .metrics.serviceMonitor.enabled) .networkPolicy.enabled (not .networkPolicy.metrics) -}}
{{- fail "metrics are to be collected, but networkPolicy.metrics lets nobody in who could: say where Prometheus runs." -}}
{{- end -}}
{{- if and .tests.stranger.enabled (not .networkPolicy.enabled) -}}
{{- fail "tests.stranger.enabled tests what networkPolicy.enabled=false leaves out: nobody would be refused." -}}
{{- end -}}
{{- with .gateway -}}
{{- if and (or .ingress.enabled .httpRoute.enabled .issuer) (not .host) -}}
{{- fail "gateway.host is empty, and an Ingress, an HTTPRoute or a certificate is for a name: say by which one people reach the web app." -}}
{{- end -}}
{{- /* Arguments and a settings file of the operator's own may name a proxy, too. */ -}}
{{- $mayHaveProxy := or .ingress.enabled .httpRoute.enabled (get (.settings | default dict) "behind-proxy") .extraArgs .existingConfigMap .existingSecret -}}
{{- if and (gt (int .proxyHops) 1) (not $mayHaveProxy) -}}
{{- fail "gateway.proxyHops counts proxies, but there is none: enable gateway.ingress or gateway.httpRoute, or set gateway.settings.behind-proxy." -}}
{{- end -}}
{{- if and .httpsOnly (not (or $mayHaveProxy .tlsSecret)) -}}
{{- fail "gateway.httpsOnly needs HTTPS: set gateway.tlsSecret, enable gateway.ingress or gateway.httpRoute, or set gateway.settings.behind-proxy." -}}
{{- end -}}
{{- if and .issuer (not .tlsSecret) -}}
{{- fail "gateway.issuer makes a certificate, but gateway.tlsSecret does not say in which Secret." -}}
{{- end -}}
{{- if and .httpRoute.enabled (not .httpRoute.parentRefs) -}}
{{- fail "gateway.httpRoute.parentRefs is empty: say to which Gateway the route belongs." -}}
{{- end -}}
{{- end -}}
{{- with .servidor.persistence -}}
{{- if and (not .enabled) (eq .medium "Memory") (not .sizeLimit) -}}
{{- fail "servidor.persistence.medium is Memory without a sizeLimit: the log would grow until the container is killed for its memory." -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- /* What an installed release, or the disks of an earlier one, say of themselves. Nothing is found by `helm template`, nor by
       tools that only render. */ -}}
{{- define "papo.checkInstalled" -}}
{{- $name := include "papo.name" (dict "root" . "component" "servidor") -}}
{{- $live := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- if $live -}}
{{- $running := int (dig "spec" "replicas" 1 $live) -}}
{{- $wanted := int .Values.servidor.replicas -}}
{{- $known := dig "data" "names" "" (lookup "v1" "ConfigMap" .Release.Namespace (include "papo.genesisName" .)) -}}
{{- if and $running (ne $running $wanted) (not $known) -}}
{{- fail (printf "servidor.replicas is %d, but %d run that an earlier version of this chart has installed, which cannot change their number: upgrade with servidor.replicas=%d first." $wanted $running $running) -}}
{{- end -}}
{{- if and (not $running) $known (ne $known (include "papo.genesis" .)) -}}
{{- $had := len (splitList "," $known) -}}
{{- fail (printf "servidor.replicas is %d, but no servidor runs that could be told: start the %d that there were first (servidor.replicas=%d), then change their number." $wanted $had $had) -}}
{{- end -}}
{{- $data := dig "metadata" "annotations" "papo/data" "" $live -}}
{{- if and $data (ne $data (include "papo.data" .)) -}}
{{- fail (printf "servidor.persistence says %q, but this release was installed with %q: it cannot be changed after install." (include "papo.data" .) $data) -}}
{{- end -}}
{{- else if .Values.servidor.persistence.enabled -}}
{{- $surplus := list -}}
{{- $had := 0 -}}
{{- range $number := untilStep (int .Values.servidor.replicas) 7 1 -}}
{{- if lookup "v1" "PersistentVolumeClaim" $.Release.Namespace (printf "data-%s-%d" $name $number) -}}
{{- $surplus = append $surplus (printf "data-%s-%d" $name $number) -}}
{{- $had = add $number 1 (mod $number 2) -}}
{{- end -}}
{{- end -}}
{{- if $surplus -}}
{{- fail (printf `servidor.replicas is %d, but an earlier install left the claims of more servidores, which may hold messages.
To go on with that chat, install with:
  --set servidor.replicas=%d
If it had shrunk to %d before it was uninstalled, delete the unused claims:
  kubectl -n %s delete pvc %s
To start an empty chat, and delete all messages for good:
  kubectl -n %s delete pvc -l app.kubernetes.io/instance=%s` (int .Values.servidor.replicas) $had (int .Values.servidor.replicas) .Release.Namespace (join " " $surplus) .Release.Namespace .Release.Name) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- /* What the claim template is made of, and whether there is one. */ -}}
{{- define "papo.data" -}}
{{- with .Values.servidor.persistence -}}
{{- if .enabled -}}
claims of {{ .size }}{{ with .storageClass }} of class {{ . }}{{ end }}
{{- else -}}
no claims
{{- end -}}
{{- end -}}
{{- end -}}

{{- /* The claim of the client: Kubernetes never changes the class of one, nor makes it smaller. (Whether its class can make it larger,
       the API server says.) */ -}}
{{- define "papo.checkClaimOfCliente" -}}
{{- $name := include "papo.name" (dict "root" . "component" "cliente") -}}
{{- with .Values.cliente.persistence -}}
{{- $live := ternary (lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $name) dict .enabled -}}
{{- if $live -}}
{{- $delete := printf "delete the claim and the logins in it: kubectl -n %s delete --ignore-not-found deploy/%s pvc/%s" $.Release.Namespace $name $name -}}
{{- $has := dig "spec" "resources" "requests" "storage" "" $live -}}
{{- if lt (include "papo.bytes" .size | float64) (include "papo.bytes" $has | float64) -}}
{{- fail (printf "cliente.persistence.size is %s, but the claim %s has %s, and cannot become smaller: keep it with --set cliente.persistence.size=%s, or %s" .size $name $has $has $delete) -}}
{{- end -}}
{{- $class := dig "metadata" "annotations" "papo/storage-class" (dig "spec" "storageClassName" "" $live) $live -}}
{{- if and (ne .storageClass $class) (or .storageClass (hasKey (dig "metadata" "annotations" dict $live) "papo/storage-class")) -}}
{{- fail (printf "cliente.persistence.storageClass is %q, but the claim %s was made with %q, which cannot be changed: keep it with --set cliente.persistence.storageClass=%s, or %s" .storageClass $name $class $class $delete) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- /* A quantity of Kubernetes as a number. */ -}}
{{- define "papo.bytes" -}}
{{- $number := regexFind "^[0-9.]+" . -}}
{{- $unit := trimPrefix $number . -}}
{{- $power := index (dict "" 0 "k" 1 "M" 2 "G" 3 "T" 4 "P" 5) (trimSuffix "i" $unit) | default 0 -}}
{{- $factor := ternary 1024.0 1000.0 (hasSuffix "i" $unit) -}}
{{- $bytes := float64 $number -}}
{{- range until (int $power) -}}{{- $bytes = mulf $bytes $factor -}}{{- end -}}
{{- $bytes -}}
{{- end -}}
