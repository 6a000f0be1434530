# Deprecated path of ../../chaos/sql.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../chaos/sql]
