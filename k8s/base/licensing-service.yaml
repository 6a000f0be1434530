apiVersion: apps/v1
kind: Deployment
metadata:
  name: licensing-service
spec:
  selector:
    matchLabels: {app: licensing-service}
  strategy:
    # The pods of 0.8.0 do not notice that a newer release has migrated their database, so they must stop first.
    type: Recreate
  template:
    metadata:
      labels: {app: licensing-service, app.kubernetes.io/part-of: hotfleet}
    spec:
      serviceAccountName: licensing-service
      automountServiceAccountToken: true
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: licensing-service
          image: licensing-service
          ports:
            - {name: http, containerPort: 8080}
          envFrom:
            - configMapRef: {name: hotfleet}
          env:
            - {name: HOTFLEET_ACCESS_SERVICE_ACCOUNTS, value: "node-simulator,patch-service"}
            - {name: HOTFLEET_DB_NAME, value: licensing}
            - name: HOTFLEET_DB_USER
              valueFrom: {secretKeyRef: {name: licensing-database, key: username}}
            - name: HOTFLEET_DB_PASSWORD
              valueFrom: {secretKeyRef: {name: licensing-database, key: password}}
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
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 1Gi}   # a refresh from Azure saves about 4 KiB for each machine
        - name: access
          secret:
            secretName: hotfleet-access
            items: [{key: public-keys.json, path: public-keys.json}]
---
apiVersion: v1
kind: Service
metadata:
  name: licensing-service
  labels: {hotfleet.io/metrics: "true"}
spec:
  selector: {app: licensing-service}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: licensing-service
spec:
  # Unlike minAvailable, this also lets a node be drained when there is only one replica.
  maxUnavailable: 1
  # Otherwise an outage of the database would block every drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: licensing-service}
