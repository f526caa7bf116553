package io.setkeeper.status.migration;

import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.join.JoinProgress;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.manifests.template.KnownImages;
import io.setkeeper.status.problem.RemedyCommands;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The stage of a migration, and the commands that continue it. Pure.
 *
 * @param sourceMembers the hosts of the members that are not pods
 * @param sourcePrimary empty unless one of them is the primary
 * @param next sentences, each of which ends with a command
 */
public record MigrationStatus(
    Stage stage, List<String> sourceMembers, Optional<String> sourcePrimary, List<String> next) {
  /** How far a migration has come. */
  public enum Stage {
    SYNCING("the new members are not in sync yet; the source does not depend on them"),
    READY("the new members are in sync, hidden and without votes"),
    ANNOUNCED("the new members are open to clients, but have no votes"),
    TAKING_OVER("the votes and the primary are moving to the new members"),
    TAKEN_OVER("the new members have all votes; the source's members stay as the way back"),
    RETURNING("the votes and the primary are returning to the source"),
    FINISHING("the source's members are being removed"),
    FINISHED("finished"),
    LEAVING("the new members are leaving the source"),
    ABORTED("aborted; the pods are no longer members, so you can delete the StatefulSet");

    private final String text;

    Stage(String text) {
      this.text = text;
    }
  }

  /**
   * Empty if the set is not being migrated, and never was.
   *
   * @param versions those of the pods' mongods
   */
  public static Optional<MigrationStatus> of(
      Snapshot snapshot, List<String> versions, RemedyCommands commands) {
    if (!(snapshot.statefulSet() instanceof StatefulSetView.Known set)
        || Situation.of(snapshot).derivesPhase()) {
      return Optional.empty();
    }
    return JoinProgress.of(snapshot)
        .map(progress -> {
          Stage stage = stage(snapshot, progress);
          List<Member> source = stage == Stage.FINISHED ? List.of() : progress.sourceMembers();
          return new MigrationStatus(
              stage,
              source.stream().map(it -> it.host().toString()).toList(),
              progress.primary().filter(source::contains).map(it -> it.host().toString()),
              next(
                  stage,
                  versions,
                  uriCommand(snapshot),
                  command -> commands.setkeeper(command, "statefulset/" + set.name())));
        });
  }

  private static Stage stage(Snapshot snapshot, JoinProgress progress) {
    if (snapshot
        .join()
        .filter(it -> !it.phase().takesOver() && it.phase() != Join.Phase.LEAVE && it.needsPods())
        .isPresent()) {
      return Stage.RETURNING;
    }
    return switch (progress.phase()) {
      case FOLLOW -> progress.complete() && isInSync(snapshot) ? Stage.READY : Stage.SYNCING;
      case ANNOUNCE -> Stage.ANNOUNCED;
      case TAKE_OVER ->
          progress.ownMembers().isEmpty()
                  || progress.sourceMembers().stream().anyMatch(it -> it.votes() > 0)
              ? Stage.TAKING_OVER
              : Stage.TAKEN_OVER;
      case FINISH -> Stage.FINISHING;
      case FINISHED -> Stage.FINISHED;
      case LEAVE -> progress.complete() ? Stage.ABORTED : Stage.LEAVING;
    };
  }

  private static boolean isInSync(Snapshot snapshot) {
    return snapshot.join().orElseThrow().added().stream()
        .allMatch(ordinal ->
            snapshot
                .pod(ordinal)
                .filter(pod -> isCaughtUp(snapshot.mongod(pod.name())))
                .isPresent());
  }

  private static boolean isCaughtUp(Mongod mongod) {
    return mongod instanceof Mongod.InSet in
        && in.state().readable()
        && in.secondsBehindPrimary().orElse(Long.MAX_VALUE) <= Policy.PROMOTION_LAG.toSeconds();
  }

  private static List<String> next(
      Stage stage, List<String> versions, String uri, UnaryOperator<String> command) {
    String back = "Or return to the source: " + command.apply("migrate --back");
    return switch (stage) {
      case SYNCING -> List.of("Wait for them: " + command.apply("status --wait"));
      case READY -> List.of("Move the votes and the primary to them: " + command.apply("migrate"));
      case ANNOUNCED, TAKING_OVER -> List.of(resume(command.apply("migrate")), back);
      case TAKEN_OVER ->
          List.of(
              "Give the clients the new connection string: " + command.apply(uri),
              "Then remove the source's members: " + command.apply("migrate --finish"),
              back);
      case RETURNING -> List.of(resume(command.apply("migrate --back")));
      case FINISHING -> List.of(resume(command.apply("migrate --finish")));
      case LEAVING -> List.of(resume(command.apply("migrate --abort")));
      case ABORTED -> List.of();
      case FINISHED ->
          newerVersion(versions).stream()
              .map(it ->
                  "Plan the upgrade of MongoDB: "
                      + command.apply("upgrade --to " + it + " --dry-run"))
              .toList();
    };
  }

  /** A sandbox prints its loopback names without the option. */
  private static String uriCommand(Snapshot snapshot) {
    return snapshot.pods().stream()
            .allMatch(it -> it.host().equals(it.clusterHost()) || it.host().isLoopback())
        ? "uri"
        : "uri --external";
  }

  private static String resume(String command) {
    return "If no command is running, continue with: " + command;
  }

  /** The version of a new set, if all pods have an older one. */
  private static Optional<MongoVersion> newerVersion(List<String> versions) {
    return versions.stream()
        .flatMap(it -> MongoVersion.parse(it).stream())
        .max(Comparator.naturalOrder())
        .flatMap(
            own -> ImageVersion.of(KnownImages.DEFAULT_MONGOD).filter(it -> it.compareTo(own) > 0));
  }

  /** The stage in a sentence. */
  public String title() {
    return "Migration: " + stage.text;
  }

  /** The lines for a terminal; none once nothing is left to do. */
  public List<String> lines() {
    return stage == Stage.FINISHED && next.isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(title()), next.stream().map("  "::concat)).toList();
  }

  /** The object in the JSON output of {@code status} and {@code explain}. */
  public ObjectNode json() {
    ObjectNode json =
        Json.object().put("stage", stage.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    sourceMembers.forEach(json.putArray("sourceMembers")::add);
    json.put("sourcePrimary", sourcePrimary.orElse(null));
    next.forEach(json.putArray("next")::add);
    return json;
  }
}
