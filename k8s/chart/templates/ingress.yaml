{{- with .Values.ingress.host }}
{{- $host := . }}
{{- range $name, $values := include "hotfleet.programs" $ | fromJson }}
{{- if eq $host ($values.ingress.host | default "") }}
{{- fail (printf "ingress.host is also the host of %s; remove one of them" $name) }}
{{- end }}
{{- end }}
{{- /* Each service removes its own prefix. */}}
{{- $routes := dict
  "licensing-service" (list "/licensing")
  "patch-service" (list "/patch")
  "node-simulator" (ternary (list "/simulator") list (dig "enabled" true $.Values.nodeSimulator))
  "console" (ternary (list "/") list $.Values.console.enabled) }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "hotfleet.metadata" (list $ "hotfleet") | nindent 2 }}
  {{- with $.Values.ingress.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  {{- with $.Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - {hosts: [{{ quote . }}], secretName: {{ quote $.Values.ingress.tlsSecret }}}
  rules:
    - host: {{ quote . }}
      http:
        paths:
          {{- range $name := list "licensing-service" "patch-service" "node-simulator" "console" }}
          {{- range get $routes $name }}
          - path: {{ . }}
            pathType: Prefix
            backend: {service: {name: {{ $name }}, port: {name: http}}}
          {{- end }}
          {{- end }}
{{- end }}
{{- with .Values.ingress.issuer }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "hotfleet.metadata" (list $ "hotfleet-issuer") | nindent 2 }}
data:
  ca.crt: {{ toJson . }}
{{- end }}
