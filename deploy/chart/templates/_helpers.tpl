{{/* The name of the release, with "trimtab" in it. A pod's revision label leaves it 52 characters. */}}
{{- define "trimtab.name" -}}
{{- $name := ternary .Release.Name (printf "%s-trimtab" .Release.Name) (contains "trimtab" .Release.Name) -}}
{{- if gt (len $name) 52 }}{{ fail (printf "the name %s has more than 52 characters; choose a shorter release name" $name) }}{{ end -}}
{{- $name -}}
{{- end -}}

{{- define "trimtab.release" -}}
app.kubernetes.io/name: trimtab
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "trimtab.nodes" -}}
{{ include "trimtab.release" . }}
app.kubernetes.io/component: node
{{- end -}}

{{- define "trimtab.labels" -}}
{{ include "trimtab.release" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end -}}

{{/* What follows a pod's name in its host name. */}}
{{- define "trimtab.domain" -}}
{{ include "trimtab.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.cluster.domain }}
{{- end -}}

{{- define "trimtab.firstNode" -}}
{{ include "trimtab.name" . }}-0.{{ include "trimtab.domain" . }}:9340
{{- end -}}

{{/* The cluster addresses of all nodes, with commas. */}}
{{- define "trimtab.addresses" -}}
{{- range until (int .Values.nodes) -}}
{{ if . }},{{ end }}{{ include "trimtab.name" $ }}-{{ . }}.{{ include "trimtab.domain" $ }}:9340
{{- end -}}
{{- end -}}

{{/* Empty for the namespace's default. Values of an earlier chart, which --reuse-values keeps, lack the newer sections: hence the brackets. */}}
{{- define "trimtab.serviceAccount" -}}
{{ (.Values.serviceAccount).name | default (ternary (include "trimtab.name" .) "" (not (empty (.Values.serviceAccount).create))) }}
{{- end -}}

{{/* The label job of the nodes' metrics. The alerts count by it, so no two clusters may share it. */}}
{{- define "trimtab.job" -}}
{{ .Release.Namespace }}/{{ include "trimtab.name" . }}
{{- end -}}

{{/* The user's affinity, with the term that keeps the nodes apart. */}}
{{- define "trimtab.affinity" -}}
{{- $affinity := .Values.affinity | default dict | deepCopy -}}
{{- $term := dict "topologyKey" .Values.antiAffinity.topologyKey "labelSelector" (dict "matchLabels" (include "trimtab.nodes" . | fromYaml)) -}}
{{- $kind := "requiredDuringSchedulingIgnoredDuringExecution" -}}
{{- if not .Values.antiAffinity.required -}}
  {{- $kind = "preferredDuringSchedulingIgnoredDuringExecution" -}}
  {{- $term = dict "weight" 100 "podAffinityTerm" $term -}}
{{- end -}}
{{- $apart := $affinity.podAntiAffinity | default dict -}}
{{- set $apart $kind (prepend (get $apart $kind | default list) $term) | set $affinity "podAntiAffinity" | toYaml -}}
{{- end -}}

{{/* What all pods have. */}}
{{- define "trimtab.pod" -}}
{{- with include "trimtab.serviceAccount" . -}}
serviceAccountName: {{ quote . }}
{{ end -}}
automountServiceAccountToken: {{ (.Values.serviceAccount).mountToken | default false }}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- end -}}

{{/* What all containers have. */}}
{{- define "trimtab.container" -}}
image: "{{ .Values.image.repository }}:{{ .Chart.AppVersion }}{{ with .Values.image.digest }}@{{ . }}{{ end }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end -}}

{{- define "trimtab.claim" -}}
accessModes: [ReadWriteOnce]
{{- with .className }}
storageClassName: {{ quote . }}
{{- end }}
resources:
  requests:
    storage: {{ .size }}
{{- end -}}
