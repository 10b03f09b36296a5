apiVersion: v1
kind: Service
metadata:
  name: {{ include "trimtab.name" . }}
  labels: {{- include "trimtab.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "trimtab.nodes" . | nindent 4 }}
  ports:
    - {name: rest, port: {{ .Values.service.restPort }}, targetPort: rest, appProtocol: https}
    - {name: gnmi, port: {{ .Values.service.gnmiPort }}, targetPort: gnmi}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "trimtab.name" . }}-nodes
  labels: {{- include "trimtab.labels" . | nindent 4 }}
    app.kubernetes.io/component: node
spec:
  clusterIP: None
  # Nodes have to find each other before they are ready.
  publishNotReadyAddresses: true
  selector: {{- include "trimtab.nodes" . | nindent 4 }}
  ports:
    - {name: cluster-0, port: 9340}
    - {name: cluster-1, port: 9341}
    - {name: cluster-2, port: 9342}
    {{- if .Values.metrics.enabled }}
    - {name: metrics, port: 9464}
    {{- end }}
