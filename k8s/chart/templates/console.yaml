{{- if .Values.console.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "hotfleet.metadata" (list $ "console") | nindent 2 }}
data:
  {{- include "hotfleet.consoleSettings" $ | nindent 2 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "hotfleet.metadata" (list $ "console") | nindent 2 }}
spec:
  {{- include "hotfleet.replicas" .Values.console | nindent 2 }}
  selector:
    matchLabels: {app: console}
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  template:
    metadata:
      {{- $calls := dict "hotfleet.io/calls-licensing-service" "true" "hotfleet.io/calls-patch-service" "true" "hotfleet.io/calls-node-simulator" "true" }}
      {{- $own := merge (dict "podLabels" $calls) .Values.console }}
      {{- include "hotfleet.podMetadata" (list $ "console" $own (include "hotfleet.consoleSettings" $ | sha256sum)) | nindent 6 }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      {{- include "hotfleet.placement" $ | indent 6 }}
      containers:
        - name: console
          {{- include "hotfleet.image" (list $ "console") | nindent 10 }}
          ports:
            - {name: http, containerPort: 8080}
          envFrom:
            - configMapRef: {name: console}
            - secretRef: {name: console-oidc, optional: {{ empty .Values.oidc.issuer }}}
          {{- with concat (include "hotfleet.proxyEnv" $ | fromJsonArray) .Values.console.env }}
          env: {{ toJson . }}
          {{- end }}
          startupProbe:
            httpGet: {path: /q/health/started, port: http}
            periodSeconds: 1
            timeoutSeconds: 5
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
          {{- $defaults := "{requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 512Mi}}" }}
          resources: {{ mergeOverwrite (fromYaml $defaults) .Values.console.resources | toJson }}
          {{- include "hotfleet.containerSecurity" $ | nindent 10 }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- with .Values.console.volumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        {{- with .Values.console.volumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        - name: tmp
          emptyDir: {sizeLimit: 1100Mi}
{{- end }}
