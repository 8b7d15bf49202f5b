{{- include "papo.defaults" . -}}
{{- /*
The voters are in the log of the chat itself, and pods must not go while they vote: a Job tells the servidores before anything is
changed. Before an upgrade it is there only where it is needed: where the numbers differ, or where the last upgrade failed, which may
have been after its Job had done its part. A rollback and a sync of Argo CD look at no cluster when their manifests are made, so there it is
always there, and does nothing where nothing is to be done.
*/ -}}
{{- define "papo.members.own" -}}
program: sh
credential: operators
# Hooks run before the release's own account is made, and in a rollback it may have another name.
{{- if .root.Values.serviceAccount.create }}
serviceAccount: default
{{- end }}
# An install whose keys could not be made is mended by an upgrade, which makes them after this.
startsWithoutKeys: true
args:
  - -c
  - {{ .root.Files.Get "hooks/members.sh" | toJson }}
  # Called so in its messages. Further arguments are those of `papo members set`.
  - members
settings: false
restartPolicy: Never
stopSeconds: 5
env:
  - { name: NAMES, value: {{ include "papo.genesis" .root | quote }} }
  # As it was before this upgrade or rollback: hooks run before anything is changed.
  - { name: INSTALLED, valueFrom: { configMapKeyRef: { name: {{ include "papo.genesisName" .root }}, key: names, optional: true } } }
  - { name: FROM, value: "{{ include "papo.name" (dict "root" .root "component" "servidor") }}:5570" }
  - { name: TIMEOUT, value: {{ .root.Values.members.timeoutSeconds | quote }} }
  - { name: BRIEFLY, value: {{ min 15 .root.Values.members.timeoutSeconds | quote }} }
  - { name: TAKE_BACK, value: {{ include "papo.members.takeBackSeconds" . | quote }} }
  {{- with .running }}
  - { name: RUNNING, value: {{ include "papo.servidores" (dict "root" $.root "count" .) | quote }} }
  {{- end }}
{{- end -}}

{{- /* Seconds in which what did not come true is taken back. */ -}}
{{- define "papo.members.takeBackSeconds" -}}30{{- end -}}

{{- define "papo.members.job" -}}
{{- $root := .root -}}
{{- $members := dict "root" $root "component" "members" "values" $root.Values.members -}}
{{- $own := include "papo.members.own" . | fromYaml -}}
{{- $hook := dict "helm.sh/hook" .events "helm.sh/hook-weight" "0" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" -}}
apiVersion: batch/v1
kind: Job
metadata:
  # One that failed stays, so that its log can be read, until the next.
  {{- include "papo.metadata" (merge (dict "name" .name "annotations" $hook) $members) | nindent 2 }}
spec:
  # It tries again by itself for as long as it may.
  backoffLimit: 0
  # What it may take, and a minute for its pod to start.
  activeDeadlineSeconds: {{ add $root.Values.members.timeoutSeconds (include "papo.members.takeBackSeconds" .) 60 }}
  podFailurePolicy:
    rules:
      # Its node was drained, or the like: that says nothing about the chat.
      - action: Ignore
        onPodConditions: [{ type: DisruptionTarget, status: "True" }]
  template:
    {{- include "papo.pod" (merge (dict "own" $own) $members) | nindent 4 }}
{{- end -}}

{{- /* What the cluster shows, as a dict: `running` servidores where that is another number than the values say, and whether the
       servidores should be `told`. Nothing is seen by `helm template`; and of none that run, nobody could be told. */ -}}
{{- define "papo.members.seen" -}}
{{- $live := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "papo.name" (dict "root" . "component" "servidor")) -}}
{{- $running := int (dig "spec" "replicas" 0 $live) -}}
{{- $known := dig "data" "names" "" (lookup "v1" "ConfigMap" .Release.Namespace (include "papo.genesisName" .)) -}}
{{- $differ := ne $running (int .Values.servidor.replicas) -}}
{{- $written := and $known (ne $known (include "papo.genesis" .)) -}}
{{- if $running -}}
{{- if $differ }}running: {{ $running }}{{ end }}
told: {{ or $differ $written (eq (include "papo.members.failed" .) "yes") | ternary true false }}
{{- end -}}
{{- end -}}

{{- /* Whether the last upgrade or rollback of this release failed, as Helm has written down in a Secret (or, if told so, in a
       ConfigMap). */ -}}
{{- define "papo.members.failed" -}}
{{- $last := printf "sh.helm.release.v1.%s.v%d" .Release.Name (sub .Release.Revision 1) -}}
{{- range list "Secret" "ConfigMap" -}}
{{- if eq (dig "metadata" "labels" "status" "" (lookup "v1" . $.Release.Namespace $last)) "failed" }}yes{{ end -}}
{{- end -}}
{{- end -}}

{{- if and (ne .Values.members.hook "never") (include "papo.runsHooks" .) }}
{{- $name := include "papo.name" (dict "root" . "component" "members") }}
{{- $seen := include "papo.members.seen" . | fromYaml }}
{{- if or $seen.told (eq .Values.members.hook "always") (include "papo.mayBeSync" .) }}
{{ include "papo.members.job" (dict "root" . "name" (printf "%s-upgrade" $name) "events" "pre-upgrade" "running" $seen.running) }}
---
{{- end }}
{{ include "papo.members.job" (dict "root" . "name" (printf "%s-rollback" $name) "events" "pre-rollback") }}
{{- end }}
