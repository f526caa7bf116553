package io.setkeeper.core.sharding;

import static io.setkeeper.core.diagnostic.SidecarCode.SHARD_CHANGE_REFUSED;

import io.setkeeper.core.diagnostic.Diagnostic;
import java.util.Locale;
import java.util.Optional;

/**
 * A command that has failed.
 *
 * @param what the first line of its reason
 * @param why the server's message, which begins with its code
 * @param times how often it has failed in a row
 */
public record CommandFailure(String what, String why, int times) {
  /** An election, or a name that does not resolve yet, fails a command a few times. */
  private static final int TOLERATED = 4;

  /** What to do in place of the command. */
  ClusterDecision instead(ClusterDecision.Act act) {
    Optional<Diagnostic> known = Remedies.known(act.action(), why);
    return known.isEmpty() && times <= TOLERATED
        ? new ClusterDecision.Wait(
            "shard-retry", "wait to " + what, "the last attempt failed: " + why)
        : new ClusterDecision.Refuse(
            "shard-refused",
            "can't " + what,
            known.map(Diagnostic::cause).orElse("the command keeps failing"),
            "%s (%s)"
                .formatted(
                    known.map(Diagnostic::remedy).orElseGet(() -> Remedies.general(act.action())),
                    why));
  }

  /**
   * What a person can do when MongoDB refuses a command. MongoDB checks a new shard before it
   * changes anything, and each release checks other things. So the rules do not repeat those
   * checks.
   */
  private static final class Remedies {

    /** The cause and the remedy of a refusal that will not pass by itself. */
    static Optional<Diagnostic> known(ClusterAction action, String refusal) {
      String text = refusal.toLowerCase(Locale.ROOT);
      if (text.startsWith("13 ")) {
        return Optional.of(
            SHARD_CHANGE_REFUSED.error(
                "the sidecar's user lacks a permission", "give it the role root on a router"));
      }
      return action instanceof ClusterAction.AddShard ? ofAddition(text) : Optional.empty();
    }

    /** The codes 20 and 96 each stand for several causes. */
    private static Optional<Diagnostic> ofAddition(String text) {
      if (text.contains("implicit default write concern")) {
        return Optional.of(
            SHARD_CHANGE_REFUSED.error(
                "an arbiter makes w: 1 the set's default write concern",
                "replace it by a member with data, or choose the cluster's default with setDefaultRWConcern on a router"));
      }
      if (text.matches("(?s).*cluster.wide write concern.*")) {
        return Optional.of(
            SHARD_CHANGE_REFUSED.error(
                "the set has another default write concern than the cluster",
                "give the cluster the same one with setDefaultRWConcern on a router"));
      }
      if (text.contains("local database")
          || text.contains("not empty")
          || text.contains("sharding data")) {
        return Optional.of(
            SHARD_CHANGE_REFUSED.error(
                "the set has data that the cluster can't take",
                "give the shard new volumes, and copy what you need through a router"));
      }
      if (text.startsWith("50876 ")) {
        return Optional.of(
            SHARD_CHANGE_REFUSED.error(
                "its mongod does not run as a shard", "add --shardsvr, and keep its --port"));
      }
      if (text.startsWith("188 ") || text.matches("(?s).*(wire|binary) version.*")) {
        return Optional.of(
            SHARD_CHANGE_REFUSED.error(
                "the set runs a different MongoDB version",
                "give it the image of the config servers"));
      }
      return Optional.empty();
    }

    /** The remedy for a command that fails again and again. */
    static String general(ClusterAction action) {
      return switch (action) {
        case ClusterAction.AddShard _ ->
            "check that the config servers reach the set's members, and that both have the"
                + " same key file, CA and MongoDB version";
        case ClusterAction.MoveCollection(String namespace, String to) ->
            "check that %s is healthy and has room; if MongoDB can't move this collection, stop the writes to its database, and run on a router: db.adminCommand({movePrimary: \"%s\", to: \"%s\"})"
                .formatted(to, Recipients.databaseOf(namespace), to);
        case ClusterAction.MovePrimary move ->
            "check that %s is healthy and has room".formatted(move.to());
        case ClusterAction.StartDrain _,
            ClusterAction.StartBalancer _,
            ClusterAction.RemoveShard _ ->
            "check that all sets are healthy, and read the log of the config servers' primary";
      };
    }
  }
}
