defaults: {hotpatching: enabled}
servers:
  - {name: ULM-WSUS, updateSource: wsus}
  - {name: ULM-LCU, updateSource: wsus, kb: KB5131080}
