  - selector:
      matchLabels:
        os: @OS@
        arch: @ARCH@
    uri: @URI@
    sha256: @SHA256@
    files:
    - from: "setkeeper-@VERSION@/*"
      to: .
    bin: bin/setkeeper
