apiVersion: apps/v1
kind: Deployment
metadata:
  name: console
spec:
  selector:
    matchLabels: {app: console}
  strategy:
    # Stop an old pod only after its replacement is ready.
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  template:
    metadata:
      labels:
        app: console
        app.kubernetes.io/part-of: hotfleet
        hotfleet.io/calls-licensing-service: "true"
        hotfleet.io/calls-patch-service: "true"
        hotfleet.io/calls-node-simulator: "true"
    spec:
      # The console has no key and no permissions: it calls the services with the signed-in user's token.
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: console
          image: console
          ports:
            - {name: http, containerPort: 8080}
          envFrom:
            - configMapRef: {name: console}
            - secretRef: {name: console-oidc, optional: true}
          startupProbe:
            httpGet: {path: /q/health/started, port: http}
            periodSeconds: 1
            timeoutSeconds: 5
            # The console starts slowly, because it has no ahead-of-time cache.
            failureThreshold: 600
          readinessProbe:
            httpGet: {path: /q/health/ready, port: http}
            periodSeconds: 2
            timeoutSeconds: 2
          livenessProbe:
            httpGet: {path: /q/health/live, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          # Room for 16 uploads of 64 MiB.
          emptyDir: {sizeLimit: 1100Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: console
spec:
  selector: {app: console}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: console
spec:
  # Unlike minAvailable, this also lets a node be drained when there is only one replica.
  maxUnavailable: 1
  # Otherwise an outage of the database would block every drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: console}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: console}
spec:
  podSelector:
    matchLabels: {app: console}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - namespaceSelector: {matchLabels: {hotfleet.io/callers: "true"}}
          podSelector: {matchLabels: {hotfleet.io/calls-console: "true"}}
      ports: [{protocol: TCP, port: 8080}]
  egress:
    - to:
        - podSelector: {matchLabels: {app: licensing-service}}
        - podSelector: {matchLabels: {app: patch-service}}
        - podSelector: {matchLabels: {app: node-simulator}}
      ports: [{protocol: TCP, port: 8080}]
