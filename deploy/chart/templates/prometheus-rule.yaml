{{- /* In the repository, alerts.yaml is a link to deploy/monitoring/alerts.yaml. */ -}}
{{- if (.Values.metrics.prometheusRule).enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "trimtab.name" . }}
  labels: {{- merge (include "trimtab.labels" . | fromYaml) (.Values.metrics.prometheusRule.labels | default dict) | toYaml | nindent 4 }}
spec: {{- .Files.Get "alerts.yaml" | replace `job="trimtab"` (printf `job="%s"` (include "trimtab.job" .)) | trim | nindent 2 }}
{{- end }}
