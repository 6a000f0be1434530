# An example: the console behind an ingress with TLS, beside any other overlay. Put your own host in both files.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: hotfleet
resources: [../../console, published.yaml]
configMapGenerator:
  - name: console
    behavior: merge
    literals:
      - HOTFLEET_HTTP_NAMES=hotfleet.contoso.example
      # The ingress ends TLS and says so; the network policy lets nobody else in.
      - QUARKUS_HTTP_PROXY_PROXY_ADDRESS_FORWARDING=true
      - QUARKUS_HTTP_PROXY_ALLOW_X_FORWARDED=true
