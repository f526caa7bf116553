apiVersion: v2
name: mongodb
version: 16.0.0
description: Two members and an arbiter with the names, labels, variables and paths of Bitnami's chart, as a source for migration tests
