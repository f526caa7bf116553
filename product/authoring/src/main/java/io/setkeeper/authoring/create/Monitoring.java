package io.setkeeper.authoring.create;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.text.Yaml;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects with which the Prometheus Operator and Grafana monitor a new set. The chart's values
 * under {@code monitoring} render the same.
 *
 * @param namespace where Prometheus runs
 * @param labels by which the Prometheus Operator selects its objects
 * @param rules the alerts, as a rule file of Prometheus
 * @param dashboard as Grafana's JSON
 */
public record Monitoring(
    String namespace, Map<String, String> labels, String rules, String dashboard) {
  private static final String OPERATOR = "monitoring.coreos.com/v1";
  private static final String OWN_FILE = "monitoring.yaml";
  private static final String SHARED_FILE = "monitoring-shared.yaml";

  public Monitoring {
    labels = Map.copyOf(labels);
  }

  /** The files of a set, with those for monitoring. */
  public SetFiles addTo(SetFiles files, NewSet set) {
    return new SetFiles(
        Stream.concat(files.manifests().stream(), Stream.of(own(set), shared(set))).toList(),
        files.secrets(),
        files.findings());
  }

  /** What the user must know before applying them, as items of a list. */
  public String notes() {
    return """
        - The cluster needs the Prometheus Operator, with a Prometheus in the namespace %s that selects %s.
        - If another set has already installed the alerts and the dashboard, delete %s.
        """
        .formatted(
            namespace,
            labels.isEmpty()
                ? "objects without labels (see --monitoring-label)"
                : "the labels " + Yaml.inline(new TreeMap<>(labels)),
            SHARED_FILE);
  }

  /** The label of a sharded cluster also selects the shards that are added later. */
  private Source own(NewSet set) {
    Map<String, String> pods =
        set.sharding().isPresent() ? Map.of(Labels.CLUSTER, set.name()) : set.podLabels();
    return new Source(
        OWN_FILE,
        """
      # Tells the Prometheus Operator to read the sidecars' metrics.
      %1$s
      spec:
        selector:
          matchLabels: %3$s
        podMetricsEndpoints:
        - port: setkeeper
      ---
      # Allows Prometheus to reach the metrics port.
      %2$s
      spec:
        podSelector:
          matchLabels: %3$s
        policyTypes:
        - Ingress
        ingress:
        - from:
          - namespaceSelector:
              matchLabels: %4$s
          ports:
          - port: 8427
      """
            .formatted(
                head(OPERATOR, "PodMonitor", set, "", labels),
                head(Kind.NETWORK_POLICY.apiVersion(), "NetworkPolicy", set, "-metrics", Map.of()),
                Yaml.inline(new TreeMap<>(pods)),
                Yaml.inline(Map.of(WellKnownKeys.NAMESPACE_NAME, namespace))));
  }

  private Source shared(NewSet set) {
    return new Source(
        SHARED_FILE,
        """
      # The alerts and the dashboard cover all replica sets, so a Kubernetes cluster needs this file only once.
      %s
      spec:
      %s
      ---
      # Grafana's sidecar loads each ConfigMap with this label.
      %s
      data:
        setkeeper.json: |
      %s
      """
            .formatted(
                head(OPERATOR, "PrometheusRule", set, "", labels),
                indented(rules, 2),
                head("v1", "ConfigMap", set, "-board", Map.of("grafana_dashboard", "1")),
                indented(dashboard, 4)));
  }

  private static String head(
      String apiVersion, String kind, NewSet set, String suffix, Map<String, String> labels) {
    ObjectNode object = Meta.create(apiVersion, kind, set.namespace(), set.name() + suffix);
    new TreeMap<>(labels)
        .forEach((key, value) -> Json.with(object, "metadata", "labels").put(key, value));
    return Yaml.block(object);
  }

  private static String indented(String text, int spaces) {
    return text.indent(spaces).lines().map(String::stripTrailing).collect(Collectors.joining("\n"));
  }
}
