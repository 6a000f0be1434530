# Seven servers before November 2025. The other files in this folder contain an invented update history for that month.
fleet: shop
policy:
  rings: [{name: all, share: 100%}]   # the history is that of a fleet without pilots
  otherUpdates: report
servers:
  - name: web-[1-7]
    kb: KB5066835
    window: {day: saturday, start: "22:00", hours: 4, zone: UTC}
