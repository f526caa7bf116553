package io.setkeeper.authoring.create;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.text.Yaml;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects with which the Prometheus Operator and Grafana monitor a set. The chart's values
 * under {@code monitoring} render the same.
 *
 * @param namespace where Prometheus runs
 * @param labels by which the Prometheus Operator selects its objects
 * @param rules the alerts, as a rule file of Prometheus
 * @param dashboard as Grafana's JSON
 * @param hasShared whether the Kubernetes cluster has the alerts and the dashboard already
 */
public record Monitoring(
    String namespace,
    Map<String, String> labels,
    String rules,
    String dashboard,
    boolean hasShared) {
  /** The group and version of the operator's kinds. */
  public static final String OPERATOR = "monitoring.coreos.com/v1";

  private static final String OWN_FILE = "monitoring.yaml";
  private static final String SHARED_FILE = "monitoring-shared.yaml";

  public Monitoring {
    labels = Map.copyOf(labels);
  }

  /** Whether a PrometheusRule has Setkeeper's alerts. */
  public static boolean hasAlerts(JsonNode rule) {
    return rule.findValuesAsString("alert").contains("SetkeeperNoPrimary");
  }

  /**
   * The files with the objects that the sets of some manifests lack. Each has the path of its set's
   * file, with another name.
   */
  public List<Source> filesFor(Bundle files) {
    Map<String, String> texts = new LinkedHashMap<>();
    Set<String> seen = new HashSet<>();
    for (DeclaredSet set : files.sets().toList()) {
      if (seen.add(files.namespace(set.item()) + "/" + set.deploymentName())
          && selecting("PodMonitor", "selector", set, files).findAny().isEmpty()) {
        texts.merge(beside(set, OWN_FILE), own(set, files), "%s---\n%s"::formatted);
      }
    }
    if (!hasShared && files.items("PrometheusRule").noneMatch(it -> hasAlerts(it.tree()))) {
      files.sets().findFirst().ifPresent(it -> texts.put(beside(it, SHARED_FILE), shared(it)));
    }
    return texts.entrySet().stream().map(it -> new Source(it.getKey(), it.getValue())).toList();
  }

  private static String beside(DeclaredSet set, String name) {
    return Path.of(set.item().file()).resolveSibling(name).toString();
  }

  private static Stream<Item> selecting(String kind, String field, DeclaredSet set, Bundle files) {
    return files
        .items(kind)
        .filter(it -> files.together(it, set.item()))
        .filter(it -> PodSelector.matches(Json.at(it.tree(), "spec", field), set.labels()));
  }

  /** The options that ask for these objects. */
  public String options() {
    return "--monitoring --monitoring-namespace "
        + namespace
        + new TreeMap<>(labels)
            .entrySet().stream()
                .map(" --monitoring-label %s"::formatted)
                .collect(Collectors.joining());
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

  /**
   * The label of a sharded cluster also selects the shards that are added later. Pods without a
   * NetworkPolicy get none, because it would cut them off from their clients.
   */
  private String own(DeclaredSet set, Bundle files) {
    String pods =
        Yaml.inline(set.cluster().map(it -> Map.of(Labels.CLUSTER, it)).orElse(set.ownLabels()));
    String monitor =
        """
        # Tells the Prometheus Operator to read the sidecars' metrics.
        %s
        spec:
          selector:
            matchLabels: %s
          podMetricsEndpoints:
          - port: setkeeper
        """
            .formatted(head(OPERATOR, "PodMonitor", set, "", labels), pods);
    if (Stream.concat(Stream.of(set), files.clusterOf(set))
        .anyMatch(it -> selecting("NetworkPolicy", "podSelector", it, files).findAny().isEmpty())) {
      return monitor;
    }
    return monitor
        + """
        ---
        # Allows Prometheus to reach the metrics port.
        %s
        spec:
          podSelector:
            matchLabels: %s
          policyTypes:
          - Ingress
          ingress:
          - from:
            - namespaceSelector:
                matchLabels: %s
            ports:
            - port: %d
        """
            .formatted(
                head(Kind.NETWORK_POLICY.apiVersion(), "NetworkPolicy", set, "-metrics", Map.of()),
                pods,
                Yaml.inline(Map.of(WellKnownKeys.NAMESPACE_NAME, namespace)),
                set.keeperPort());
  }

  private String shared(DeclaredSet set) {
    return """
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
            indented(dashboard, 4));
  }

  private static String head(
      String apiVersion, String kind, DeclaredSet set, String suffix, Map<String, String> labels) {
    ObjectNode object =
        Meta.create(apiVersion, kind, set.item().namespace(), set.deploymentName() + suffix);
    new TreeMap<>(labels)
        .forEach((key, value) -> Json.with(object, "metadata", "labels").put(key, value));
    return Yaml.block(object);
  }

  private static String indented(String text, int spaces) {
    return text.indent(spaces).lines().map(String::stripTrailing).collect(Collectors.joining("\n"));
  }
}
