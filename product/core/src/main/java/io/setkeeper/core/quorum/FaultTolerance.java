package io.setkeeper.core.quorum;

import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import java.util.List;
import java.util.Optional;

/**
 * What a set can lose without an end of its majority writes, while its other members are healthy.
 * The config may be one that an operation leads to. A voter without a scheduled pod counts as being
 * in a place of its own.
 *
 * @param failures how many voters may fail, whichever they are
 * @param points the nodes and zones that the set can't lose
 * @param withoutZone the pods of voters whose zones are not known
 */
public record FaultTolerance(
    int voters, int failures, List<SinglePoint> points, List<String> withoutZone) {

  /**
   * The fault tolerance of a config.
   *
   * @param snapshot has the pods, with their nodes and zones
   */
  public static FaultTolerance of(Snapshot snapshot, ReplicaSetConfig config) {
    return new FaultTolerance(
        config.voters().size(),
        SinglePoint.toleratedFailures(snapshot, config),
        SinglePoint.of(snapshot, config),
        SinglePoint.withoutZone(snapshot, config));
  }

  /** That of the config which the snapshot's own mongod has; empty if it is in no set. */
  public static Optional<FaultTolerance> of(Snapshot snapshot) {
    return snapshot.ownMongod() instanceof Mongod.InSet in
        ? Optional.of(of(snapshot, in.config()))
        : Optional.empty();
  }

  /**
   * Whether majority writes wait while any voter with current data is unavailable. If they don't,
   * {@link #failures} can still be 0, because only one member can be elected.
   */
  public static boolean needsEveryCurrentVoter(ReplicaSetConfig config) {
    return SinglePoint.spareAcknowledgements(config, config.voters()) <= 0;
  }

  /** Whether it has a single point of failure that another placement of its members removes. */
  public boolean needsSpreading() {
    return failures > 0 && !points.isEmpty();
  }
}
