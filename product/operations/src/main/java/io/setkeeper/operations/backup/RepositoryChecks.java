package io.setkeeper.operations.backup;

import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupSecrets;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.SecondReport;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.restic.RepositoryVariables;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import tools.jackson.databind.JsonNode;

/**
 * The checks of a {@link RepositoryChange} against the variables that a StatefulSet's backup
 * container would get. Pure.
 */
record RepositoryChecks(JsonNode statefulSet, ContainerVariables.Sources sources) {
  private static final String PASSWORD = RepositoryVariables.PASSWORD;

  /** How far the second repository may be behind the first: an upload and its copy. */
  private static final Duration LAG = Duration.ofMinutes(2);

  RepositoryVariables variables(BackupSecrets secrets) {
    return new RepositoryVariables(
        ContainerVariables.of(secrets.container(statefulSet), sources)
            .values(Map.of(), _ -> Optional.empty()));
  }

  Optional<Map<String, String>> data(String secret) {
    return ContainerVariables.data(
        new ContainerVariables.Source(Kind.SECRET, secret, false), sources);
  }

  /**
   * What goes before a command to give it the password and the storage's keys in these Secrets. The
   * command does not run if one of them can't be read.
   */
  String credentials(List<String> secrets, BinaryOperator<String> printKey) {
    Map<String, String> printers = new TreeMap<>();
    for (String secret : secrets) {
      for (Map.Entry<String, String> entry : data(secret).orElse(Map.of()).entrySet()) {
        if (entry.getValue().isEmpty()) {
          printers.remove(entry.getKey());
        } else if (RepositoryVariables.isCredential(entry.getKey())) {
          printers.put(entry.getKey(), printKey.apply(secret, entry.getKey()));
        }
      }
    }
    StringBuilder reads = new StringBuilder();
    StringBuilder assignments = new StringBuilder();
    printers.forEach((key, printer) -> {
      String variable = key.toLowerCase(Locale.ROOT);
      reads.append("%s=$(%s) && ".formatted(variable, printer));
      assignments.append("%s=\"${%s:?}\" ".formatted(key, variable));
    });
    return reads.append(assignments).toString();
  }

  boolean hasOnlyPassword(String secret) {
    return data(secret).filter(it -> Set.of(PASSWORD).containsAll(it.keySet())).isPresent();
  }

  /** The password that a rotation is about, as these Secrets have it. */
  String password(RepositoryChange.ChangeType type, BackupSecrets secrets) {
    boolean isSecond = type == RepositoryChange.ChangeType.SECOND_PASSWORD;
    List<String> names = isSecond ? secrets.second() : secrets.first();
    if (isSecond && names.isEmpty()) {
      throw new BlockedException(RepositoryReason.NO_SECOND.with());
    }
    // Without it, an outdated password in an earlier Secret would count.
    names.forEach(this::require);
    return (isSecond ? variables(secrets).second() : Optional.of(variables(secrets)))
        .flatMap(RepositoryVariables::password)
        .filter(_ ->
            !Container.of(secrets.container(statefulSet))
                .hasVariable((isSecond ? RepositoryVariables.SECOND : "") + PASSWORD))
        .orElseThrow(() -> new BlockedException(RepositoryReason.NOT_IN_SECRET.with()));
  }

  void require(String secret) {
    if (data(secret).isEmpty()) {
      throw new BlockedException(RepositoryReason.NO_SECRET.with(secret));
    }
  }

  /** Refuses a change that can't work, or that would alter more than the user has asked for. */
  void check(RepositoryChange change) {
    if (change.type().isRotation()) {
      checkRotation(change);
    } else if (change.copies()) {
      checkCopy(change);
    }
  }

  private void checkRotation(RepositoryChange change) {
    String former = password(change.type(), change.from());
    if (data(change.secret()).isPresent() && !change.from().equals(change.to())) {
      String next = data(change.secret()).orElseThrow().getOrDefault(PASSWORD, "");
      if (!hasOnlyPassword(change.secret())
          || next.isEmpty()
          || next.equals(former)
          || !next.equals(next.strip())) {
        throw new BlockedException(RepositoryReason.NOT_A_PASSWORD.with(change.secret()));
      }
    }
  }

  private void checkCopy(RepositoryChange change) {
    require(change.secret());
    RepositoryVariables copying = variables(change.whileCopying());
    RepositoryVariables second =
        copying
            .second()
            .filter(it -> it.all().keySet().stream().anyMatch(name -> name.startsWith(PASSWORD)))
            .orElseThrow(() ->
                new BlockedException(RepositoryReason.NOT_A_REPOSITORY.with(change.secret())));
    if (second.address().equals(copying.address())) {
      throw new BlockedException(RepositoryReason.SAME_REPOSITORY.with(change.secret()));
    }
    try {
      var _ = new BackupSettings(second.all()).keep();
      second.checkOptions();
    } catch (BackupFailure e) {
      throw new BlockedException(
          RepositoryReason.INVALID_SETTING.with(change.secret(), String.valueOf(e.getMessage())));
    }
    // A shorter retention would delete the history that was just copied.
    List<String> differing = second.differences(variables(change.to()).first());
    if (change.type() == RepositoryChange.ChangeType.MOVE && !differing.isEmpty()) {
      throw new BlockedException(RepositoryReason.OTHER_VARIABLES.with(differing, change.secret()));
    }
  }

  /**
   * What the second repository still has to do; empty if it has caught up.
   *
   * @param isForced whether it only needs to have some backups
   */
  Optional<StepResult> lag(RepositoryChange change, BackupReport report, boolean isForced) {
    if (report.second().isEmpty()) {
      return Optional.of(new StepResult.Waiting(RepositoryReason.NOT_REPORTED.with()));
    }
    SecondReport second = report.second().get();
    if (!variables(change.whileCopying())
        .second()
        .map(RepositoryVariables::address)
        .equals(Optional.of(second.address()))) {
      return Optional.of(
          StepResult.Blocked.refused(RepositoryReason.STALE_PODS.with(change.secret())));
    }
    if (isForced && second.window().isPresent()) {
      return Optional.empty();
    }
    if (!second.fault().isEmpty()) {
      return Optional.of(new StepResult.Waiting(RepositoryReason.COPY_FAILS.with(second.fault())));
    }
    if (second.pending() > 0) {
      return Optional.of(
          new StepResult.Waiting(RepositoryReason.COPYING.with(second.pending()), true));
    }
    boolean isCurrent =
        report
            .window()
            .flatMap(first -> second.window().filter(it -> it.to() >= first.to() - LAG.toSeconds()))
            .isPresent();
    return isCurrent
        ? Optional.empty()
        : Optional.of(new StepResult.Waiting(RepositoryReason.BEHIND.with()));
  }
}
