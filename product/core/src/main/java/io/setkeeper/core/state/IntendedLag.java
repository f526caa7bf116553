package io.setkeeper.core.state;

import java.util.List;
import java.util.Optional;

/**
 * How far a member may be behind the primary because of its delay.
 *
 * <p>After a stop of the whole set, or a restore, the oplog has no entry between the member's last
 * one and the next election. The member applies that election only after its delay, so until then
 * it is also behind by the time without entries. That time ended when its mongod started. If
 * another mongod has been running since before that entry, the set was not stopped, and the member
 * is really behind.
 */
public final class IntendedLag {
  private IntendedLag() {}

  /**
   * The lag in seconds; zero for a member without a delay.
   *
   * @param pod the member's
   * @param pods all of the set
   * @param applied the member's last operation
   * @param term the set's election term
   */
  public static long of(
      Member member, Optional<Pod> pod, List<Pod> pods, OpTime applied, long term) {
    if (member.delaySecs() == 0 || applied.isNone() || applied.term() >= term) {
      return member.delaySecs();
    }
    if (pods.stream().flatMap(it -> started(it).stream()).anyMatch(it -> it <= applied.seconds())) {
      return member.delaySecs();
    }
    return member.delaySecs()
        + Math.max(0, pod.flatMap(IntendedLag::started).orElse(0L) - applied.seconds());
  }

  private static Optional<Long> started(Pod pod) {
    return pod.mongod().map(it -> it.since().getEpochSecond());
  }
}
