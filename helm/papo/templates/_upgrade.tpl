{{- /*
Refuses an upgrade that would stop a working chat. It is a template and not a hook: it needs no image, a refusal leaves no failed revision,
and a rollback, which renders nothing, never meets it. Takes a dict of root, and the image and checksum of the servidores' new pod.
Where the chart is only rendered, hooks/sync-check.sh takes its place.
*/ -}}
{{- define "papo.checkUpgrade" -}}
{{- $root := .root -}}
{{- $live := lookup "apps/v1" "StatefulSet" $root.Release.Namespace (include "papo.name" (dict "root" $root "component" "servidor")) -}}
{{- /* Helm remembers `finish` from the last release's upgrade, and it would take the rollback of this one away. */ -}}
{{- if and $live (eq (toString $root.Values.upgrade.finish) "true") (ne .image (first $live.spec.template.spec.containers).image) -}}
{{- fail "upgrade.finish is true, so the new image could not be rolled back. Add --set upgrade.finish=false, and finish once the chat works." -}}
{{- end -}}
{{- if include "papo.isGuarded" (dict "root" $root "live" $live) -}}
{{- include "papo.checkRelease" $live -}}
{{- $sameValues := eq .checksum (dig "metadata" "annotations" "papo/pod-checksum" "" $live) -}}
{{- $sameImage := eq .image (first $live.spec.template.spec.containers).image -}}
{{- if not (and $sameValues $sameImage) -}}
{{- include "papo.checkMajority" (dict "root" $root "live" $live) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- /* Whether the upgrade is to be finished. Flux adds a digest to the chart's version, after a plus. */ -}}
{{- define "papo.finishes" -}}
{{- if has (toString .Values.upgrade.finish) (list "true" (splitList "+" .Chart.Version | first)) }}yes{{ end -}}
{{- end -}}

{{- /* Whether an upgrade rolls into a running chat, and is not forced. Takes a dict of root and the live StatefulSet. */ -}}
{{- define "papo.isGuarded" -}}
{{- /* Helm remembers `force`, so it counts only for the upgrade that sets it. */ -}}
{{- $isForced := and .root.Values.upgrade.force (not (dig "metadata" "annotations" "papo/forced" "" .live)) -}}
{{- if and (dig "spec" "replicas" 0 .live) (include "papo.hasKeys" .live) (not $isForced) }}yes{{ end -}}
{{- end -}}

{{- /* The release of a live StatefulSet, if it is known. An image's tag says nothing of its release, so this goes by the chart. */ -}}
{{- define "papo.releaseOf" -}}
{{- dig "metadata" "labels" "helm.sh/chart" "" . | regexFind "[0-9]+[.][0-9]+[.][0-9]+" -}}
{{- end -}}

{{- /*
Whether a Job must try the servidores' image before a guarded upgrade. A newer release must ask the chat for its cluster version. Any other
image must at least start: from Kubernetes 1.37, a rollout that is stuck at one pod also takes each old pod that fails meanwhile.
*/ -}}
{{- define "papo.needsUpgradeCheck" -}}
{{- $root := . -}}
{{- $live := lookup "apps/v1" "StatefulSet" $root.Release.Namespace (include "papo.name" (dict "root" $root "component" "servidor")) -}}
{{- if include "papo.isGuarded" (dict "root" $root "live" $live) -}}
{{- $running := include "papo.releaseOf" $live -}}
{{- $isNewRelease := and $running (semverCompare (print "<" $root.Chart.Version) $running) -}}
{{- $image := include "papo.image" (dict "root" $root "values" $root.Values.servidor) -}}
{{- $isNewImage := ne $image (first $live.spec.template.spec.containers).image -}}
{{- if or $isNewRelease (and $isNewImage (dig "status" "readyReplicas" 0 $live)) }}yes{{ end -}}
{{- end -}}
{{- end -}}

{{- /*
Refuses a roll from a release that is too old, which would stop at its first servidor (crates/status/src/releases.rs). Takes the live
StatefulSet.
*/ -}}
{{- define "papo.checkRelease" -}}
{{- $oldest := "0.5.0" -}}
{{- $running := include "papo.releaseOf" . -}}
{{- if and $running (semverCompare (print "<" $oldest) $running) -}}
{{- fail (printf "The chat runs release %s, and a rolling upgrade works only from %s. Either upgrade to %s first, or stop the chat and repeat this command (CHANGELOG.md). If only the chart is that old, and not the image, use --set upgrade.force=true." $running $oldest $oldest) -}}
{{- end -}}
{{- end -}}

{{- /*
The rule of the majority, for this file and for hooks/sync-check.sh. Its patterns match a text with one letter for each servidor that stays:
`n` is ready and has the newest template, `o` is ready and has an older one, and `-` is down. They apply only if one is down.
*/ -}}
{{- define "papo.majorityRule" -}}
# Kubernetes replaces pods from the last to the first, even while an earlier one is down. That takes the majority away if none is to spare.
# It costs nothing if the majority is gone already, or if the last pod is down and so is replaced first.
risk: "^([on]*-){MINORITY}[on]+$"
# A rollout has stopped halfway, at a pod that it made.
stuck: "o-+n+$"
{{- end -}}

{{- /* Takes a dict of root and the live StatefulSet. Returns nothing, or JSON: `risk`, a sentence, and whether a rollout is `stuck`. */ -}}
{{- define "papo.majorityRisk" -}}
{{- $count := min .live.spec.replicas .root.Values.servidor.replicas -}}
{{- $names := include "papo.servidores" (dict "root" .root "count" $count) | splitList "," -}}
{{- $newest := dig "status" "updateRevision" "" .live -}}
{{- $down := list -}}
{{- $states := "" -}}
{{- range $name := $names -}}
{{- $pod := lookup "v1" "Pod" $.root.Release.Namespace $name -}}
{{- $state := eq (dig "metadata" "labels" "controller-revision-hash" "" $pod) $newest | ternary "n" "o" -}}
{{- if not (include "papo.isReady" $pod) -}}
{{- $down = append $down $name -}}
{{- $state = "-" -}}
{{- end -}}
{{- $states = print $states $state -}}
{{- end -}}
{{- $rule := include "papo.majorityRule" . | fromYaml -}}
{{- if and $down (regexMatch (replace "MINORITY" (div (sub $count 1) 2 | toString) $rule.risk) $states) -}}
{{- $who := printf "%s %s" (join " and " $down) (ternary "is" "are" (eq (len $down) 1)) -}}
{{- $risk := printf "%s not ready, and a change of the servidores restarts %s first" $who (last $names) -}}
{{- dict "stuck" (regexMatch $rule.stuck $states) "risk" $risk | toJson -}}
{{- end -}}
{{- end -}}

{{- /* An upgrade may be the repair of a stuck rollout, so it passes, and the notes warn. Takes the same dict. */ -}}
{{- define "papo.checkMajority" -}}
{{- with include "papo.majorityRisk" . -}}
{{- $found := fromJson . -}}
{{- if not $found.stuck -}}
{{- fail (printf "%s: the chat would lose its majority. Repair that first (docs/troubleshooting.md#paponoservidortospare), or accept a pause with --set upgrade.force=true. If the last upgrade had that value too, first set it to false and change nothing else." $found.risk) -}}
{{- end -}}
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
