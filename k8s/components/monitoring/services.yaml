apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: hotfleet}
spec:
  selector:
    # Not the console, which Prometheus may not reach, nor the simulators' headless Service, which repeats their pods.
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
