apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: node-simulator
spec:
  selector:
    matchLabels: {app: node-simulator}
  serviceName: node-simulator-pods
  podManagementPolicy: Parallel
  template:
    metadata:
      labels: {app: node-simulator, app.kubernetes.io/part-of: hotfleet}
    spec:
      serviceAccountName: node-simulator
      automountServiceAccountToken: true
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: node-simulator
          image: node-simulator
          ports:
            - {name: http, containerPort: 8080}
          envFrom:
            - configMapRef: {name: hotfleet}
          env:
            - name: HOTFLEET_OWNER_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            # Rerun the rehearsals that a lost pod left unfinished.
            - {name: HOTFLEET_OWNER_REPLAY, value: "true"}
            - {name: HOTFLEET_CALL_TOKEN_FILE, value: /identity/token}
            - {name: HOTFLEET_DB_NAME, value: simulator}
            - name: HOTFLEET_DB_USER
              valueFrom: {secretKeyRef: {name: simulator-database, key: username}}
            - name: HOTFLEET_DB_PASSWORD
              valueFrom: {secretKeyRef: {name: simulator-database, key: password}}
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
          emptyDir: {sizeLimit: 4Gi}   # room for two uploads of the largest size
        - name: access
          secret:
            secretName: hotfleet-access
            items: [{key: public-keys.json, path: public-keys.json}]
        # The token for calls to the other services. The API server does not accept it, and the kubelet renews it.
        - name: identity
          projected:
            sources:
              - serviceAccountToken: {path: token, audience: hotfleet, expirationSeconds: 3600}
---
apiVersion: v1
kind: Service
metadata:
  name: node-simulator
  labels: {hotfleet.io/metrics: "true"}
spec:
  selector: {app: node-simulator}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: v1
kind: Service
metadata:
  name: node-simulator-pods
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: node-simulator}
  ports:
    - {name: http, port: 8080, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: node-simulator
spec:
  # Unlike minAvailable, this also lets a node be drained when there is only one replica.
  maxUnavailable: 1
  # Otherwise an outage of the database would block every drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: node-simulator}
