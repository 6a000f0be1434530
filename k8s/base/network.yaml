# All traffic is denied except what the policies below allow. Hotfleet's own pods are identified by their app label.
# Any other caller needs the pod label hotfleet.io/calls-<service>: "true". In another namespace, it also needs the
# namespace label hotfleet.io/callers: "true", which someone who can only create pods cannot set.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: nothing}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
# No selector matches a node-local DNS cache or a cloud's resolver, so port 53 is open to any address.
# OpenShift's DNS pods listen on 5353, and policies see that port instead of the Service's.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: names}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/part-of: hotfleet}
  policyTypes: [Egress]
  egress:
    - ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]
    - to:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: openshift-dns}
      ports: [{protocol: UDP, port: 5353}, {protocol: TCP, port: 5353}]
---
# No selector matches the API server, so its usual ports are open to any address (8443: minikube, 16443: MicroK8s).
# licensing-service and patch-service also reach Azure through port 443.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: kubernetes-api}
spec:
  podSelector:
    matchExpressions:
      - {key: app, operator: In, values: [licensing-service, patch-service, node-simulator, bootstrap]}
  policyTypes: [Egress]
  egress:
    - ports: [{protocol: TCP, port: 443}, {protocol: TCP, port: 6443}, {protocol: TCP, port: 8443}, {protocol: TCP, port: 16443}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: licensing-service}
spec:
  podSelector:
    matchLabels: {app: licensing-service}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: {matchLabels: {app: patch-service}}
        - podSelector: {matchLabels: {app: node-simulator}}
        - podSelector: {matchLabels: {hotfleet.io/calls-licensing-service: "true"}}
        - namespaceSelector: {matchLabels: {hotfleet.io/callers: "true"}}
          podSelector: {matchLabels: {hotfleet.io/calls-licensing-service: "true"}}
      ports: [{protocol: TCP, port: 8080}]
  egress:
    - to: [{podSelector: {matchLabels: {app: postgres}}}]
      ports: [{protocol: TCP, port: 5432}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: patch-service}
spec:
  podSelector:
    matchLabels: {app: patch-service}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: {matchLabels: {app: node-simulator}}
        - podSelector: {matchLabels: {hotfleet.io/calls-patch-service: "true"}}
        - namespaceSelector: {matchLabels: {hotfleet.io/callers: "true"}}
          podSelector: {matchLabels: {hotfleet.io/calls-patch-service: "true"}}
      ports: [{protocol: TCP, port: 8080}]
  egress:
    - to: [{podSelector: {matchLabels: {app: postgres}}}]
      ports: [{protocol: TCP, port: 5432}]
    - to: [{podSelector: {matchLabels: {app: licensing-service}}}]
      ports: [{protocol: TCP, port: 8080}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: node-simulator}
spec:
  podSelector:
    matchLabels: {app: node-simulator}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: {matchLabels: {hotfleet.io/calls-node-simulator: "true"}}
        - namespaceSelector: {matchLabels: {hotfleet.io/callers: "true"}}
          podSelector: {matchLabels: {hotfleet.io/calls-node-simulator: "true"}}
      ports: [{protocol: TCP, port: 8080}]
  egress:
    - to: [{podSelector: {matchLabels: {app: postgres}}}]
      ports: [{protocol: TCP, port: 5432}]
    - to:
        - podSelector: {matchLabels: {app: licensing-service}}
        - podSelector: {matchLabels: {app: patch-service}}
      ports: [{protocol: TCP, port: 8080}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: bootstrap}
spec:
  podSelector:
    matchExpressions:
      - {key: app, operator: In, values: [bootstrap, postgres-backup]}
  policyTypes: [Egress]
  egress:
    - to: [{podSelector: {matchLabels: {app: postgres}}}]
      ports: [{protocol: TCP, port: 5432}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: postgres}
spec:
  podSelector:
    matchLabels: {app: postgres}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {matchLabels: {app: licensing-service}}
        - podSelector: {matchLabels: {app: patch-service}}
        - podSelector: {matchLabels: {app: node-simulator}}
        - podSelector: {matchLabels: {app: bootstrap}}
        - podSelector: {matchLabels: {app: postgres-backup}}
      ports: [{protocol: TCP, port: 5432}]
