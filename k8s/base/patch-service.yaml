apiVersion: apps/v1
kind: Deployment
metadata:
  name: patch-service
spec:
  selector:
    matchLabels: {app: patch-service}
  strategy:
    # The pods of 0.8.0 do not notice that a newer release has migrated their database, so they must stop first.
    type: Recreate
  template:
    metadata:
      labels: {app: patch-service, app.kubernetes.io/part-of: hotfleet}
    spec:
      serviceAccountName: patch-service
      automountServiceAccountToken: true
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: patch-service
          image: patch-service
          ports:
            - {name: http, containerPort: 8080}
          envFrom:
            - configMapRef: {name: hotfleet}
          env:
            - {name: HOTFLEET_ACCESS_SERVICE_ACCOUNTS, value: node-simulator}
            - {name: HOTFLEET_CALL_TOKEN_FILE, value: /identity/token}
            - {name: HOTFLEET_DB_NAME, value: patch}
            - name: HOTFLEET_DB_USER
              valueFrom: {secretKeyRef: {name: patch-database, key: username}}
            - name: HOTFLEET_DB_PASSWORD
              valueFrom: {secretKeyRef: {name: patch-database, key: password}}
          startupProbe:
            httpGet: {path: /q/health/started, port: http}
            periodSeconds: 1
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
            requests: {cpu: 100m, memory: 384Mi}
            limits: {memory: 768Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: access, mountPath: /access, readOnly: true}
            - {name: identity, mountPath: /identity, readOnly: true}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
        - name: access
          secret:
            secretName: hotfleet-access
            items: [{key: public-keys.json, path: public-keys.json}]
        # The token for calls to licensing-service. The API server does not accept it, and the kubelet renews it.
        - name: identity
          projected:
            sources:
              - serviceAccountToken: {path: token, audience: hotfleet, expirationSeconds: 3600}
---
apiVersion: v1
kind: Service
metadata:
  name: patch-service
  labels: {hotfleet.io/metrics: "true"}
spec:
  selector: {app: patch-service}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: patch-service
spec:
  # Unlike minAvailable, this also lets a node be drained when there is only one replica.
  maxUnavailable: 1
  # Otherwise an outage of the database would block every drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: patch-service}
