apiVersion: v1
kind: Namespace
metadata: {name: hotfleet-monitoring}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: prometheus, namespace: hotfleet-monitoring}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: hotfleet-prometheus}
rules:
  - {apiGroups: [""], resources: [nodes, nodes/proxy, services, endpoints, pods], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: hotfleet-prometheus}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: hotfleet-prometheus}
subjects: [{kind: ServiceAccount, name: prometheus, namespace: hotfleet-monitoring}]
---
apiVersion: v1
kind: Pod
metadata:
  name: prometheus
  namespace: hotfleet-monitoring
  labels: {app.kubernetes.io/name: prometheus}
spec:
  serviceAccountName: prometheus
  containers:
    - name: prometheus
      image: hotfleet/prometheus:test
      command: [/prometheus, --config.file=/config/prometheus.yaml, --storage.tsdb.path=/data]
      readinessProbe: {httpGet: {path: /-/ready, port: 9090}, periodSeconds: 2}
      resources: {requests: {cpu: 100m}}
      volumeMounts: [{name: config, mountPath: /config}, {name: data, mountPath: /data}]
  volumes:
    - {name: config, secret: {secretName: prometheus}}
    - {name: data, emptyDir: {}}
