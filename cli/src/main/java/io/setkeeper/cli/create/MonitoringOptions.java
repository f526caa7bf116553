package io.setkeeper.cli.create;

import io.setkeeper.authoring.checklist.PrometheusOperator;
import io.setkeeper.authoring.create.Monitoring;
import io.setkeeper.remote.CommandException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for Prometheus and Grafana. */
final class MonitoringOptions {
  private static final String WORD = "[A-Za-z0-9]([-\\w.]{0,61}[A-Za-z0-9])?";
  private static final String LABEL =
      "(%s/)?%s=(%s)?".formatted(CreateCommand.SUBDOMAIN, WORD, WORD);

  @Option(
      names = "--monitoring",
      description =
          "Adds a PodMonitor and alerts for the Prometheus Operator, and a Grafana dashboard.")
  private boolean enabled;

  @Option(
      names = "--no-monitoring",
      description = "Omits them, even if create finds that operator in the context's cluster.")
  private boolean disabled;

  @Option(
      names = "--monitoring-label",
      paramLabel = "KEY=VALUE",
      description =
          "A label by which Prometheus selects them, such as release=stack. It can be repeated. --context detects them.")
  private Map<String, String> labels = new LinkedHashMap<>();

  @Option(
      names = "--monitoring-namespace",
      paramLabel = "NAMESPACE",
      description =
          "The namespace of Prometheus. --context detects it, and the default is monitoring.")
  private Optional<String> namespace = Optional.empty();

  /** Whether the user asks for monitoring. */
  boolean isEnabled() {
    return enabled;
  }

  /** Whether the options leave the decision to the cluster. */
  boolean isOpen() {
    return !enabled && !disabled;
  }

  /** Refuses values that can't be used. */
  void check() {
    if (enabled && disabled) {
      throw new CommandException(
          "--monitoring and --no-monitoring can't be combined", "Use only one of them");
    }
    if (!enabled && (namespace.isPresent() || !labels.isEmpty())) {
      throw new CommandException(
          "--monitoring-label and --monitoring-namespace need --monitoring", "Add --monitoring");
    }
    namespace.ifPresent(it ->
        CreateCommand.require(
            "--monitoring-namespace", it, CreateCommand.LABEL, "the name of a namespace"));
    labels.forEach((key, value) ->
        CreateCommand.require(
            "--monitoring-label",
            key + "=" + value,
            LABEL,
            "a Kubernetes label, such as release=stack"));
  }

  /** The objects for a cluster's Prometheus. The options take precedence over what it shows. */
  Monitoring request(PrometheusOperator operator) {
    String from = namespace.or(operator::namespace).orElse("monitoring");
    return new Monitoring(
        from,
        labels.isEmpty() ? operator.labels(from) : labels,
        DeployFiles.text("rules.yaml"),
        DeployFiles.text("board.json"),
        operator.hasAlerts());
  }
}
