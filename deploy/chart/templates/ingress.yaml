{{- /* One for each port, because a controller is told the backend's protocol for a whole Ingress. Both always have TLS. */ -}}
{{- if (.Values.ingress).enabled -}}
{{- $name := include "trimtab.name" . -}}
{{- range $port, $edge := dict "rest" .Values.ingress "gnmi" (.Values.ingress.gnmi | default dict) }}
{{- if $edge.host }}
{{- $protocol := dict "nginx.ingress.kubernetes.io/backend-protocol" (ternary "HTTPS" "GRPCS" (eq $port "rest")) }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}{{ if eq $port "gnmi" }}-gnmi{{ end }}
  labels: {{- include "trimtab.labels" $ | nindent 4 }}
  annotations: {{- merge (dict) ($edge.annotations | default dict) $protocol | toYaml | nindent 4 }}
spec:
  {{- with $.Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts: [{{ quote $edge.host }}]
      secretName: {{ $edge.tlsSecret | default (include "trimtab.secrets" $ | fromYaml).tls | quote }}
  rules:
    - host: {{ quote $edge.host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ $name }}
                port: {name: {{ $port }}}
{{- end }}
{{- end }}
{{- end }}
