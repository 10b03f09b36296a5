{{- /* Not a hook: with --wait, Helm runs hooks when the pods are ready, and they wait for this. The first upgrade deletes it. */ -}}
{{- if and .Release.IsInstall .Values.cluster.init -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "trimtab.name" . }}-init
  labels: {{- include "trimtab.labels" . | nindent 4 }}
spec:
  backoffLimit: 6
  template:
    metadata:
      labels:
        {{- include "trimtab.labels" . | nindent 8 }}
        app.kubernetes.io/component: init
    spec:
      {{- include "trimtab.pod" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: init
          args: [cluster, init, --node, {{ include "trimtab.firstNode" . | quote }}, --if-missing, --wait, "600"]
          {{- include "trimtab.container" . | nindent 10 }}
          resources:
            requests: {cpu: 100m, memory: 512Mi}
            limits: {memory: 512Mi}
          env: {{- include "trimtab.clusterTls" . | include "trimtab.variables" | trim | nindent 12 }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: cluster, mountPath: /etc/trimtab/cluster, readOnly: true}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: cluster
          secret: {secretName: {{ (include "trimtab.secrets" . | fromYaml).cluster | quote }}, defaultMode: 288} # 0440
{{- end }}
