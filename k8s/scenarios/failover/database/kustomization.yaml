# PostgreSQL under Patroni, in place of CloudNativePG: ./hotfleet images --patroni. The scenario creates the Secret
# hotfleet-postgres, and adds two standbys once the primary runs.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: hotfleet-play
resources: [patroni.yaml]
images:
  - name: patroni
    newName: hotfleet/patroni
    newTag: 0.9.0
configMapGenerator:
  - name: patroni
    files: [patroni.yml=settings.yaml]
