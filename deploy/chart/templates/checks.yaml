{{- /* Refuses what the schema cannot. */ -}}
{{- $own := include "trimtab.settings" . | fromYaml -}}
{{- range $key, $_ := .Values.settings -}}
  {{- if hasKey $own $key }}{{ fail (printf "settings.%s is set by the chart; see values.yaml for the value that changes it" $key) }}{{ end -}}
{{- end -}}
{{- if and (not .Values.oidc.issuer) (or .Values.oidc.clientSecret .Values.oidc.authoritiesSecret) -}}
  {{- fail "oidc.issuer is missing, and the secrets of oidc need it" -}}
{{- end -}}
{{- if and (not .Values.opa.url) (or .Values.opa.tokenSecret .Values.opa.authoritiesSecret) -}}
  {{- fail "opa.url is missing, and the secrets of opa need it" -}}
{{- end -}}
{{- if and (not .Values.backups.enabled) (or .Values.backups.restore .Values.backups.existingClaim) -}}
  {{- fail "backups.restore and backups.existingClaim need backups.enabled" -}}
{{- end -}}
{{- if and .Values.backups.restore (not .Release.IsInstall) -}}
  {{- $last := lookup "v1" "ConfigMap" .Release.Namespace (include "trimtab.name" .) | dig "metadata" "annotations" "trimtab.dev/creating" "from-backup" -}}
  {{- if not (and (include "trimtab.isCreating" .) (eq $last "from-backup")) -}}
    {{- fail "backups.restore is for a new installation only; upgrade with --set backups.restore=" -}}
  {{- end -}}
{{- end -}}
{{- if and (.Values.ingress).enabled (not .Values.ingress.host) -}}
  {{- fail "ingress.host is missing" -}}
{{- end -}}
{{- if and (or (.Values.metrics.serviceMonitor).enabled (.Values.metrics.prometheusRule).enabled) (not .Values.metrics.enabled) -}}
  {{- fail "metrics.serviceMonitor and metrics.prometheusRule need metrics.enabled" -}}
{{- end -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "trimtab.name" .) -}}
  {{- if and (gt (int .spec.replicas) (int $.Values.nodes)) (not $.Values.cluster.membersRemoved) (not (include "trimtab.isCreating" $)) -}}
    {{- fail "fewer nodes can lose the quorum; take them out with 'trimtab cluster remove' first, then set cluster.membersRemoved=true" -}}
  {{- end -}}
  {{- /* A StatefulSet replaces its old pods last, and their rule keeps the new ones off their machines. A node that is ready alone is the only member. */ -}}
  {{- $members := ternary 1 (int .spec.replicas) (eq (dig "status" "readyReplicas" 0 . | int) 1) -}}
  {{- $required := "requiredDuringSchedulingIgnoredDuringExecution" -}}
  {{- $wanted := include "trimtab.affinity" $ | fromYaml | dig "podAntiAffinity" $required list -}}
  {{- $removed := ternary ",cluster.membersRemoved=true" "" (lt $members (int .spec.replicas)) -}}
  {{- range dig "affinity" "podAntiAffinity" $required list .spec.template.spec -}}
    {{- if and (gt (int $.Values.nodes) $members) (not (has . $wanted)) (not (include "trimtab.isCreating" $)) -}}
      {{- fail (printf "the running pods' anti-affinity would keep new nodes out; first upgrade with nodes=%d%s and the new affinity, then with nodes=%d" $members $removed (int $.Values.nodes)) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
