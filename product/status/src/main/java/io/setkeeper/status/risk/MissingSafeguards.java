package io.setkeeper.status.risk;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.Diagnostic.Severity;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.status.problem.StatusCode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The search for the safeguards that a set lacks. The weakest pod counts. Pure.
 *
 * @param templates the StatefulSet's template, and then its pods
 * @param arguments the words that name the set in a command
 */
public record MissingSafeguards(
    List<PodTemplate> templates, String arguments, Installation installation) {
  /** How a set was installed, which decides how it gets backups. */
  public enum Installation {
    SANDBOX("setkeeper up --backup DIR"),
    MANIFESTS("setkeeper modernize --backup REPOSITORY"),
    CHART("set the Helm value backup.secret");

    private final String backupRemedy;

    Installation(String backupRemedy) {
      this.backupRemedy = backupRemedy;
    }

    public static Installation of(JsonNode statefulSet, boolean isLocal) {
      if (isLocal) {
        return SANDBOX;
      }
      return ChartValues.isOfChart(statefulSet) ? CHART : MANIFESTS;
    }
  }

  /**
   * Finds them.
   *
   * @param reported asks a mongod, if the manifests do not show all of its options
   */
  public List<Diagnostic> find(Supplier<Optional<AuthMode>> reported) {
    List<MongodSpec> mongods = templates.stream().flatMap(it -> it.server().stream()).toList();
    return Stream.of(auth(mongods, reported), tls(mongods), backup())
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Diagnostic> auth(
      List<MongodSpec> mongods, Supplier<Optional<AuthMode>> reported) {
    Optional<AuthMode> mode =
        mongods.stream().allMatch(MongodSpec::showsAllOptions)
            ? mongods.stream().map(MongodSpec::authMode).min(Comparator.naturalOrder())
            : reported.get();
    if (mode.isEmpty()) {
      return unknown(StatusCode.AUTHENTICATION_UNKNOWN, "authentication");
    }
    return switch (mode.get()) {
      case OFF -> open(StatusCode.AUTHENTICATION_DISABLED, "authentication is disabled", "auth on");
      case TRANSITION ->
          open(
              StatusCode.AUTHENTICATION_OPTIONAL,
              "authentication is optional",
              "auth on --require");
      case REQUIRED -> Optional.empty();
    };
  }

  private Optional<Diagnostic> tls(List<MongodSpec> mongods) {
    Optional<TlsMode> mode =
        mongods.stream().allMatch(MissingSafeguards::showsTlsMode)
            ? mongods.stream().map(MongodSpec::tlsMode).min(Comparator.naturalOrder())
            : Optional.empty();
    if (mode.isEmpty()) {
      return unknown(StatusCode.TLS_UNKNOWN, "TLS");
    }
    return switch (mode.get()) {
      case DISABLED -> open(StatusCode.TLS_DISABLED, "TLS is disabled", "tls on");
      case ALLOW, PREFER -> open(StatusCode.TLS_OPTIONAL, "TLS is optional", "tls on --require");
      case REQUIRE -> Optional.empty();
    };
  }

  private static boolean showsTlsMode(MongodSpec mongod) {
    return mongod
        .option("--tlsMode", "--sslMode")
        .map(MongodOption::known)
        .orElseGet(mongod::showsAllOptions);
  }

  private Optional<Diagnostic> backup() {
    return templates.getFirst().containers().stream().anyMatch(Container::isBackup)
        ? Optional.empty()
        : Optional.of(
            StatusCode.BACKUP_DISABLED.warning("backups are disabled", installation.backupRemedy));
  }

  private Optional<Diagnostic> open(StatusCode code, String cause, String command) {
    return Optional.of(code.warning(cause, "setkeeper %s %s".formatted(command, arguments)));
  }

  private static Optional<Diagnostic> unknown(StatusCode code, String name) {
    return Optional.of(
        code.of(Severity.NOTE, "", "it is unknown whether %s is required".formatted(name), ""));
  }

  /** A missing safeguard without a command that is refused until a migration has finished. */
  public static Diagnostic duringMigration(Diagnostic missing) {
    return missing.is(StatusCode.BACKUP_DISABLED) ? missing : missing.withRemedy("");
  }

  /** The line of {@code status}; empty if nothing is missing. */
  public static Optional<String> line(List<Diagnostic> all) {
    String start = known(all).findAny().isEmpty() ? "Note: " : "Warning: ";
    return all.stream()
        .map(it -> it.cause() + (it.remedy().isEmpty() ? "" : " (" + it.remedy() + ")"))
        .reduce("%s, %s"::formatted)
        .map(start::concat);
  }

  /** The safeguards that are known to be missing. */
  public static Stream<Diagnostic> known(List<Diagnostic> all) {
    return all.stream().filter(it -> it.severity() != Severity.NOTE);
  }

  /** An entry of {@code open} in the JSON output of {@code status}. */
  public static ObjectNode json(Diagnostic missing) {
    String what =
        switch (missing.code()) {
          case StatusCode.BACKUP_DISABLED -> "backup";
          case StatusCode.TLS_DISABLED, StatusCode.TLS_OPTIONAL, StatusCode.TLS_UNKNOWN -> "tls";
          default -> "login";
        };
    String state =
        switch (missing.code()) {
          case StatusCode.AUTHENTICATION_OPTIONAL, StatusCode.TLS_OPTIONAL -> "optional";
          case StatusCode.AUTHENTICATION_UNKNOWN, StatusCode.TLS_UNKNOWN -> "unknown";
          default -> "off";
        };
    return Json.object()
        .put("code", missing.code().label())
        .put("what", what)
        .put("state", state)
        .put("text", missing.cause())
        .put("remedy", missing.remedy().isEmpty() ? null : missing.remedy());
  }
}
