apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "trimtab.name" . }}
  labels: {{- include "trimtab.labels" . | nindent 4 }}
  {{- if include "trimtab.isCreating" . }}
  annotations:
    trimtab.dev/creating: {{ if .Values.backups.restore }}from-backup{{ else }}empty{{ end }}
  {{- end }}
data:
  trimtab.conf: {{ include "trimtab.settingsFile" . | quote }}
