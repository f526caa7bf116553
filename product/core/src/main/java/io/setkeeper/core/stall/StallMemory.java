package io.setkeeper.core.stall;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Optional;

/**
 * What a sidecar remembers of its own member's stalls. All times are by its clock.
 *
 * @param neededAt when the member last had a fault, and the set had no working majority without it
 * @param replaceableAt when it last had a fault, and the set had one
 * @param primarySince when it last became primary; empty if the sidecar did not see that
 * @param primaryAt when it was last seen as primary
 * @param secondaryAt when it was last seen as secondary
 * @param elections the number of elections that this sidecar has requested for other members
 * @param restartedFor the last condition for which the kubelet was asked to restart mongod
 * @param heldUntil until when mongod is frozen, to keep it from a priority takeover
 * @param failovers those of the whole set in the last hour
 */
@RecordBuilder
public record StallMemory(
    Optional<Instant> neededAt,
    Optional<Instant> replaceableAt,
    Optional<Instant> primarySince,
    Optional<Instant> primaryAt,
    Optional<Instant> secondaryAt,
    int elections,
    Optional<MemberCondition> restartedFor,
    Optional<Instant> heldUntil,
    DiskFailovers failovers)
    implements StallMemoryBuilder.With {
  /** The memory of a sidecar that has just started. */
  public static final StallMemory NONE =
      new StallMemory(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          0,
          Optional.empty(),
          Optional.empty(),
          DiskFailovers.NONE);

  /** The memory after a pass in which the member had a fault. */
  public StallMemory havingFault(boolean isReplaceable, Instant now) {
    return with()
        .neededAt(isReplaceable ? neededAt : Optional.of(now))
        .replaceableAt(isReplaceable ? Optional.of(now) : replaceableAt)
        .build();
  }

  /** The memory after a pass in which the member was primary, or else secondary. */
  public StallMemory havingRole(boolean isPrimary, Instant now) {
    boolean isElected =
        isPrimary && secondaryAt.filter(it -> primaryAt.filter(it::isBefore).isEmpty()).isPresent();
    return with()
        .primarySince(isElected ? Optional.of(now) : primarySince)
        .primaryAt(isPrimary ? Optional.of(now) : primaryAt)
        .secondaryAt(isPrimary ? secondaryAt : Optional.of(now))
        .build();
  }

  /** The memory after another member was asked to run for election. */
  public StallMemory havingRequestedElection() {
    return after(elections + 1, restartedFor, heldUntil);
  }

  /** The memory after this pass has moved the primary away, which needs a working majority. */
  public StallMemory havingFailedOver(MemberCondition fault) {
    return replaceableAt.map(now -> withFailovers(failovers.after(fault, now))).orElse(this);
  }

  /** The memory after the kubelet was asked to restart mongod. */
  public StallMemory havingRestarted(MemberCondition reason) {
    return after(elections, Optional.of(reason), heldUntil);
  }

  /** The memory after mongod was frozen until this time, or is no longer frozen. */
  public StallMemory havingHeld(Optional<Instant> until) {
    return after(elections, restartedFor, until);
  }

  private StallMemory after(int count, Optional<MemberCondition> reason, Optional<Instant> until) {
    return with().elections(count).restartedFor(reason).heldUntil(until).build();
  }
}
