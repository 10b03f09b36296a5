{{/* The secrets that a node mounts below /etc/trimtab, by the name of their folder. */}}
{{- define "trimtab.secrets" -}}
{{- $name := include "trimtab.name" . -}}
data-key: {{ .Values.secrets.dataKey | default (printf "%s-data-key" $name) | quote }}
tls: {{ .Values.secrets.tls | default (printf "%s-tls" $name) | quote }}
cluster: {{ .Values.secrets.clusterTls | default (printf "%s-cluster-tls" $name) | quote }}
{{- range $folder, $secret := dict "oidc" .Values.oidc.clientSecret "oidc-ca" .Values.oidc.authoritiesSecret "opa" .Values.opa.tokenSecret "opa-ca" .Values.opa.authoritiesSecret }}
{{- if $secret }}
{{ $folder }}: {{ quote $secret }}
{{- end }}
{{- end }}
{{- end -}}

{{- define "trimtab.clusterTls" -}}
cluster-certificate: /etc/trimtab/cluster/tls.crt
cluster-key: /etc/trimtab/cluster/tls.key
cluster-authorities: /etc/trimtab/cluster/ca.crt
{{- end -}}

{{/* The settings that the chart decides. They are variables, so that commands in a pod have them too. */}}
{{- define "trimtab.settings" -}}
data: /var/lib/trimtab/data
data-key: /etc/trimtab/data-key/data.key
adapter-cache: /tmp/adapters
credentials: /etc/trimtab/credentials
plugins: /etc/trimtab/plugins
gnmi-address: 0.0.0.0
gnmi-port: "9339"
rest-address: 0.0.0.0
rest-port: "8080"
tls-certificate: /etc/trimtab/tls/tls.crt
tls-key: /etc/trimtab/tls/tls.key
cluster-name: $(POD)
cluster-address: $(POD).{{ include "trimtab.domain" . }}:9340
cluster-listen: 0.0.0.0
cluster-join: {{ include "trimtab.addresses" . }}
{{ include "trimtab.clusterTls" . }}
{{- with .Values.backups }}
{{- if .enabled }}
backup-folder: /var/backups/trimtab
backup-interval-minutes: {{ int .intervalMinutes | quote }}
backup-keep: {{ int .keep | quote }}
{{- end }}
{{- end }}
{{- if .Values.metrics.enabled }}
metrics-address: 0.0.0.0
metrics-port: "9464"
{{- end }}
{{- with .Values.oidc }}
{{- if .issuer }}
oidc-issuer: {{ replace "$" "$$" .issuer | quote }}
oidc-client: {{ replace "$" "$$" .client | quote }}
oidc-audience: {{ replace "$" "$$" .audience | quote }}
{{- end }}
{{- if .clientSecret }}
oidc-client-secret: /etc/trimtab/oidc/client-secret
{{- end }}
{{- if .authoritiesSecret }}
oidc-authorities: /etc/trimtab/oidc-ca/ca.crt
{{- end }}
{{- end }}
{{- with .Values.opa }}
{{- if .url }}
opa-url: {{ replace "$" "$$" .url | quote }}
{{- end }}
{{- if .tokenSecret }}
opa-token: /etc/trimtab/opa/token
{{- end }}
{{- if .authoritiesSecret }}
opa-authorities: /etc/trimtab/opa-ca/ca.crt
{{- end }}
{{- end }}
{{- end -}}

{{/* Turns settings, as YAML text, into a container's variables. */}}
{{- define "trimtab.variables" -}}
{{- range $key, $value := fromYaml . }}
- name: TRIMTAB_{{ $key | upper | replace "-" "_" }}
  value: {{ quote $value }}
{{- end }}
{{- end -}}

{{/* The user's own settings. They are a file, because there a misspelt one stops the start. */}}
{{- define "trimtab.settingsFile" -}}
{{- range $key, $value := .Values.settings -}}
{{ $key }} = {{ if kindIs "float64" $value }}{{ int64 $value }}{{ else }}{{ quote $value }}{{ end }}
{{ end -}}
{{- end -}}
