package io.setkeeper.operations.storage.rescue;

import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.Pod;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.SetClient;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.status.problem.StatusCode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The oplog entries that the archive needs next, and that only leaving members have.
 *
 * <p>The archive continues from any readable member whose oplog has the archive's end. A member
 * with a new volume has an oplog that begins at its initial sync:
 *
 * <pre>
 *   archive:  ─────5
 *   old:      ───────────9     the only one with 5 to 7
 *   new:               7─9
 * </pre>
 *
 * @param archived the last second that can be restored
 * @param written the last second that a leaving member has
 * @param pods the leaving ones that have such entries
 * @param hasStopped whether the archive has not advanced for minutes
 */
public record UnarchivedOplog(
    Instant archived, long written, List<String> pods, boolean hasStopped) {
  /** What asks a member for the oldest entry of its oplog; empty without an answer. */
  public interface Starts {
    Optional<OpTime> of(Pod pod);

    static Starts askedBy(SetClient client) {
      return pod -> client.send(pod, (mongods, at) -> mongods.oplog(at).oldest());
    }
  }

  /**
   * Empty if nothing can be restored yet, if a member that stays has the entries, or if no leaving
   * one is known to have them.
   */
  static Optional<UnarchivedOplog> of(ObservedSet set, List<String> leaving, Starts starts) {
    Optional<Window> window = set.status().backup().flatMap(it -> it.report().window());
    if (window.isEmpty()) {
      return Optional.empty();
    }
    long end = window.get().to();
    List<Pod> pods = set.snapshot().pods();
    if (pods.stream()
        .filter(it -> !leaving.contains(it.name()) && !it.terminating())
        .filter(it -> member(set, it).filter(in -> in.state().readable()).isPresent())
        .filter(it -> applied(set, it) >= end)
        .anyMatch(it -> starts.of(it).filter(first -> first.seconds() <= end).isPresent())) {
      return Optional.empty();
    }
    // The archive's last entry can be in the second after its last complete one.
    List<Pod> holders =
        pods.stream()
            .filter(it -> leaving.contains(it.name()) && applied(set, it) > end)
            .filter(it -> starts.of(it).filter(first -> first.seconds() > end + 1).isEmpty())
            .toList();
    return holders.stream()
        .map(it -> applied(set, it))
        .max(Long::compare)
        .map(written ->
            new UnarchivedOplog(
                Instant.ofEpochSecond(end),
                written,
                holders.stream().map(Pod::name).toList(),
                hasStopped(set)));
  }

  static boolean hasStopped(ObservedSet set) {
    return set.status().backup().stream()
        .flatMap(it -> it.warnings().stream())
        .anyMatch(it -> it.is(StatusCode.OPLOG_ARCHIVING_STOPPED));
  }

  private static Optional<Mongod.InSet> member(ObservedSet set, Pod pod) {
    return set.snapshot().mongod(pod.name()) instanceof Mongod.InSet in
        ? Optional.of(in)
        : Optional.empty();
  }

  private static long applied(ObservedSet set, Pod pod) {
    return member(set, pod).map(it -> it.applied().seconds()).orElse(0L);
  }
}
