defaults: {hotpatching: enabled}
servers:
  - {name: ULM-2025, edition: datacenter-azure-edition, platform: azure-local, image: other, patchMode: other, extension: missing}
  - {name: ULM-WHERE, edition: datacenter-azure-edition, platform: unknown, image: other}
  - {name: ULM-AZURE, edition: datacenter-azure-edition, platform: azure, image: other}
