# See docs/integrations/prometheus.md.
global: {scrape_interval: 1m, evaluation_interval: 1m}
rule_files: ["*.rules"]
alerting:
  alertmanagers: [{static_configs: [{targets: ["127.0.0.1:9093"]}]}]
scrape_configs:
  - job_name: hotfleet-fleets
    metrics_path: /api/v1/metrics
    authorization: &services {credentials_file: services.token}
    static_configs: [{targets: ["127.0.0.1:8082"]}]
  # The alerts about the services themselves, such as HotfleetServiceDown, select these job names and this label.
  - job_name: patch-service
    metrics_path: /q/metrics
    authorization: *services
    static_configs: [{targets: ["127.0.0.1:8082"], labels: {namespace: hotfleet, pod: patch-service}}]
  - job_name: licensing-service
    metrics_path: /q/metrics
    authorization: *services
    static_configs: [{targets: ["127.0.0.1:8081"], labels: {namespace: hotfleet, pod: licensing-service}}]
  - job_name: node-simulator
    metrics_path: /q/metrics
    authorization: *services
    static_configs: [{targets: ["127.0.0.1:8083"], labels: {namespace: hotfleet, pod: node-simulator}}]
