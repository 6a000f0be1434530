# The dev overlay with images that are already on the nodes: ./hotfleet images --base none --postgres
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: hotfleet
resources: [../dev]
components: [../../components/user-accounts]
images:
  - name: postgres
    newName: hotfleet/postgres
    newTag: 0.9.0
