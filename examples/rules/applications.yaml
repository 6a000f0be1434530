# Two applications share a database that cannot be hotpatched. See docs/applications.md.
fleet: apps
zone: Europe/Berlin
defaults: {kb: up-to-date, window: "saturday 20:00-04:00"}
servers:
  - {name: sql-1, product: windows-server-2022, edition: standard}
  - {name: erp-app, application: erp, needs: [sql-1]}
  - {name: "erp-web-[1-2]", application: erp, needs: [erp-app]}
  - {name: crm, application: crm, needs: [sql-1]}
neverTogether:
  - {name: erp-web, machines: "erp-web-[1-2]"}
scenario: {from: 2026-11, to: 2026-11}
