# Passes. An application with three tiers that does not reconnect to its database by itself.
# In November, only the database restarts, because the other two servers are hotpatched.
# Their reconnect scripts end the outage. Delete the line reconnectScripts, and the scenario fails.
fleet: erp
zone: Europe/Berlin
defaults: {kb: up-to-date, window: "saturday 20:00-04:00"}
servers:
  - {name: erp-db, application: erp, product: windows-server-2022, edition: standard}
  - {name: erp-app, application: erp, needs: [erp-db]}
  - {name: erp-web, application: erp, needs: [erp-app]}
scenario:
  from: 2026-11
  doesNotReconnect: [erp]
  reconnectScripts: [erp-app, erp-web]
