# For Krew, kubectl's plugin manager: kubectl krew install --manifest-url=@URL@/krew.yaml
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: setkeeper
spec:
  version: v@VERSION@
  homepage: @URL@
  shortDescription: Show, scale and check MongoDB replica sets
  description: |
    Shows the health of a MongoDB replica set that runs in a StatefulSet, and the
    next change of its sidecar with the reason. Opens a connection to it from this
    machine, checks its manifests, and makes old ones fit today's Kubernetes.
  caveats: |
    Where the archive has no Java runtime, the plugin needs Java 25.
  platforms:
@PLATFORMS@
  - selector:
      matchExpressions:
      - key: os
        operator: In
        values: [linux, darwin]
    uri: @URL@/@PLAIN@
    sha256: @PLAIN_SHA256@
    files:
    - from: "setkeeper-@VERSION@/*"
      to: .
    bin: bin/setkeeper
