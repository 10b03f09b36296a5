{{- $name := include "trimtab.name" . -}}
{{- $secrets := include "trimtab.secrets" . | fromYaml -}}
{{- define "trimtab.nodeContainer" -}}
{{ include "trimtab.container" . }}
resources: {{- toYaml .Values.resources | nindent 2 }}
env:
  - name: POD
    valueFrom:
      fieldRef:
        fieldPath: metadata.name
  - name: TRIMTAB_JAVA_OPTIONS
    value: {{ quote .Values.javaOptions }}
  {{- include "trimtab.settings" . | include "trimtab.variables" | trim | nindent 2 }}
volumeMounts:
  - {name: data, mountPath: /var/lib/trimtab}
  - {name: tmp, mountPath: /tmp}
  - {name: settings, mountPath: /etc/trimtab/settings, readOnly: true}
  - {name: plugins, mountPath: /etc/trimtab/plugins, readOnly: true}
  {{- if .Values.backups.enabled }}
  - {name: backups, mountPath: /var/backups/trimtab}
  {{- end }}
  {{- range $folder, $_ := include "trimtab.secrets" . | fromYaml }}
  - {name: {{ $folder }}, mountPath: /etc/trimtab/{{ $folder }}, readOnly: true}
  {{- end }}
  {{- range $i, $secret := .Values.credentials }}
  - {name: credentials-{{ $i }}, mountPath: /etc/trimtab/credentials/{{ $secret }}, readOnly: true}
  {{- end }}
  {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 2 }}{{ end }}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "trimtab.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.nodes }}
  serviceName: {{ $name }}-nodes
  # No node is ready before a majority runs.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels: {{- include "trimtab.nodes" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "trimtab.labels" . | nindent 8 }}
        app.kubernetes.io/component: node
      annotations:
        kubectl.kubernetes.io/default-container: trimtab
        trimtab.dev/settings: {{ include "trimtab.settingsFile" . | sha256sum | quote }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      {{- include "trimtab.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: 90
      affinity: {{- include "trimtab.affinity" . | nindent 8 }}
      {{- if or .Values.backups.restore .Values.extraInitContainers }}
      initContainers:
        {{- with .Values.extraInitContainers }}{{ toYaml . | nindent 8 }}{{ end }}
        {{- with .Values.backups.restore }}
        - name: restore
          command:
            - bash
            - -c
            - {{ include "trimtab.restoreScript" $ | quote }}
            - {{ quote . }}
            {{- if $.Values.backups.existingClaim }}
            - --shared
            {{- end }}
          {{- include "trimtab.nodeContainer" $ | nindent 10 }}
        {{- end }}
      {{- end }}
      containers:
        - name: trimtab
          args: [up, --config, /etc/trimtab/settings/trimtab.conf]
          {{- include "trimtab.nodeContainer" . | nindent 10 }}
          ports:
            - {name: rest, containerPort: 8080}
            - {name: gnmi, containerPort: 9339}
            - {name: cluster-0, containerPort: 9340}
            - {name: cluster-1, containerPort: 9341}
            - {name: cluster-2, containerPort: 9342}
            {{- if .Values.metrics.enabled }}
            - {name: metrics, containerPort: 9464}
            {{- end }}
          # The Service still sends new connections for a moment after the pod is deleted. The image has no program sleep.
          lifecycle:
            preStop:
              exec:
                command: [bash, -c, 'read -rt 5 <> <(:) || true']
          startupProbe:
            httpGet: {path: /api/v1/live, port: rest, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /api/v1/live, port: rest, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /api/v1/ready, port: rest, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 3
        {{- with .Values.extraContainers }}{{ toYaml . | nindent 8 }}{{ end }}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: settings
          configMap:
            name: {{ $name }}
        - name: plugins
          {{- .Values.plugins | default (dict "emptyDir" dict) | toYaml | nindent 10 }}
        {{- with .Values.backups.existingClaim }}
        - name: backups
          persistentVolumeClaim:
            claimName: {{ quote . }}
        {{- end }}
        {{- range $folder, $secret := $secrets }}
        - name: {{ $folder }}
          secret: {secretName: {{ quote $secret }}, defaultMode: 288} # 0440
        {{- end }}
        {{- range $i, $secret := .Values.credentials }}
        - name: credentials-{{ $i }}
          secret: {secretName: {{ quote $secret }}, defaultMode: 288}
        {{- end }}
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec: {{- include "trimtab.claim" .Values.storage | nindent 8 }}
    {{- if and .Values.backups.enabled (not .Values.backups.existingClaim) }}
    - metadata:
        name: backups
      spec: {{- include "trimtab.claim" .Values.backups | nindent 8 }}
    {{- end }}
