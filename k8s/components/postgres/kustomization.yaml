# A single PostgreSQL pod, for development and tests.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [postgres.yaml]
configMapGenerator:
  # This server has no certificate.
  - {name: hotfleet, behavior: merge, literals: [HOTFLEET_DB_SSL_MODE=disable]}
