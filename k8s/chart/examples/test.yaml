# Images that are already on the nodes: ./hotfleet images --base none --postgres --console
database:
  included:
    image: hotfleet/postgres:0.9.0
    # That image has pg_dump only if it was built with --postgres-clients.
    backup: {enabled: false}
