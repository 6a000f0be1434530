# The scrape job for one endpoint of a ServiceMonitor, without its selector and its own relabelings.
job_name: $PATH
metrics_path: $PATH
scrape_interval: $INTERVAL
scrape_timeout: $TIMEOUT
authorization: {credentials_file: $SECRET}
kubernetes_sd_configs: [{role: endpoints, namespaces: {names: [hotfleet]}}]
relabel_configs:
  - {action: keep, source_labels: [__meta_kubernetes_endpoint_port_name], regex: $PORT}
  - {source_labels: [__meta_kubernetes_namespace], target_label: namespace}
  - {source_labels: [__meta_kubernetes_service_name], target_label: service}
  - {source_labels: [__meta_kubernetes_service_name], target_label: job}
  - {source_labels: [__meta_kubernetes_pod_name], target_label: pod}
  - {source_labels: [__meta_kubernetes_pod_container_name], target_label: container}
  - {target_label: endpoint, replacement: $PORT}
