{{- if .Values.networkPolicy.enabled -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "trimtab.name" . }}
  labels: {{- include "trimtab.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "trimtab.release" . | nindent 6 }}
  policyTypes: [Ingress{{ if .Values.networkPolicy.egress }}, Egress{{ end }}]
  ingress:
    - ports: [{port: 9340}, {port: 9341}, {port: 9342}]
      from:
        - podSelector:
            matchLabels: {{- include "trimtab.release" . | nindent 14 }}
    - ports: [{port: 8080}, {port: 9339}]
      {{- with .Values.networkPolicy.clients }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- if .Values.metrics.enabled }}
    - ports: [{port: 9464}]
      from: {{- .Values.metrics.scrapers | default (dict "podSelector" dict | list) | toYaml | nindent 8 }}
    {{- end }}
  {{- with .Values.networkPolicy.egress }}
  egress:
    - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
    - ports: [{port: 9340}, {port: 9341}, {port: 9342}]
      to:
        - podSelector:
            matchLabels: {{- include "trimtab.nodes" $ | nindent 14 }}
    {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}
