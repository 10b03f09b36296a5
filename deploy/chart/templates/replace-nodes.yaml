{{- /*
A StatefulSet replaces one pod, and waits until that is ready. Without a cluster none gets ready, and the others would keep the wrong image or
settings of the failed installation for ever. Helm deletes what has the name of a hook, so this takes all pods away, and the upgrade makes
the StatefulSet again. The claims stay.
*/ -}}
{{- if and .Release.IsUpgrade (include "trimtab.isCreating" .) -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "trimtab.name" . }}
  labels: {{- include "trimtab.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded,hook-failed
spec:
  replicas: 0
  serviceName: {{ include "trimtab.name" . }}-nodes
  selector:
    matchLabels: {{- include "trimtab.release" . | nindent 6 }}
      app.kubernetes.io/component: none
  template:
    metadata:
      labels: {{- include "trimtab.release" . | nindent 8 }}
        app.kubernetes.io/component: none
    spec:
      {{- include "trimtab.pod" . | nindent 6 }}
      containers:
        - name: none
          {{- include "trimtab.container" . | nindent 10 }}
{{- end }}
