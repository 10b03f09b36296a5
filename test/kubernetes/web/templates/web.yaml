apiVersion: apps/v1
kind: {{ .Values.kind }}
metadata:
  name: web
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: web
          image: {{ .Values.image }}
          command: [sh, -c, {{ quote .Values.script }}]
          resources:
            limits: {memory: {{ .Values.memory }}}
          {{- if .Values.probe }}
          readinessProbe:
            tcpSocket: {port: 8080}
            periodSeconds: 2
          {{- end }}
