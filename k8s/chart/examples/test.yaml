# Images that are already on the nodes: ./hotfleet images --base none --postgres --console
database:
  included:
    image: hotfleet/postgres:0.9.0
