package io.setkeeper.authoring.checklist;

import io.setkeeper.authoring.create.Monitoring;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeContext;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The Prometheus Operator of a Kubernetes cluster.
 *
 * @param isInstalled whether its kinds are served
 * @param instances the Prometheus objects; empty if they can't be read
 * @param alerts the PrometheusRules with Setkeeper's alerts; empty if they can't be read
 */
public record PrometheusOperator(
    boolean isInstalled, Optional<List<JsonNode>> instances, Optional<List<JsonNode>> alerts) {
  static final String API = "/apis/" + Monitoring.OPERATOR;

  /** What is known without a cluster. */
  public static final PrometheusOperator NONE =
      new PrometheusOperator(false, Optional.empty(), Optional.empty());

  public static PrometheusOperator read(KubeContext context) {
    try (Kube kube = context.open()) {
      return read(kube);
    }
  }

  static PrometheusOperator read(Kube kube) {
    if (!servesPodMonitors(kube)) {
      return NONE;
    }
    Optional<List<JsonNode>> instances = ClusterSurvey.list(kube, API + "/prometheuses");
    Optional<List<JsonNode>> rules = ClusterSurvey.list(kube, API + "/prometheusrules");
    return new PrometheusOperator(
        true, instances, rules.map(all -> all.stream().filter(Monitoring::hasAlerts).toList()));
  }

  private static boolean servesPodMonitors(Kube kube) {
    Optional<ObjectNode> group =
        ClusterSurvey.tried(() -> kube.findAt(API)).orElse(Optional.empty());
    return group.isPresent()
        && Fields.objects(group.get(), "resources").stream()
            .anyMatch(it -> Json.text(it, "name").equals("podmonitors"));
  }

  /** The namespaces in which a Prometheus looks for PodMonitors, the widest first. */
  private enum Scope {
    ALL_NAMESPACES,
    SELECTED_NAMESPACES,
    OWN_NAMESPACE;

    static Scope of(JsonNode prometheus) {
      JsonNode selector = Json.at(prometheus, "spec", "podMonitorNamespaceSelector");
      if (!selector.isObject()) {
        return OWN_NAMESPACE;
      }
      return selector.isEmpty() ? ALL_NAMESPACES : SELECTED_NAMESPACES;
    }
  }

  /** The instances that use PodMonitors, the one with the widest scope first. */
  private Stream<JsonNode> candidates() {
    return instances.orElse(List.of()).stream()
        .filter(it -> Json.at(it, "spec", "podMonitorSelector").isObject())
        .sorted(Comparator.comparing(Scope::of));
  }

  /** The namespace of the best Prometheus for new objects. */
  public Optional<String> namespace() {
    return candidates().findFirst().map(Json::namespace);
  }

  /** The labels with which the Prometheus of a namespace selects PodMonitors and alerts. */
  public Map<String, String> labels(String namespace) {
    Optional<JsonNode> prometheus =
        candidates().filter(it -> Json.namespace(it).equals(namespace)).findFirst();
    Map<String, String> labels = new TreeMap<>();
    if (prometheus.isPresent()) {
      labels.putAll(Fields.strings(prometheus.get(), "spec", "ruleSelector", "matchLabels"));
      labels.putAll(Fields.strings(prometheus.get(), "spec", "podMonitorSelector", "matchLabels"));
    }
    return labels;
  }

  /** Whether another set has brought the alerts. */
  public boolean hasAlerts() {
    return !alerts.orElse(List.of()).isEmpty();
  }

  /**
   * Whether a Prometheus selects an object. A selector of namespaces counts as matching.
   *
   * @param kind {@code podMonitor} or {@code rule}
   */
  static boolean selects(JsonNode prometheus, String kind, JsonNode object, String namespace) {
    JsonNode spec = prometheus.path("spec");
    boolean watchesNamespace =
        spec.path(kind + "NamespaceSelector").isObject()
            || Json.namespace(prometheus).equals(namespace);
    return watchesNamespace
        && PodSelector.matches(spec.path(kind + "Selector"), Meta.labels(object));
  }
}
