apiVersion: apps/v1
kind: Deployment
metadata:
  name: core
spec:
  selector:
    matchLabels: {app: simulated-core}
  template:
    metadata:
      labels: {app: simulated-core}
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: core
          image: {{ required "image is missing: name Trimtab's image, with its tag" .Values.image | quote }}
          command:
            - java
            - -XX:TieredStopAtLevel=1
            - -Dtrimtab.simulator.address=0.0.0.0
            - -cp
            - /opt/trimtab/app/trimtab-demo.jar
            - dev.trimtab.fixtures.sdcore.SimulatedSdCoreMain
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 10m, memory: 256Mi}
            limits: {memory: 256Mi}
          readinessProbe:
            tcpSocket: {port: 5000}
            periodSeconds: 2
{{- range $name, $port := dict "webui" 5000 "upf-http" 8080 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
spec:
  selector: {app: simulated-core}
  ports:
    - {port: {{ $port }}, targetPort: 5000}
{{- end }}
