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
import tools.jackson.databind.JsonNode;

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
    boolean isInstalled =
        ClusterSurvey.tried(() -> kube.findAt(API)).flatMap(it -> it).stream()
            .flatMap(it -> Fields.objects(it, "resources").stream())
            .anyMatch(it -> Json.text(it, "name").equals("podmonitors"));
    return isInstalled
        ? new PrometheusOperator(
            true,
            ClusterSurvey.list(kube, API + "/prometheuses"),
            ClusterSurvey.list(kube, API + "/prometheusrules")
                .map(all -> all.stream().filter(Monitoring::hasAlerts).toList()))
        : NONE;
  }

  /** The Prometheus for new objects. One that watches other namespaces is preferred. */
  private Optional<JsonNode> chosen(Optional<String> namespace) {
    return instances.orElse(List.of()).stream()
        .filter(it -> namespace.map(Json.namespace(it)::equals).orElse(true))
        .filter(it -> Json.at(it, "spec", "podMonitorSelector").isObject())
        .min(
            Comparator.comparing((JsonNode it) -> {
              JsonNode watched = Json.at(it, "spec", "podMonitorNamespaceSelector");
              return !watched.isObject() ? 2 : watched.isEmpty() ? 0 : 1;
            }));
  }

  /** The namespace of that Prometheus. */
  public Optional<String> namespace() {
    return chosen(Optional.empty()).map(Json::namespace);
  }

  /** The labels with which the Prometheus of a namespace selects PodMonitors and alerts. */
  public Map<String, String> labels(String namespace) {
    Map<String, String> labels = new TreeMap<>();
    for (JsonNode prometheus : chosen(Optional.of(namespace)).stream().toList()) {
      for (String selector : List.of("ruleSelector", "podMonitorSelector")) {
        labels.putAll(Fields.strings(prometheus, "spec", selector, "matchLabels"));
      }
    }
    return labels;
  }

  /** Whether another set has brought the alerts. */
  public boolean hasAlerts() {
    return alerts.filter(it -> !it.isEmpty()).isPresent();
  }

  /**
   * Whether a Prometheus selects an object. A selector of namespaces counts as matching.
   *
   * @param kind {@code podMonitor} or {@code rule}
   */
  static boolean selects(JsonNode prometheus, String kind, JsonNode object, String namespace) {
    return PodSelector.matches(Json.at(prometheus, "spec", kind + "Selector"), Meta.labels(object))
        && (Json.at(prometheus, "spec", kind + "NamespaceSelector").isObject()
            || Json.namespace(prometheus).equals(namespace));
  }
}
