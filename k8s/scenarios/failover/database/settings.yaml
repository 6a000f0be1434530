# Patroni keeps its default timeouts: the primary's lease lasts 30 s and is renewed every 10 s.
scope: postgres-rw
kubernetes:
  use_endpoints: true
  labels: {app: postgres}
  ports: [{name: postgres, port: 5432}]
restapi:
  listen: 0.0.0.0:8000
bootstrap:
  initdb: [{encoding: UTF8}, {locale: C}]
  dcs:
    # As in the overlay ha, a commit waits for any one standby.
    synchronous_mode: quorum
    synchronous_mode_strict: true
    postgresql:
      use_pg_rewind: true
      parameters: {max_connections: 200, unix_socket_directories: /tmp}
postgresql:
  listen: 0.0.0.0:5432
  data_dir: /data/pgdata
  pgpass: /tmp/pgpass
  basebackup: {checkpoint: fast}
  pg_hba: [host all all all scram-sha-256, host replication replicator all scram-sha-256]
  authentication:
    superuser: {username: postgres}
    replication: {username: replicator}
