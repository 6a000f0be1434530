# The overlay ha with exactly two replicas of each service, and without the objects that need an operator.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: hotfleet-play
resources: [../../../overlays/ha]
configMapGenerator:
  - name: hotfleet
    behavior: merge
    # As in ../../suite.
    literals:
      - HOTFLEET_FLEET_EXCHANGE_EVERY=1s
      - HOTFLEET_FLEET_EXCHANGE_PAUSE_MAX=4s
      - JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1
replicas:
  - {name: licensing-service, count: 2}
  - {name: patch-service, count: 2}
patches:
  - target: {kind: HorizontalPodAutoscaler}
    patch: |-
      - {op: replace, path: /spec/maxReplicas, value: 2}
  - target: {group: postgresql.cnpg.io|monitoring.coreos.com}
    patch: |-
      {$patch: delete, apiVersion: v1, kind: Any, metadata: {name: any}}
  # One release replaces itself here, so the pods need not stop first.
  - target: {kind: Deployment}
    patch: |-
      - {op: replace, path: /spec/strategy, value: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}}
