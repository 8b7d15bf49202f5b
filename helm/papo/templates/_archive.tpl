{{- /* Where the archiver writes, as YAML: bucket, existingClaim, folder, keySecret and a complete s3. */ -}}
{{- define "papo.archive.location" -}}
{{- $s3 := mergeOverwrite (deepCopy .Values.s3) (.Values.archive.s3 | default dict) -}}
{{- toYaml (set (pick .Values.archive "bucket" "existingClaim" "folder" "keySecret") "s3" $s3) -}}
{{- end -}}

{{- /* The same for a restore. What its values leave empty is the archiver's. */ -}}
{{- define "papo.restore.location" -}}
{{- $archive := include "papo.archive.location" . | fromYaml -}}
{{- with .Values.restore -}}
{{- $place := or .bucket .existingClaim | empty | ternary $archive . -}}
{{- toYaml (dict "bucket" $place.bucket "existingClaim" $place.existingClaim "folder" (.folder | default $archive.folder)
  "keySecret" (.keySecret | default $archive.keySecret) "s3" (mergeOverwrite $archive.s3 (.s3 | default dict))) -}}
{{- end -}}
{{- end -}}

{{- /*
What a container needs to reach an archive: args, env, volumeMounts and volumes. Takes a location, with `restores` set for a restore.
Its Secrets are optional, because a servidor that has its disk must start without them.
*/ -}}
{{- define "papo.archive.access" -}}
{{- $restores := not (empty .restores) -}}
{{- $s3 := merge (dict "volume" "archive-s3" "optional" $restores) .s3 -}}
{{- $credentials := and .bucket (include "papo.s3.volume" $s3) -}}
args: [{{ .bucket | default (printf "/archive/%s" (.folder | default "")) | quote }}, --key=/archive-key/key]
env:
  {{- and .bucket (include "papo.s3.env" $s3) | default "[]" | nindent 2 }}
volumeMounts:
  - { name: archive-key, mountPath: /archive-key, readOnly: true }
  {{- if $credentials }}
  - { name: archive-s3, mountPath: /archive-s3, readOnly: true }
  {{- else if .existingClaim }}
  - { name: archive, mountPath: /archive, readOnly: {{ $restores }} }
  {{- end }}
volumes:
  - name: archive-key
    secret: { secretName: {{ quote .keySecret }}, defaultMode: 0440, items: [{ key: key, path: key }], optional: {{ $restores }} }
  {{- if $credentials }}
  {{- $credentials | nindent 2 }}
  {{- else if .existingClaim }}
  - { name: archive, persistentVolumeClaim: { claimName: {{ quote .existingClaim }}, readOnly: {{ $restores }} } }
  {{- end }}
{{- end -}}

{{- /* A text that is the same for two locations if they name the same place. */ -}}
{{- define "papo.archive.place" -}}
{{- .bucket | default (print .existingClaim "/" .folder) | trimSuffix "/" -}}
{{- end -}}

{{- /* archive.verifyEvery in seconds. */ -}}
{{- define "papo.archive.verifySeconds" -}}
{{- $every := .Values.archive.verifyEvery | default "24h" -}}
{{- mul (regexFind "^[0-9]+" $every) (get (dict "s" 1 "m" 60 "h" 3600 "d" 86400) (trunc -1 $every)) -}}
{{- end -}}

{{- define "papo.checkArchive" -}}
{{- range $key := list "archive" "restore" -}}
{{- if (index $.Values $key).enabled -}}
{{- with include (printf "papo.%s.location" $key) $ | fromYaml -}}
{{- if not (or .bucket .existingClaim) -}}
{{- fail (printf "%s.enabled needs the archive's destination: set %s.bucket or %s.existingClaim." $key $key $key) -}}
{{- end -}}
{{- if and .bucket .existingClaim -}}
{{- fail (printf "%s.bucket and %s.existingClaim both name the archive's destination: give one of them." $key $key) -}}
{{- end -}}
{{- if not .keySecret -}}
{{- fail (printf "%s.keySecret is empty: name a Secret whose entry `key` is the archive's key from `papo archive-key`." $key) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- with .Values.restore -}}
{{- if and (not .enabled) (or .bucket .existingClaim .folder .until .partial) -}}
{{- fail "restore names an archive or a part of it, but restore.enabled is false, so empty disks would start an empty chat: set restore.enabled=true, or remove the other values of restore." -}}
{{- end -}}
{{- end -}}
{{- end -}}
