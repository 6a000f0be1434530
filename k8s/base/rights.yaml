# One account a service, each with the least that it needs. licensing-service reads the cluster's public keys alone,
# which every account may.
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
# Leads rollouts by a Lease, tells of them by Events.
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
# Reads how many simulators there are, and scales itself when a scenario asks for it.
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
# A right to make cannot name what is made; reading can.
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
