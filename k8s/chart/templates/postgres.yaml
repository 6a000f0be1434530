{{- if eq .Values.database.type "included" }}
{{- $included := .Values.database.included }}
{{- /* Kubernetes refuses a changed claim template, so an existing database keeps its size. */}}
{{- $storage := $included.storage }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace "postgres" }}
{{- $storage = (first .spec.volumeClaimTemplates).spec.resources.requests.storage }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "hotfleet.metadata" (list $ "postgres") | nindent 2 }}
spec:
  serviceName: postgres
  selector:
    matchLabels: {app: postgres}
  template:
    metadata:
      {{- include "hotfleet.podMetadata" (list $ "postgres" dict "") | nindent 6 }}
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
        - name: postgres
          image: {{ quote $included.image }}
          {{- with .Values.image.pullPolicy }}
          imagePullPolicy: {{ . }}
          {{- end }}
          ports:
            - {name: postgres, containerPort: 5432}
          env:
            - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
            - name: POSTGRES_PASSWORD
              valueFrom: {secretKeyRef: {name: hotfleet-postgres, key: password}}
          readinessProbe:
            tcpSocket: {port: postgres}
            periodSeconds: 1
          resources: {{ toJson $included.resources }}
          {{- include "hotfleet.containerSecurity" $ | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/postgresql/data}
            - {name: run, mountPath: /tmp, subPath: tmp}
            - {name: run, mountPath: /var/run/postgresql, subPath: run}
            - {name: shm, mountPath: /dev/shm}
      volumes:
        - name: run
          emptyDir: {sizeLimit: 64Mi}
        - name: shm
          emptyDir: {medium: Memory, sizeLimit: 128Mi}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ quote $storage }}}}
        {{- with $included.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "hotfleet.metadata" (list $ "postgres") | nindent 2 }}
spec:
  selector: {app: postgres}
  ports:
    - {name: postgres, port: 5432}
{{- end }}
