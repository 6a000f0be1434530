# Runs the services as native executables (./hotfleet images --native), which start quickly and need less memory.
# patch-service 0.5.0 used 282 MiB with two fleets of 20 servers, which the request covers.
# The limit leaves room for large rehearsals.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: Deployment|StatefulSet, name: licensing-service|patch-service|node-simulator}
    patch: |-
      - op: replace
        path: /spec/template/spec/containers/0/resources
        value:
          requests: {cpu: 200m, memory: 320Mi}
          limits: {memory: 512Mi}
      - op: replace
        path: /spec/template/spec/containers/0/readinessProbe
        value:
          httpGet: {path: /q/health/ready, port: http}
          periodSeconds: 1
          timeoutSeconds: 2
      - op: replace
        path: /spec/template/spec/containers/0/livenessProbe
        value:
          httpGet: {path: /q/health/live, port: http}
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 6
