# The dashboard in a ConfigMap, for overlays/monitoring. It is here because Kustomize reads no file outside its directory.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
configMapGenerator:
- name: mongo-board
  files:
  - setkeeper.json=board.json
generatorOptions:
  disableNameSuffixHash: true
  labels:
    # Grafana's sidecar loads each ConfigMap with this label.
    grafana_dashboard: "1"
