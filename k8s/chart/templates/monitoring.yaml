{{- if .Values.monitoring.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- include "hotfleet.metadata" (list $ "hotfleet") | nindent 2 }}
    {{- with .Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels: {hotfleet.io/metrics: "true"}
  endpoints:
    - port: http
      path: /q/metrics
      interval: 15s
      authorization: {credentials: {name: hotfleet-metrics, key: token}}
    # The gauges of all real fleets. Every instance has the same, so their targets merge into one for the Service.
    - port: http
      path: /api/v1/metrics
      interval: 1m
      scrapeTimeout: 50s
      authorization: {credentials: {name: hotfleet-metrics, key: token}}
      relabelings:
        - {action: keep, sourceLabels: [__meta_kubernetes_service_name], regex: patch-service}
        - {action: replace, sourceLabels: [__meta_kubernetes_namespace], targetLabel: __address__, replacement: "patch-service.${1}.svc:80"}
        - {action: replace, targetLabel: job, replacement: hotfleet-fleets}
        - {action: labeldrop, regex: pod|container|__meta_.*}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "hotfleet.metadata" (list $ "hotfleet") | nindent 2 }}
    {{- with .Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- $rules := .Files.Get "files/rules.yaml" | replace `namespace="hotfleet"` (printf `namespace="%s"` .Release.Namespace) }}
  {{- (fromYaml $rules).spec | toYaml | nindent 2 }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "hotfleet.metadata" (list $ "hotfleet-dashboard") | nindent 2 }}
    grafana_dashboard: "1"
data:
  hotfleet.json: {{ .Files.Get "files/hotfleet.json" | replace `namespace=\"hotfleet\"` (printf `namespace=\"%s\"` .Release.Namespace) | toJson }}
{{- end }}
