package io.setkeeper.operations.backup;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.manifests.pod.BackupSecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A change of a deployment's backup repositories, and its plan. It is recorded on the StatefulSet
 * before its first step, and what is left follows from the pod templates. Pure.
 *
 * <p>No Secret is changed or deleted. The pods get other Secrets, so each pod has a consistent
 * address and password.
 *
 * <ul>
 *   <li>In a rotation, the repository accepts both passwords from before the first pod is replaced
 *       until after the last one, and until the new one is saved outside the cluster.
 *   <li>In a move, the new repository is the second one until it has caught up for all sets. A
 *       replaced pod continues its archive from a member's oplog, and an old pod still copies to
 *       it, so it has no gap.
 * </ul>
 *
 * @param secret the Secret with the new repository, or with the new password
 */
public record RepositoryChange(
    ChangeType type, String secret, BackupSecrets from, BackupSecrets to) {
  /** The commands. The names are stored. */
  public enum ChangeType {
    COPY("backup copy --to"),
    MOVE("backup move --to"),
    PASSWORD("rotate backup-password --secret"),
    SECOND_PASSWORD("rotate backup-password --repository second --secret");

    private final String command;

    ChangeType(String command) {
      this.command = command;
    }

    boolean isRotation() {
      return this == PASSWORD || this == SECOND_PASSWORD;
    }
  }

  /** A step. */
  sealed interface Step {}

  /** Gives the pods of a replica set other Secrets. */
  record RollOut(int set, BackupSecrets secrets) implements Step {}

  /** The steps that all sets share. Each can be repeated. */
  enum Shared implements Step {
    RECORD,
    CREATE_SECRET,
    ADD_PASSWORD,
    CATCH_UP,
    SAVE_PASSWORD,
    REMOVE_PASSWORD,
    FINISH
  }

  static RepositoryChange copy(BackupSecrets from, String secret) {
    return new RepositoryChange(
        ChangeType.COPY, secret, from, new BackupSecrets(from.first(), repository(from, secret)));
  }

  /** Another second repository pauses during the move, and returns with its last step. */
  static RepositoryChange move(BackupSecrets from, String secret) {
    return new RepositoryChange(
        ChangeType.MOVE,
        secret,
        from,
        new BackupSecrets(
            repository(from, secret), from.second().contains(secret) ? List.of() : from.second()));
  }

  /** A rotation, which replaces the Secrets that have nothing but a password. */
  static RepositoryChange rotation(
      ChangeType type, BackupSecrets from, String secret, Predicate<String> hasOnlyPassword) {
    boolean isFirst = type == ChangeType.PASSWORD;
    List<String> next =
        Stream.concat(
                (isFirst ? from.first() : from.second()).stream().filter(hasOnlyPassword.negate()),
                Stream.of(secret))
            .toList();
    return new RepositoryChange(
        type,
        secret,
        from,
        isFirst ? new BackupSecrets(next, from.second()) : new BackupSecrets(from.first(), next));
  }

  /** All Secrets of the repository that has this one. */
  private static List<String> repository(BackupSecrets all, String secret) {
    return Stream.of(all.first(), all.second())
        .filter(it -> it.contains(secret))
        .findFirst()
        .orElse(List.of(secret));
  }

  /** Whether a repository must catch up. A move to the first one only cancels another move. */
  boolean copies() {
    return type == ChangeType.COPY || (type == ChangeType.MOVE && !from.first().equals(to.first()));
  }

  /**
   * What to do with the Secrets that the pods lose. A repository that they leave keeps its backups.
   */
  Optional<StepReason> unusedSecrets() {
    List<String> unused =
        Stream.concat(from.first().stream(), from.second().stream())
            .filter(it -> !to.first().contains(it) && !to.second().contains(it))
            .map("secret/"::concat)
            .toList();
    RepositoryReason advice =
        type.isRotation() ? RepositoryReason.UNUSED : RepositoryReason.KEEP_SECRETS;
    return unused.isEmpty() ? Optional.empty() : Optional.of(advice.with(unused));
  }

  /** The Secrets while it does. */
  BackupSecrets whileCopying() {
    return type == ChangeType.MOVE ? new BackupSecrets(from.first(), to.first()) : to;
  }

  /** The steps for replica sets whose templates have these Secrets. */
  List<Step> steps(List<BackupSecrets> sets) {
    List<Step> steps = new ArrayList<>(List.of(Shared.RECORD));
    List<Step> last = rollOuts(sets, to);
    if (type.isRotation()) {
      if (!sets.contains(to)) {
        steps.addAll(List.of(Shared.CREATE_SECRET, Shared.ADD_PASSWORD));
      }
      steps.addAll(last);
      if (!from.equals(to)) {
        steps.addAll(List.of(Shared.SAVE_PASSWORD, Shared.REMOVE_PASSWORD));
      }
    } else if (type == ChangeType.COPY) {
      // The pods need no command to continue.
      return Stream.of(steps, last, List.<Step>of(Shared.FINISH, Shared.CATCH_UP))
          .flatMap(List::stream)
          .toList();
    } else {
      if (copies() && !last.isEmpty()) {
        steps.addAll(rollOuts(sets, whileCopying()));
        steps.add(Shared.CATCH_UP);
      }
      steps.addAll(last);
    }
    steps.add(Shared.FINISH);
    return List.copyOf(steps);
  }

  private List<Step> rollOuts(List<BackupSecrets> sets, BackupSecrets wanted) {
    return IntStream.range(0, sets.size())
        .filter(i -> !sets.get(i).equals(wanted) && !sets.get(i).equals(to))
        .<Step>mapToObj(i -> new RollOut(i, wanted))
        .toList();
  }

  /**
   * Whether another command may take its place. A rotation may have added a key, of which only its
   * record knows.
   */
  boolean mayBeReplacedBy(ChangeType other, List<BackupSecrets> sets) {
    return !type.isRotation() && !other.isRotation() && !sets.contains(to);
  }

  /** Whether the Secret has the name that a rotation gives to a random password. */
  boolean isGenerated() {
    return type.isRotation() && secret.matches(".*-backup-\\d{8}-\\d{6}-password");
  }

  /**
   * The command that resumes it, without the deployment. It does not confirm a generated password.
   */
  String command() {
    return isGenerated() ? type.command.replace(" --secret", "") : commandWithSecret();
  }

  /** The same with the Secret's name, by which the user confirms that its password is saved. */
  String commandWithSecret() {
    return type.command + " " + secret;
  }

  /** The value of the annotation. */
  String text() {
    return Stream.of(
            List.of(type.name()),
            List.of(secret),
            from.first(),
            from.second(),
            to.first(),
            to.second())
        .map(it -> String.join(",", it))
        .collect(Collectors.joining(";"));
  }

  static Optional<RepositoryChange> parse(String text) {
    List<List<String>> fields =
        Stream.of(text.split(";", -1))
            .map(it -> it.isEmpty() ? List.<String>of() : List.of(it.split(",", -1)))
            .toList();
    return Stream.of(ChangeType.values())
        .filter(it -> fields.size() == 6 && fields.getFirst().contains(it.name()))
        .findFirst()
        .map(it ->
            new RepositoryChange(
                it,
                String.join("", fields.get(1)),
                new BackupSecrets(fields.get(2), fields.get(3)),
                new BackupSecrets(fields.get(4), fields.get(5))));
  }

  static Optional<RepositoryChange> recordedOn(ObservedSet set) {
    return set.annotation(Annotations.REPOSITORY_CHANGE).flatMap(RepositoryChange::parse);
  }

  /** The unfinished change that a replica set, or a cluster's config servers, have recorded. */
  public static Optional<OperationProgress> inProgress(ObservedSet set) {
    return recordedOn(set)
        .map(it -> {
          StepReason what =
              (it.type.isRotation() ? RepositoryReason.ROTATION : RepositoryReason.CHANGE).with();
          List<String> words = List.of(it.command().split(" ", -1));
          OperationProgress progress =
              OperationProgress.of(
                      OperationKind.REPOSITORY_CHANGE,
                      what,
                      List.of(RepositoryReason.USE_SECRET.with(it.secret)),
                      0,
                      set.isRollingOut())
                  .continuedBy(
                      String.join(" ", words.subList(0, 2)),
                      words.stream().skip(2).toArray(String[]::new));
          return set.view().cluster().map(progress::inCluster).orElse(progress);
        });
  }
}
