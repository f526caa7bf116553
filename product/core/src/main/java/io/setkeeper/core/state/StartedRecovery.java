package io.setkeeper.core.state;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A recovery request in the state ConfigMap. It is written before it is carried out.
 *
 * @param order what a person ordered
 * @param oldestVersion the lowest version that a config of the recovered set can have. Every config
 *     with a lower version is from before the recovery, whatever its term. It is 0 if that is not
 *     known, as in the state ConfigMap's first format.
 */
public record StartedRecovery(RecoveryRequest order, long oldestVersion) {
  /** The least that mongod adds to the version of a forced config (recorded: majority_lost). */
  private static final long FORCED = 10_000;

  /**
   * The distance between the versions before and after a recovery. The old config can't cover it:
   * each reconfig adds one to the version, and a forced one ({@code reconcile.Fencing}) adds up to
   * 110,000.
   */
  private static final long APART = 1_000_000;

  private static final Pattern LINE = Pattern.compile("(.*?)(?:; configs from ([0-9]{1,18}))?");

  /**
   * The request at its start.
   *
   * @param newest the highest version that the state ConfigMap has. The survivor may not know that
   *     config, so the next one must have a higher version than any that followed from it.
   */
  static StartedRecovery after(long newest, RecoveryRequest order) {
    return new StartedRecovery(order, Math.max(order.version().version(), newest) + APART);
  }

  /** Reads a line of the state ConfigMap; empty if no sidecar wrote it. */
  static Optional<StartedRecovery> parse(String line) {
    Matcher matcher = LINE.matcher(line.strip());
    if (!matcher.matches()) {
      return Optional.empty();
    }
    try {
      RecoveryRequest order = RecoveryRequest.parse(matcher.group(1));
      String oldest = matcher.group(2);
      return Optional.of(new StartedRecovery(order, oldest == null ? 0 : Long.parseLong(oldest)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * The version to force the config with. With what mongod adds, the config gets {@link
   * #oldestVersion} or more.
   */
  public long forcedVersion() {
    return oldestVersion - FORCED;
  }

  /** Whether the config is from before the recovery. */
  public boolean replaces(ReplicaSetConfig config) {
    return config.version().version() < oldestVersion;
  }

  /** Whether the pod is the survivor, and its config has not been forced yet. */
  public boolean awaits(String pod, ReplicaSetConfig config) {
    return order.survivor().equals(pod) && replaces(config);
  }

  /** The line that {@link #parse} reads. */
  @Override
  public String toString() {
    return order + "; configs from " + oldestVersion;
  }
}
