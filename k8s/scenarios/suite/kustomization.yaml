# The services that manage the scenarios' clusters of pods, and those clusters' network policies.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: hotfleet-play
resources: [../../overlays/test, network.yaml]
configMapGenerator:
  - name: hotfleet
    behavior: merge
    literals:
      # Simulated nodes fetch a command within one second instead of five.
      - HOTFLEET_FLEET_EXCHANGE_EVERY=1s
      # They also retry sooner after a pod that served them is deleted.
      - HOTFLEET_FLEET_EXCHANGE_PAUSE_MAX=4s
      # These pods run for minutes and share processors with the nodes, so the optimising compiler would not pay off.
      - JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1
patches:
  # One release replaces itself here, so the pods need not stop first.
  - target: {kind: Deployment}
    patch: |-
      - {op: replace, path: /spec/strategy, value: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}}
