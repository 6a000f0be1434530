apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: hotfleet
resources:
  - namespace.yaml
  - licensing-service.yaml
  - patch-service.yaml
  - node-simulator.yaml
  - bootstrap.yaml
  - rights.yaml
  - network.yaml
components: [../components/images]
labels:
  - pairs:
      app.kubernetes.io/part-of: hotfleet
      app.kubernetes.io/version: 0.9.0
configMapGenerator:
  - name: hotfleet
    envs: [hotfleet.env]
