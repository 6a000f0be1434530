{{/* The metadata of an object. Takes the root context and the name. */}}
{{- define "hotfleet.metadata" -}}
name: {{ index . 1 }}
namespace: {{ (index . 0).Release.Namespace | quote }}
labels:
  app.kubernetes.io/part-of: hotfleet
  app.kubernetes.io/version: {{ (index . 0).Chart.AppVersion | quote }}
  {{- with (index . 0).Values.commonLabels }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* The metadata of a pod. Takes the root context, the program's name, its values, and the checksum of its settings. */}}
{{- define "hotfleet.podMetadata" -}}
{{- $root := index . 0 }}
{{- $own := index . 2 }}
{{- $labels := dict "app" (index . 1) "app.kubernetes.io/part-of" "hotfleet" }}
{{- $annotations := merge (dict) ($own.podAnnotations | default dict) ($root.Values.podAnnotations | default dict) }}
{{- with index . 3 }}
{{- $_ := set $annotations "checksum/settings" . }}
{{- end -}}
labels: {{ merge $labels ($own.podLabels | default dict) ($root.Values.commonLabels | default dict) | toJson }}
{{- with $annotations }}
annotations: {{ toJson . }}
{{- end }}
{{- end }}

{{/* The objects of a file that is shared with kustomize, as a JSON array. Takes the root context and the name. */}}
{{- define "hotfleet.objects" -}}
{{- $root := index . 0 }}
{{- $objects := list }}
{{- range $root.Files.Get (print "files/" (index . 1)) | replace "\r" "" | splitList "\n---\n" }}
{{- $object := fromYaml . }}
{{- $_ := set $object "metadata" (include "hotfleet.metadata" (list $root $object.metadata.name) | fromYaml) }}
{{- $objects = append $objects $object }}
{{- end }}
{{- toJson $objects }}
{{- end }}

{{/* The values of each program by its name, as a JSON object. */}}
{{- define "hotfleet.programs" -}}
{{- $programs := dict "licensing-service" .Values.licensingService "patch-service" .Values.patchService }}
{{- if dig "enabled" true .Values.nodeSimulator }}
{{- $_ := set $programs "node-simulator" .Values.nodeSimulator }}
{{- end }}
{{- if .Values.console.enabled }}
{{- $_ := set $programs "console" .Values.console }}
{{- end }}
{{- toJson $programs }}
{{- end }}

{{/* The image of a container. Takes the root context and the program's name. */}}
{{- define "hotfleet.image" -}}
{{- $root := index . 0 }}
{{- $image := printf "%s/%s:%s" (trimSuffix "/" $root.Values.image.registry) (index . 1) ($root.Values.image.tag | default $root.Chart.AppVersion) -}}
image: {{ list $image (dig "digests" (index . 1) "" $root.Values.image) | compact | join "@" | quote }}
{{- with $root.Values.image.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
{{- end }}

{{- define "hotfleet.containerSecurity" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* What the spec of every pod takes from the values. */}}
{{- define "hotfleet.placement" -}}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- with .Values.affinity }}
affinity: {{ toJson . }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- end }}

{{- define "hotfleet.databaseCaVolume" -}}
{{- if and (eq .Values.database.type "external") .Values.database.external.caSecret }}
- name: database-ca
  secret: {secretName: {{ quote .Values.database.external.caSecret }}, items: [{key: ca.crt, path: ca.crt}]}
{{- end }}
{{- end }}

{{- define "hotfleet.databaseCaMount" -}}
{{- if and (eq .Values.database.type "external") .Values.database.external.caSecret }}
- {name: database-ca, mountPath: /database-ca, readOnly: true}
{{- end }}
{{- end }}

{{/* Takes the values of a program. */}}
{{- define "hotfleet.replicas" -}}
{{- if and (not (dig "autoscaling" "enabled" false .)) (not (kindIs "invalid" .replicas)) -}}
replicas: {{ .replicas }}
{{- end }}
{{- end }}
