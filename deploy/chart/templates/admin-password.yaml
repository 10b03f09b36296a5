{{- /* It outlives the Job that reads it. An installation on the claims of an earlier one keeps that one's password. */ -}}
{{- if and (include "trimtab.isCreating" .) (not .Values.secrets.adminPassword) -}}
{{- $name := include "trimtab.adminSecret" . -}}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "trimtab.labels" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
type: Opaque
data:
  password: {{ lookup "v1" "Secret" .Release.Namespace $name | dig "data" "password" (randAlphaNum 24 | b64enc) }}
{{- end }}
