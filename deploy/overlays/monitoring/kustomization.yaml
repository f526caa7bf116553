# Lets the Prometheus Operator read the sidecars' metrics, and Grafana's sidecar load the dashboard. docs/operate/monitoring.md says how to
# load the alerts.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
bases:
- ../../manifests
- ../../chart/monitoring
resources:
- pod-monitor.yaml
- network-policy.yaml
