# The image names are set only here. Publish the images (docs/kubernetes.md), then set newName and newTag.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
images:
  - name: licensing-service
    newName: hotfleet/licensing-service
    newTag: 0.9.0
  - name: patch-service
    newName: hotfleet/patch-service
    newTag: 0.9.0
  - name: node-simulator
    newName: hotfleet/node-simulator
    newTag: 0.9.0
  - name: console
    newName: hotfleet/console
    newTag: 0.9.0
  - name: cluster-node
    newName: hotfleet/cluster-node
    newTag: 0.9.0
  - name: bootstrap
    newName: hotfleet/bootstrap
    newTag: 0.9.0
