# Three instances; each commit is stored on two of them. The bootstrap Job creates the superuser's password.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: postgres}
spec:
  instances: 3
  enableSuperuserAccess: true
  superuserSecret: {name: hotfleet-postgres}
  inheritedMetadata:
    labels: {app: postgres, app.kubernetes.io/part-of: hotfleet}
  postgresql:
    # failoverQuorum promotes no standby that may lack an acknowledged commit. It needs CloudNativePG 1.28.
    synchronous: {method: any, number: 1, failoverQuorum: true}
    # The default of 100 is too few for the most replicas that scaling.yaml allows.
    parameters: {max_connections: "200"}
  affinity:
    topologyKey: topology.kubernetes.io/zone
    podAntiAffinityType: preferred
    # The key above replaces the operator's spreading by node, which a cluster with fewer than three zones needs.
    additionalPodAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {cnpg.io/cluster: postgres, cnpg.io/podRole: instance}
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 2Gi}
  storage: {size: 20Gi}
