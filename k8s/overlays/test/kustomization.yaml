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
# That image has pg_dump only if it was built with --postgres-clients.
configMapGenerator:
  - {name: hotfleet, behavior: merge, literals: [HOTFLEET_MONITORING_DAILY_BACKUP=false]}
patches:
  - patch: '{apiVersion: apps/v1, kind: Deployment, metadata: {name: postgres-backup}, $patch: delete}'
  - patch: '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: postgres-backups}, $patch: delete}'
  - patch: '{apiVersion: v1, kind: ConfigMap, metadata: {name: postgres-backup}, $patch: delete}'
