package io.setkeeper.operations.restore;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.remote.cluster.MongoSet;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The checks and the objects of a {@link Restore}, for a replica set or for a sharded cluster. It
 * only reads.
 */
sealed interface RestorePlan permits SetPlan, ClusterPlan {
  /**
   * What is to be created.
   *
   * @param note what the user must know about the choice
   * @param parts the first one has the namespace
   */
  record Chosen(Optional<StepReason> note, List<RestoredPart> parts) {}

  /** Makes the checks that don't depend on the second, and returns what the user should know. */
  List<StepReason> check() throws InterruptedException;

  /** Chooses the second; empty while it is on its way into the archive. */
  Optional<Chosen> choose(Instant asked, Instant now) throws InterruptedException;

  /** The set that the last check was about. */
  MongoSet subject();
}
