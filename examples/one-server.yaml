# One real server for docs/curl.md. Server 2022 has no hotpatches, so it gets the cumulative update and restarts.
fleet: branch
servers:
  - {name: app-1, product: windows-server-2022, kb: KB5131090}
