# The suite that drives the scenarios' clusters of pods, and what these may reach.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: hotfleet-play
resources: [../../overlays/test, network.yaml]
configMapGenerator:
  - name: hotfleet
    behavior: merge
    literals:
      # a node of a simulated fleet takes a command within a second, not within five
      - HOTFLEET_FLEET_EXCHANGE_EVERY=1s
      # and asks again soon where somebody has deleted what would answer
      - HOTFLEET_FLEET_EXCHANGE_PAUSE_MAX=4s
      # its pods live for minutes and share processors with the nodes: the optimising compiler would only take those
      - JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1
