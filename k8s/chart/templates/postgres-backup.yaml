{{- $included := .Values.database.included }}
{{- /* `helm upgrade --reuse-values` omits the defaults that an earlier chart did not have. */}}
{{- $backup := mergeOverwrite (dict "enabled" true "keep" 7 "storage" "10Gi") ($included.backup | default dict) }}
{{- if and (eq .Values.database.type "included") $backup.enabled }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "hotfleet.metadata" (list $ "postgres-backup") | nindent 2 }}
spec:
  selector:
    matchLabels: {app: postgres-backup}
  strategy: {type: Recreate}
  template:
    metadata:
      {{- include "hotfleet.podMetadata" (list $ "postgres-backup" dict "") | nindent 6 }}
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      {{- include "hotfleet.placement" $ | indent 6 }}
      containers:
        - name: postgres-backup
          image: {{ quote $included.image }}
          {{- with .Values.image.pullPolicy }}
          imagePullPolicy: {{ . }}
          {{- end }}
          command: [sh, /script/backup.sh, daily]
          env:
            - {name: KEEP, value: {{ quote $backup.keep }}}
            - {name: PGHOST, value: postgres}
            - {name: PGUSER, value: postgres}
            - {name: PGCONNECT_TIMEOUT, value: "10"}
            - name: PGPASSWORD
              valueFrom: {secretKeyRef: {name: hotfleet-postgres, key: password}}
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {memory: 512Mi}
          {{- include "hotfleet.containerSecurity" $ | nindent 10 }}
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
  {{- include "hotfleet.metadata" (list $ "postgres-backups") | nindent 2 }}
  annotations: {helm.sh/resource-policy: keep}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: {{ quote $backup.storage }}}}
  {{- with $backup.storageClass | default $included.storageClass }}
  storageClassName: {{ quote . }}
  {{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "hotfleet.metadata" (list $ "postgres-backup") | nindent 2 }}
data:
  backup.sh: {{ .Files.Get "files/backup.sh" | replace "\r" "" | toJson }}
{{- end }}
