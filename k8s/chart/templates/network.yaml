{{- if .Values.networkPolicy.enabled }}
{{- $policies := include "hotfleet.objects" (list $ "network.yaml") | fromJsonArray }}
{{- if eq .Values.database.type "cloudnativepg" }}
{{- $policies = concat $policies (include "hotfleet.objects" (list $ "database-network.yaml") | replace "cnpg-system" (.Values.database.cloudnativepg.operatorNamespace | default "cnpg-system") | fromJsonArray) }}
{{- end }}
{{- range $policies }}
{{- if and (eq .metadata.name "nothing") (not $.Values.networkPolicy.isolateNamespace) }}
{{- $_ := set .spec.podSelector "matchLabels" (dict "app.kubernetes.io/part-of" "hotfleet") }}
{{- end }}
---
{{ toYaml . }}
{{- end }}

{{- if eq .Values.database.type "external" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "hotfleet.metadata" (list $ "external-database") | nindent 2 }}
spec:
  podSelector:
    matchExpressions:
      - {key: app, operator: In, values: [licensing-service, patch-service, node-simulator, bootstrap]}
  policyTypes: [Egress]
  egress:
    - ports: [{protocol: TCP, port: {{ .Values.database.external.port }}}]
{{- end }}

{{- if .Values.console.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "hotfleet.metadata" (list $ "console") | nindent 2 }}
spec:
  podSelector:
    matchLabels: {app: console}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - namespaceSelector: {matchLabels: {hotfleet.io/callers: "true"}}
          podSelector: {matchLabels: {hotfleet.io/calls-console: "true"}}
      ports: [{protocol: TCP, port: 8080}]
  egress:
    - to:
        - podSelector: {matchLabels: {app: licensing-service}}
        - podSelector: {matchLabels: {app: patch-service}}
        - podSelector: {matchLabels: {app: node-simulator}}
      ports: [{protocol: TCP, port: 8080}]
{{- if or .Values.oidc.issuer .Values.ingress.host .Values.console.ingress.host }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "hotfleet.metadata" (list $ "console-identity-provider") | nindent 2 }}
spec:
  podSelector:
    matchLabels: {app: console}
  policyTypes: [Egress]
  egress:
    - ports: [{protocol: TCP, port: 443}]
{{- end }}
{{- end }}

{{- range $name, $values := include "hotfleet.programs" $ | fromJson }}
{{- if and (or $values.ingress.host $.Values.ingress.host) $.Values.ingress.controllerNamespace }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "hotfleet.metadata" (list $ (print $name "-ingress")) | nindent 2 }}
spec:
  podSelector:
    matchLabels: {app: {{ $name }}}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ quote $.Values.ingress.controllerNamespace }}}}
      ports: [{protocol: TCP, port: 8080}]
{{- end }}
{{- end }}

{{- if .Values.monitoring.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "hotfleet.metadata" (list $ "metrics") | nindent 2 }}
spec:
  podSelector:
    matchExpressions:
      - {key: app, operator: In, values: [licensing-service, patch-service, node-simulator]}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ quote .Values.monitoring.prometheusNamespace }}}}
          podSelector: {matchLabels: {app.kubernetes.io/name: prometheus}}
      ports: [{protocol: TCP, port: 8080}]
{{- end }}

{{- with dig "proxy" "url" "" .Values.AsMap }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "hotfleet.metadata" (list $ "proxy") | nindent 2 }}
spec:
  podSelector:
    matchExpressions:
      - {key: app, operator: In, values: [licensing-service, patch-service, node-simulator, console]}
  policyTypes: [Egress]
  egress:
    - ports: [{protocol: TCP, port: {{ splitList ":" . | last | atoi }}}]
{{- end }}

{{- if .Values.networkPolicy.managedIdentity }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "hotfleet.metadata" (list $ "managed-identity") | nindent 2 }}
spec:
  podSelector:
    matchExpressions:
      - {key: app, operator: In, values: [licensing-service, patch-service]}
  policyTypes: [Egress]
  egress:
    - to: [{ipBlock: {cidr: 169.254.169.254/32}}]
      ports: [{protocol: TCP, port: 80}]
{{- end }}

{{- with .Values.networkPolicy.extraEgress }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "hotfleet.metadata" (list $ "extra-egress") | nindent 2 }}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/part-of: hotfleet}
  policyTypes: [Egress]
  egress: {{ toJson . }}
{{- end }}
{{- end }}
