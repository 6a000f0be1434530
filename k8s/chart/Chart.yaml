apiVersion: v2
name: hotfleet
description: Checks, rehearses and rolls out restart-free updates for Windows servers and failover clusters.
type: application
version: 0.9.0
appVersion: 0.9.0
kubeVersion: ">=1.27.0-0"
