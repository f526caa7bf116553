package io.setkeeper.core.sharding;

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
    Optional<String> remedy = Remedies.known(act.action(), why);
    return remedy.isEmpty() && times <= TOLERATED
        ? new ClusterDecision.Wait(
            "shard-retry", "wait to " + what, "the last attempt failed: " + why)
        : new ClusterDecision.Refuse(
            "shard-refused",
            "can't " + what,
            "%s (%s)".formatted(remedy.orElseGet(() -> Remedies.general(act.action())), why));
  }
}
