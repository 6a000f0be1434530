{{- define "hotfleet.bootstrapPod" -}}
metadata:
  {{- include "hotfleet.podMetadata" (list $ "bootstrap" dict (include "hotfleet.settings" $ | sha256sum)) | nindent 2 }}
spec:
  serviceAccountName: bootstrap
  restartPolicy: OnFailure
  securityContext:
    runAsNonRoot: true
    seccompProfile: {type: RuntimeDefault}
  {{- include "hotfleet.placement" $ | indent 2 }}
  containers:
    - name: bootstrap
      {{- include "hotfleet.image" (list $ "bootstrap") | nindent 6 }}
      envFrom:
        - configMapRef: {name: hotfleet}
      resources:
        requests: {cpu: 100m, memory: 64Mi}
        limits: {memory: 192Mi}
      {{- include "hotfleet.containerSecurity" $ | nindent 6 }}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        {{- include "hotfleet.databaseCaMount" $ | indent 8 }}
  volumes:
    {{- include "hotfleet.databaseCaVolume" $ | indent 4 }}
    - name: tmp
      emptyDir: {sizeLimit: 16Mi}
{{- end }}

{{- /*
A Job cannot be changed, so each revision has its own, and Helm deletes the previous one. The hash serves tools that
always render revision 1. It is not a hook: the database waits for its password, and it waits for the database.
*/}}
{{- $pod := include "hotfleet.bootstrapPod" $ }}
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "hotfleet.metadata" (list $ (printf "bootstrap-%d-%s" .Release.Revision (sha256sum $pod | trunc 8))) | nindent 2 }}
spec:
  backoffLimit: 10
  template:
    {{- $pod | nindent 4 }}
