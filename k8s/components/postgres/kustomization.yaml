# A single PostgreSQL pod, with a daily backup.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [postgres.yaml, backup.yaml]
configMapGenerator:
  # This server has no certificate.
  - {name: hotfleet, behavior: merge, literals: [HOTFLEET_DB_SSL_MODE=disable]}
  - {name: hotfleet, behavior: merge, literals: [HOTFLEET_MONITORING_DAILY_BACKUP=true]}
  - {name: postgres-backup, files: [backup.sh], options: {disableNameSuffixHash: true}}
