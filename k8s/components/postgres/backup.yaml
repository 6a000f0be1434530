# A pod that keeps running, unlike that of a CronJob, binds its volume at once, makes up for a missed day, and is there
# for a restore.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: postgres-backup
spec:
  selector:
    matchLabels: {app: postgres-backup}
  strategy: {type: Recreate}
  template:
    metadata:
      labels: {app: postgres-backup, app.kubernetes.io/part-of: hotfleet}
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: postgres-backup
          image: postgres
          command: [sh, /script/backup.sh, daily]
          env:
            - {name: KEEP, value: "7"}
            - {name: PGHOST, value: postgres}
            - {name: PGUSER, value: postgres}
            - {name: PGCONNECT_TIMEOUT, value: "10"}
            - name: PGPASSWORD
              valueFrom: {secretKeyRef: {name: hotfleet-postgres, key: password}}
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: backups, mountPath: /backups}
            - {name: script, mountPath: /script, readOnly: true}
      volumes:
        - name: backups
          persistentVolumeClaim: {claimName: postgres-backups}
        - name: script
          configMap: {name: postgres-backup}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: postgres-backups
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 10Gi}}
