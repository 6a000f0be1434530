apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "hotfleet.metadata" (list $ "hotfleet") | nindent 2 }}
data:
  {{- include "hotfleet.settings" $ | nindent 2 }}

{{- $services := list
  (dict "name" "licensing-service" "values" .Values.licensingService "database" "licensing" "tmp" "1Gi" "callers" "node-simulator,patch-service")
  (dict "name" "patch-service" "values" .Values.patchService "database" "patch" "tmp" "64Mi" "callers" "node-simulator" "calls" true) }}
{{- if dig "enabled" true .Values.nodeSimulator }}
{{- $services = append $services (dict "name" "node-simulator" "values" .Values.nodeSimulator "database" "simulator" "tmp" "4Gi" "sharded" true "calls" true) }}
{{- end }}
{{- range $services }}
{{- $messages := ternary (include "hotfleet.messages" $ | fromJson) (dict) (eq .name "patch-service") }}
---
apiVersion: apps/v1
kind: {{ if .sharded }}StatefulSet{{ else }}Deployment{{ end }}
metadata:
  {{- include "hotfleet.metadata" (list $ .name) | nindent 2 }}
spec:
  {{- include "hotfleet.replicas" .values | nindent 2 }}
  selector:
    matchLabels: {app: {{ .name }}}
  {{- if .sharded }}
  serviceName: {{ .name }}-pods
  podManagementPolicy: Parallel
  {{- else }}
  strategy:
    {{- /* The pods of 0.8.0, which had no version label, do not notice that their database has been migrated. */}}
    {{- if dig "metadata" "labels" "app.kubernetes.io/version" "" (lookup "apps/v1" "Deployment" $.Release.Namespace .name) }}
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
    {{- else }}
    type: Recreate
    {{- end }}
  {{- end }}
  template:
    metadata:
      {{- include "hotfleet.podMetadata" (list $ .name .values (include "hotfleet.settings" $ | sha256sum)) | nindent 6 }}
    spec:
      serviceAccountName: {{ .name }}
      automountServiceAccountToken: true
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      {{- include "hotfleet.placement" $ | indent 6 }}
      {{- if $.Values.spread }}
      topologySpreadConstraints:
        {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
        - maxSkew: 1
          topologyKey: {{ . }}
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app.kubernetes.io/part-of: hotfleet}}
          matchLabelKeys: [app]
        {{- end }}
      {{- end }}
      containers:
        - name: {{ .name }}
          {{- include "hotfleet.image" (list $ .name) | nindent 10 }}
          ports:
            - {name: http, containerPort: 8080}
          envFrom:
            - configMapRef: {name: hotfleet}
          env:
            {{- with .callers }}
            - {name: HOTFLEET_ACCESS_SERVICE_ACCOUNTS, value: {{ quote . }}}
            {{- end }}
            {{- if .sharded }}
            - name: HOTFLEET_OWNER_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: HOTFLEET_OWNER_REPLAY, value: "true"}
            {{- end }}
            {{- if .calls }}
            - {name: HOTFLEET_CALL_TOKEN_FILE, value: /identity/token}
            {{- end }}
            - {name: HOTFLEET_DB_NAME, value: {{ .database }}}
            - name: HOTFLEET_DB_USER
              valueFrom: {secretKeyRef: {name: {{ .database }}-database, key: username}}
            - name: HOTFLEET_DB_PASSWORD
              valueFrom: {secretKeyRef: {name: {{ .database }}-database, key: password}}
            {{- if and (eq .name "licensing-service") $.Values.ingress.host }}
            - {name: HOTFLEET_LICENSING_ONBOARDING_PUBLIC_URL, value: "https://{{ $.Values.ingress.host }}/licensing"}
            {{- else if and (eq .name "licensing-service") .values.ingress.host }}
            - {name: HOTFLEET_LICENSING_ONBOARDING_PUBLIC_URL, value: {{ print "https://" .values.ingress.host | quote }}}
            {{- with $.Values.patchService.ingress.host }}
            - {name: HOTFLEET_LICENSING_ONBOARDING_PATCH_URL, value: {{ print "https://" . | quote }}}
            {{- end }}
            {{- end }}
            {{- if and (eq .name "licensing-service") (hasKey $.Values.settings "HOTFLEET_DIRECTORY_URLS") }}
            {{- /* Otherwise all users share the console's address, and its limit on wrong passwords. */}}
            {{- $own := toJson .values.env }}
            {{- range list "QUARKUS_HTTP_PROXY_PROXY_ADDRESS_FORWARDING" "QUARKUS_HTTP_PROXY_ALLOW_X_FORWARDED" }}
            {{- if not (contains . $own) }}
            - {name: {{ . }}, value: "true"}
            {{- end }}
            {{- end }}
            {{- end }}
            {{- with concat (include "hotfleet.proxyEnv" $ | fromJsonArray) (default (list) $messages.env) .values.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          startupProbe:
            httpGet: {path: /q/health/started, port: http}
            periodSeconds: 1
            failureThreshold: 600
          readinessProbe:
            httpGet: {path: /q/health/ready, port: http}
            periodSeconds: {{ ternary 1 2 $.Values.native }}
            timeoutSeconds: 2
          livenessProbe:
            httpGet: {path: /q/health/live, port: http}
            periodSeconds: {{ ternary 5 10 $.Values.native }}
            timeoutSeconds: 5
            failureThreshold: 6
          {{- $defaults := ternary
            "{requests: {cpu: 200m, memory: 320Mi}, limits: {memory: 512Mi}}"
            "{requests: {cpu: 100m, memory: 384Mi}, limits: {memory: 768Mi}}"
            $.Values.native }}
          resources: {{ mergeOverwrite (fromYaml $defaults) .values.resources | toJson }}
          {{- include "hotfleet.containerSecurity" $ | nindent 10 }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: access, mountPath: /access, readOnly: true}
            {{- range $messages.mounts }}
            - {{ toJson . }}
            {{- end }}
            {{- if .calls }}
            - {name: identity, mountPath: /identity, readOnly: true}
            {{- end }}
            {{- if $.Values.ingress.issuer }}
            - {name: issuer, mountPath: /issuer, readOnly: true}
            {{- end }}
            {{- include "hotfleet.databaseCaMount" $ | indent 12 }}
            {{- with .values.volumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        {{- with .values.volumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- if $.Values.ingress.issuer }}
        - name: issuer
          configMap: {name: hotfleet-issuer}
        {{- end }}
        {{- include "hotfleet.databaseCaVolume" $ | indent 8 }}
        - name: tmp
          emptyDir: {sizeLimit: {{ .tmp }}}
        - name: access
          secret:
            secretName: hotfleet-access
            items: [{key: public-keys.json, path: public-keys.json}]
        {{- range $messages.volumes }}
        - {{ toJson . }}
        {{- end }}
        {{- if .calls }}
        - name: identity
          projected:
            sources:
              - serviceAccountToken: {path: token, audience: hotfleet, expirationSeconds: 3600}
        {{- end }}
{{- end }}
{{- if dig "enabled" true .Values.nodeSimulator }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "hotfleet.metadata" (list $ "node-simulator-pods") | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: node-simulator}
  ports:
    - {name: http, port: 8080, targetPort: http}
{{- end }}
