package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.DataFault;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The detection of members that have fallen off the oplog. Pure. */
final class StaleMembers {
  private StaleMembers() {}

  /**
   * The problems of the members that are too stale. mongod judges by the members that it reaches,
   * so its report counts only while it reaches the primary.
   *
   * @param reportsTooStale asks a pod's mongod; false without an answer
   */
  static Stream<Diagnostic> of(
      Snapshot snapshot, Predicate<Pod> reportsTooStale, RemedyCommands commands) {
    return snapshot.pods().stream()
        .filter(pod ->
            !pod.terminating()
                && snapshot.mongod(pod.name()) instanceof Mongod.InSet member
                && member.state() == MemberState.RECOVERING
                && member.primary().isPresent()
                && reportsTooStale.test(pod))
        .map(pod -> problem(pod, commands));
  }

  private static Diagnostic problem(Pod pod, RemedyCommands commands) {
    String cause =
        "it is too stale to catch up: the other members' oplogs no longer have the writes that it missed";
    String remedy = "Give it a new volume: " + commands.setkeeper("replace", "pod/" + pod.name());
    return StatusCode.MEMBER_TOO_STALE
        .error("pod/" + pod.name(), cause, remedy)
        .withFault(new DataFault(pod.name(), pod.uid(), DataFault.Kind.TOO_STALE, cause));
  }
}
