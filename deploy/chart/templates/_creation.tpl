{{/*
Not empty while the cluster has still to be created: at an installation, and at an upgrade that follows an installation whose Job never
succeeded. The ConfigMap remembers that the last revision was such a one. Without an API server, lookup gives nothing, not even an empty list.
*/}}
{{- define "trimtab.isCreating" -}}
{{- $name := include "trimtab.name" . -}}
{{- if and .Values.cluster.init .Release.IsInstall -}}
true
{{- else if .Values.cluster.init -}}
  {{- $jobs := lookup "batch/v1" "Job" .Release.Namespace "" -}}
  {{- $settings := lookup "v1" "ConfigMap" .Release.Namespace $name -}}
  {{- $wasCreating := or (not $settings) (dig "metadata" "annotations" "trimtab.dev/creating" "" $settings) -}}
  {{- $exists := lookup "apps/v1" "StatefulSet" .Release.Namespace $name | dig "status" "readyReplicas" 0 -}}
  {{- range $jobs.items -}}
    {{- if regexMatch (printf "^%s-init(-[0-9]+)?$" (regexQuoteMeta $name)) .metadata.name -}}
      {{- $exists = or $exists (dig "status" "succeeded" 0 .) -}}
      {{- /* An earlier chart left no annotation. */ -}}
      {{- $wasCreating = or $wasCreating (hasSuffix "-init" .metadata.name) -}}
    {{- end -}}
  {{- end -}}
  {{- if and $jobs $wasCreating (not $exists) }}true{{ end -}}
{{- end -}}
{{- end -}}

{{/* A Job cannot be changed, so each attempt has its own. */}}
{{- define "trimtab.initJob" -}}
{{ include "trimtab.name" . }}-init{{ if not .Release.IsInstall }}-{{ .Release.Revision }}{{ end }}
{{- end -}}

{{/* The secret with the first password of admin. */}}
{{- define "trimtab.adminSecret" -}}
{{ .Values.secrets.adminPassword | default (printf "%s-initial-admin-password" (include "trimtab.name" .)) }}
{{- end -}}

{{/* Creates the cluster only when every node has said that it is in none. The arguments are the nodes. */}}
{{- define "trimtab.initScript" -}}
none='"cluster" *: *""'
for node; do
  status=$(trimtab cluster status --node "$node" --wait 600 --output json)
  [[ $status ]] || { echo "no cluster is created while $node does not answer: it may be a member of one" >&2; exit 1; }
  [[ $status =~ $none ]] && continue
  [[ $node == "$1" ]] && break
  echo "a cluster exists already, at $node"
  exit 0
done
exec trimtab cluster init --node "$1" --if-missing --password-file "$PASSWORD_FILE" --wait 600
{{- end -}}

{{/* The first node restores the backup $0. The others offer it their backups until it runs, unless all share one volume. */}}
{{- define "trimtab.restoreScript" -}}
if [[ $POD != *-0 ]]; then
  [[ -e $TRIMTAB_DATA/FORMAT ]] || exec trimtab find-backup "$0" "$@"
elif [[ ! -e $TRIMTAB_DATA/FORMAT ]]; then
  file=$(trimtab find-backup "$0" "$@") && echo "$0" >"$TRIMTAB_DATA.restored" && exec trimtab restore {{ with .Values.backups.admit }}--admit {{ . }} {{ end }}"$file"
elif [[ ! -e $TRIMTAB_DATA.restored || $(<"$TRIMTAB_DATA.restored") != "$0" ]]; then
  echo "$0 is not restored: the claim data-$POD has other data; uninstall, and delete the data claims" >&2
  exit 1
fi
{{- end -}}
