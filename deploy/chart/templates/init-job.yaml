{{- /* Not a hook: with --wait, Helm runs hooks when the pods are ready, and they wait for this. The first upgrade after its success deletes it. */ -}}
{{- if include "trimtab.isCreating" . -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "trimtab.initJob" . }}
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
          command:
            - bash
            - -c
            - {{ include "trimtab.initScript" . | quote }}
            - init
          args: {{ include "trimtab.addresses" . | splitList "," | toJson }}
          {{- include "trimtab.container" . | nindent 10 }}
          resources:
            requests: {cpu: 100m, memory: 512Mi}
            limits: {memory: 512Mi}
          env: {{- include "trimtab.clusterTls" . | include "trimtab.variables" | trim | nindent 12 }}
            - {name: PASSWORD_FILE, value: /etc/trimtab/admin/password}
          volumeMounts:
            - {name: admin, mountPath: /etc/trimtab/admin, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            - {name: cluster, mountPath: /etc/trimtab/cluster, readOnly: true}
      volumes:
        - name: admin
          secret: {secretName: {{ include "trimtab.adminSecret" . | quote }}, defaultMode: 288} # 0440
        - name: tmp
          emptyDir: {}
        - name: cluster
          secret: {secretName: {{ (include "trimtab.secrets" . | fromYaml).cluster | quote }}, defaultMode: 288} # 0440
{{- end }}
