{{- /*
Refuses an upgrade that would stop a working chat. It is a template and not a hook: it needs no image, a refusal leaves no failed revision,
and a rollback, which renders nothing, never meets it. Takes a dict of root, and the image and checksum of the servidores' new pod.
*/ -}}
{{- define "papo.checkUpgrade" -}}
{{- $root := .root -}}
{{- $live := lookup "apps/v1" "StatefulSet" $root.Release.Namespace (include "papo.name" (dict "root" $root "component" "servidor")) -}}
{{- if and (dig "spec" "replicas" 0 $live) (include "papo.hasKeys" $live) (not $root.Values.upgrade.force) -}}
{{- $sameValues := eq .checksum (dig "metadata" "annotations" "papo/pod-checksum" "" $live) -}}
{{- $sameImage := eq .image (first $live.spec.template.spec.containers).image -}}
{{- if not (and $sameValues $sameImage) -}}
{{- include "papo.checkMajority" (dict "root" $root "live" $live) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- /*
Kubernetes replaces pods from the last to the first, even while an earlier one is down. That takes the majority away if none is to spare.
Not refused: the majority is gone already; the last pod is down, so that it is replaced first; a rollout is stuck at a pod that it made.
Takes a dict of root and the live StatefulSet.
*/ -}}
{{- define "papo.checkMajority" -}}
{{- $count := min .live.spec.replicas .root.Values.servidor.replicas -}}
{{- $names := include "papo.servidores" (dict "root" .root "count" $count) | splitList "," -}}
{{- $newest := dig "status" "updateRevision" "" .live -}}
{{- $rolling := ne $newest (dig "status" "currentRevision" "" .live) -}}
{{- $down := list -}}
{{- $stuck := false -}}
{{- range $name := $names -}}
{{- $pod := lookup "v1" "Pod" $.root.Release.Namespace $name -}}
{{- if not (include "papo.isReady" $pod) -}}
{{- $down = append $down $name -}}
{{- $stuck = or $stuck (and $rolling (eq $newest (dig "metadata" "labels" "controller-revision-hash" "" $pod))) -}}
{{- end -}}
{{- end -}}
{{- $spare := sub (div (sub $count 1) 2) (len $down) -}}
{{- if and $down (eq $spare 0) (not (has (last $names) $down)) (not $stuck) -}}
{{- $who := printf "%s %s" (join " and " $down) (ternary "is" "are" (eq (len $down) 1)) -}}
{{- fail (printf "%s not ready, and this upgrade would restart %s: the chat would lose its majority. Repair that first (docs/runbooks/PapoNoServidorToSpare.md), or accept a pause with --set upgrade.force=true." $who (last $names)) -}}
{{- end -}}
{{- end -}}

{{- /* Whether a pod exists, is ready, and is not being deleted. */ -}}
{{- define "papo.isReady" -}}
{{- if not (dig "metadata" "deletionTimestamp" "" .) -}}
{{- range dig "status" "conditions" list . -}}
{{- if and (eq .type "Ready") (eq .status "True") }}yes{{ end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- /* Whether the pods of a StatefulSet get keys. Only those of release 3e71388 do not, and their upgrade always pauses the chat. */ -}}
{{- define "papo.hasKeys" -}}
{{- range .spec.template.spec.volumes -}}
{{- if eq .name "keys" }}yes{{ end -}}
{{- end -}}
{{- end -}}
