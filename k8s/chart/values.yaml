# The names of the objects are fixed, so a namespace holds one release. The chart contains no secrets: a Job generates
# keys and passwords in the cluster, and they outlive upgrades and `helm uninstall`.

image:
  # The --prefix of `./hotfleet images --push`. No images are published.
  registry: hotfleet
  # Default: the version of the chart.
  tag: ""
  # Pins images by their program, such as {patch-service: "sha256:…", bootstrap: "sha256:…"}.
  digests: {}
  # Always, IfNotPresent or Never.
  pullPolicy: ""
  # Names of Secrets.
  pullSecrets: []

# Set this for images built with `./hotfleet images --native`. It lowers the services' memory and probes them more often.
native: false

# Environment variables of all three services, such as HOTFLEET_HISTORY_KEEP (docs/settings).
settings: {}

# Set a new value whenever you restore the database yourself. patch-service then pauses the fleets.
restoreId: ""

licensingService:
  # Default: 1, and an upgrade keeps the number that `kubectl scale` has set.
  replicas: null
  # Takes precedence over replicas.
  autoscaling: {enabled: false, minReplicas: 2, maxReplicas: 4, cpu: 700m}
  # Merged over the defaults: 100m of CPU, 384Mi of memory and a limit of 768Mi; with native, 200m, 320Mi and 512Mi.
  resources: {}
  # More environment variables, as in a pod. Use valueFrom for secrets.
  env: []
  # For a workload identity, a client certificate or a trust store: see examples/workload-identity.yaml. The other
  # programs take these too, except that the console has no service account.
  podLabels: {}
  podAnnotations: {}
  serviceAccountAnnotations: {}
  volumes: []
  volumeMounts: []
  # A host name creates an Ingress for this service alone, with the certificate in tlsSecret.
  ingress: {host: "", tlsSecret: licensing-service-tls}

patchService:
  replicas: null
  autoscaling: {enabled: false, minReplicas: 2, maxReplicas: 6, cpu: 700m}
  resources: {}
  env: []
  ingress: {host: "", tlsSecret: patch-service-tls}

nodeSimulator:
  # Without it, there are no checks, rehearsals, scenarios or simulated fleets on the server. Real fleets do not need it.
  enabled: true
  replicas: null
  resources: {}
  env: []
  ingress: {host: "", tlsSecret: node-simulator-tls}

console:
  # Needs the image of `./hotfleet images --console`.
  enabled: true
  replicas: null
  autoscaling: {enabled: false, minReplicas: 2, maxReplicas: 4, cpu: 700m}
  # Merged over the defaults: 100m of CPU, 256Mi of memory and a limit of 512Mi.
  resources: {}
  env: []
  ingress: {host: "", tlsSecret: console-tls}

ingress:
  # One host name for the console and, below /licensing, /patch and /simulator, the APIs.
  host: ""
  tlsSecret: hotfleet-tls
  # The private authority of that certificate as PEM, for agents to trust: --set-file ingress.issuer=ca.crt
  issuer: ""
  className: ""
  # The controller must accept bodies of 64 MiB.
  annotations: {}
  # The namespace of the ingress controller, which the network policies then admit. Without it, label the controller's
  # pods and namespace as docs/kubernetes.md describes.
  controllerNamespace: ""

proxy:
  # The proxy for outgoing requests, as http://host:port. The network policies then allow its port.
  url: ""
  # The name of a Secret with the keys username and password. Percent-encode special characters in both.
  credentialsSecret: ""
  # Hosts, domains and networks that are reached without the proxy. Names that end in .svc always are.
  noProxy: []

mail:
  # The SMTP server for messages. The network policies then let patch-service reach its port.
  host: ""
  port: 587
  from: ""
  # starttls, implicit (usually port 465) or none.
  tls: starttls
  # The name of a Secret with the keys username and password.
  credentialsSecret: ""
  # The name of a Secret whose key ca.crt has the issuer of the server's certificate, if that is private.
  caSecret: ""

