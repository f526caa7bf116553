package io.setkeeper.status.risk;

import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.Mongod;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.status.risk.MissingSafeguard.Protection;
import io.setkeeper.status.risk.MissingSafeguard.State;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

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
  public List<MissingSafeguard> find(Supplier<Optional<AuthMode>> reported) {
    List<Mongod> mongods = templates.stream().flatMap(it -> it.server().stream()).toList();
    return Stream.of(login(mongods, reported), tls(mongods), backup())
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<MissingSafeguard> login(
      List<Mongod> mongods, Supplier<Optional<AuthMode>> reported) {
    Optional<AuthMode> mode =
        mongods.stream().allMatch(Mongod::showsAllOptions)
            ? mongods.stream().map(Mongod::loginMode).min(Comparator.naturalOrder())
            : reported.get();
    if (mode.isEmpty()) {
      return unknown(Protection.LOGIN, "authentication");
    }
    return switch (mode.get()) {
      case OFF ->
          open(Protection.LOGIN, State.OFF, "authentication is disabled", "auth on " + arguments);
      case TRANSITION ->
          open(
              Protection.LOGIN,
              State.OPTIONAL,
              "authentication is optional",
              "auth on --require " + arguments);
      case REQUIRED -> Optional.empty();
    };
  }

  private Optional<MissingSafeguard> tls(List<Mongod> mongods) {
    Optional<TlsMode> mode =
        mongods.stream().allMatch(MissingSafeguards::showsTlsMode)
            ? mongods.stream().map(Mongod::tlsMode).min(Comparator.naturalOrder())
            : Optional.empty();
    if (mode.isEmpty()) {
      return unknown(Protection.TLS, "TLS");
    }
    return switch (mode.get()) {
      case DISABLED -> open(Protection.TLS, State.OFF, "TLS is disabled", "tls on " + arguments);
      case ALLOW, PREFER ->
          open(Protection.TLS, State.OPTIONAL, "TLS is optional", "tls on --require " + arguments);
      case REQUIRE -> Optional.empty();
    };
  }

  private static boolean showsTlsMode(Mongod mongod) {
    return mongod
        .option("--tlsMode", "--sslMode")
        .map(MongodOption::known)
        .orElseGet(mongod::showsAllOptions);
  }

  private Optional<MissingSafeguard> backup() {
    return templates.getFirst().containers().stream().anyMatch(Container::isBackup)
        ? Optional.empty()
        : Optional.of(
            new MissingSafeguard(
                Protection.BACKUP,
                State.OFF,
                "backups are disabled",
                Optional.of(installation.backupRemedy)));
  }

  private static Optional<MissingSafeguard> open(
      Protection what, State state, String text, String verb) {
    return Optional.of(new MissingSafeguard(what, state, text, Optional.of("setkeeper " + verb)));
  }

  private static Optional<MissingSafeguard> unknown(Protection what, String name) {
    return Optional.of(
        new MissingSafeguard(
            what,
            State.UNKNOWN,
            "it is unknown whether %s is required".formatted(name),
            Optional.empty()));
  }
}
