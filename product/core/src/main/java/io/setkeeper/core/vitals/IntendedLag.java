package io.setkeeper.core.vitals;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.Pod;
import java.util.Optional;

/**
 * How far a member may be behind the primary because of its delay.
 *
 * <p>After a stop of the whole set, or a restore, the oplog has no entry between the member's last
 * one and the next election. The member applies that election only after its delay, so until then
 * it is also behind by the time without entries. That time ended when its mongod started.
 */
public final class IntendedLag {
  private IntendedLag() {}

  /**
   * The lag in seconds; zero for a member without a delay.
   *
   * @param applied the member's last operation
   * @param term the set's election term
   */
  public static long of(Member member, Optional<Pod> pod, OpTime applied, long term) {
    if (member.delaySecs() == 0 || applied.isNone() || applied.term() >= term) {
      return member.delaySecs();
    }
    long started = pod.flatMap(Pod::mongod).map(it -> it.since().getEpochSecond()).orElse(0L);
    return member.delaySecs() + Math.max(0, started - applied.seconds());
  }
}
