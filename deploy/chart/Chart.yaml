apiVersion: v2
name: setkeeper-mongo
description: A MongoDB replica set or sharded cluster that Setkeeper's sidecars form and maintain.
type: application
version: 0.1.0
# The version of the sidecar, which is also the tag of its image.
appVersion: "0.1.0-SNAPSHOT"
# The chart renders policy/v1beta1 for Kubernetes 1.20, and refuses older versions.
kubeVersion: ">=1.20.0-0"
keywords:
- mongodb
- replica set
- sharding
