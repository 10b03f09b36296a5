{{- /* A budget for a single node would block every drain. */ -}}
{{- if gt (int .Values.nodes) 1 -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "trimtab.name" . }}
  labels: {{- include "trimtab.labels" . | nindent 4 }}
spec:
  maxUnavailable: {{ div (int .Values.nodes) 2 }}
  selector:
    matchLabels: {{- include "trimtab.nodes" . | nindent 6 }}
{{- end }}