webhooks:
  # The name of a Secret. Webhooks and Teams targets refer to its keys.
  secret: ""

oidc:
  # The identity provider's issuer; setting it enables sign-in with it. Put the console's client secret in the Secret console-oidc, under the key
  # QUARKUS_OIDC_CREDENTIALS_SECRET.
  issuer: ""
  # The provider's jwks_uri.
  keys: ""
  clientId: console
  audience: hotfleet
  # Slashes select nested claims: realm_access/roles.
  rolesClaim: roles
  fleetsClaim: fleets
  # Roles for groups and app roles, in place of the fleets claim: [Hotfleet.Admin=admin, "Hotfleet.Lab=operator:lab"].
  grants: []
  # What the console requests besides openid.
  scopes: []

database:
  # included: one PostgreSQL pod with a daily backup. external: your server. cloudnativepg: needs that operator.
  # Changing the type does not move the data.
  type: included
  included:
    image: postgres:18
    # These two apply only to a new installation. docs/kubernetes.md shows how to grow the volume.
    storage: 10Gi
    storageClass: ""
    # The volume of the backups outlives `helm uninstall`. Default storageClass: that of the database.
    backup: {enabled: true, keep: 7, storage: 10Gi, storageClass: ""}
    resources:
      requests: {cpu: 100m, memory: 128Mi}
      limits: {memory: 1Gi}
  # Before installing, create the Secret hotfleet-postgres with the username and password of a user that may create
  # roles and databases.
  external:
    host: ""
    port: 5432
    # The name of a Secret whose key ca.crt has the authority of the server's certificate.
    caSecret: ""
    # disable, prefer, require, verify-ca or verify-full. Default: verify-full with a caSecret, and otherwise prefer.
    sslMode: ""
  cloudnativepg:
    # The network policies admit the operator from there.
    operatorNamespace: cnpg-system
    # Any fields of the Cluster's spec, such as imageName.
    spec:
      instances: 3
      postgresql:
        # failoverQuorum promotes no standby that may lack an acknowledged commit. It needs CloudNativePG 1.28.
        synchronous: {method: any, number: 1, failoverQuorum: true}
        # Enough for the default maxReplicas: docs/scale.md.
        parameters: {max_connections: "200"}
      affinity:
        topologyKey: topology.kubernetes.io/zone
        podAntiAffinityType: preferred
        # The key above replaces the operator's spreading by node, which a cluster with fewer than three zones needs.
        additionalPodAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {cnpg.io/cluster: postgres, cnpg.io/podRole: instance}
      resources:
        requests: {cpu: 500m, memory: 1Gi}
        limits: {memory: 2Gi}
      storage: {size: 20Gi}
    backup:
      # The configuration of an ObjectStore of the Barman Cloud plugin; see examples/backup.yaml. Backups are suspended
      # while it is empty.
      objectStore: {}
      # A cron expression with six fields; the first is the seconds.
      schedule: "0 0 12 * * *"
      retention: 30d
      # The folder in the object store. A recovered database needs a new one.
      serverName: postgres
    # Takes effect only when the Cluster is created: docs/backup.md.
    recovery:
      # The serverName of the backups to restore.
      from: ""
      # Such as 2027-01-12T18:00:00Z. Default: the latest archived state.
      targetTime: ""

monitoring:
  # A ServiceMonitor and alert rules for the Prometheus operator, and a dashboard for Grafana.
  enabled: false
  # The labels by which your Prometheus selects the ServiceMonitor and the rules.
  labels: {}
  prometheusNamespace: monitoring

networkPolicy:
  enabled: true
  # Also deny all traffic of other pods in the namespace.
  isolateNamespace: false
  # Let the services that call Azure use the managed identity of their node. A workload identity does not need this.
  managedIdentity: false
  # More egress rules for Hotfleet's pods, such as for a webhook or an object store on a port other than 443.
  extraEgress: []

# Spread the replicas of the three services over zones and nodes.
spread: false
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
# For every object and pod.
commonLabels: {}
# For every pod.
podAnnotations: {}
