# Each service has its own account with the minimum permissions. licensing-service only reads the cluster's public
# keys, which every account may do.
apiVersion: v1
kind: ServiceAccount
metadata: {name: licensing-service}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: patch-service}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: node-simulator}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: bootstrap}
---
# patch-service elects its leader with a Lease, and reports rollouts as Events.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: patch-service}
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create]}
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [hotfleet-rollouts]
    verbs: [get, update, patch]
  - {apiGroups: [events.k8s.io, ""], resources: [events], verbs: [create, patch]}
---
# node-simulator reads its number of replicas, and scales itself when a scenario requests it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: node-simulator}
rules:
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [node-simulator]
    verbs: [get]
  - apiGroups: [apps]
    resources: [statefulsets/scale]
    resourceNames: [node-simulator]
    verbs: [get, update]
---
# Kubernetes can restrict reading to named Secrets, but not creating.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: bootstrap}
rules:
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
  - apiGroups: [""]
    resources: [secrets]
    resourceNames:
      - hotfleet-access
      - hotfleet-metrics
      - hotfleet-postgres
      - licensing-database
      - patch-database
      - simulator-database
    verbs: [get]
  # It replaces a signing key that was restored from a copy, and Prometheus's token with it.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [hotfleet-access, hotfleet-metrics]
    verbs: [update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: patch-service}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: patch-service}
subjects: [{kind: ServiceAccount, name: patch-service}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: node-simulator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: node-simulator}
subjects: [{kind: ServiceAccount, name: node-simulator}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: bootstrap}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: bootstrap}
subjects: [{kind: ServiceAccount, name: bootstrap}]
