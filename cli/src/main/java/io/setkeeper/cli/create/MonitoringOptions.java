package io.setkeeper.cli.create;

import io.setkeeper.authoring.create.Monitoring;
import io.setkeeper.remote.CommandException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code create} for Prometheus and Grafana. */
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
      names = "--monitoring-label",
      paramLabel = "KEY=VALUE",
      description =
          "A label by which Prometheus selects them, such as release=stack. It can be repeated.")
  private Map<String, String> labels = new LinkedHashMap<>();

  @Option(
      names = "--monitoring-namespace",
      paramLabel = "NAMESPACE",
      description = "The namespace of Prometheus. The default is monitoring.")
  private Optional<String> namespace = Optional.empty();

  Optional<Monitoring> request() {
    if (!enabled && (namespace.isPresent() || !labels.isEmpty())) {
      throw new CommandException(
          "--monitoring-label and --monitoring-namespace need --monitoring", "Add --monitoring");
    }
    String from = namespace.orElse("monitoring");
    CreateCommand.require(
        "--monitoring-namespace", from, CreateCommand.LABEL, "the name of a namespace");
    labels.forEach(
        (key, value) ->
            CreateCommand.require(
                "--monitoring-label",
                key + "=" + value,
                LABEL,
                "a Kubernetes label, such as release=stack"));
    return enabled
        ? Optional.of(
            new Monitoring(
                from, labels, DeployFiles.text("rules.yaml"), DeployFiles.text("board.json")))
        : Optional.empty();
  }
}
