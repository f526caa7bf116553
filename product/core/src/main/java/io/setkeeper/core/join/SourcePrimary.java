package io.setkeeper.core.join;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A member of a migration's source that reports itself as the writable primary of the recorded set.
 *
 * @param address where it was asked
 */
public record SourcePrimary(HostPort address, Mongod.InSet answer) {

  /** Empty if no such member has answered, or it is known to have a successor. */
  public static Optional<SourcePrimary> of(Snapshot snapshot) {
    if (snapshot.join().isEmpty()
        || !(snapshot.record() instanceof PersistedState.Initiated record)
        || (snapshot.ownMongod() instanceof Mongod.InSet own && own.writable())) {
      return Optional.empty();
    }
    return SourceMembers.answers(snapshot)
        .flatMap(it ->
            it.getValue() instanceof Mongod.InSet in && in.writable()
                ? Stream.of(new SourcePrimary(it.getKey(), in))
                : Stream.empty())
        .filter(it -> record.isOf(it.answer.config()) && !record.hasReplaced(it.answer.config()))
        .filter(it ->
            it.answer
                .self()
                .filter(self -> SourceMembers.includes(snapshot, it.answer.config(), self))
                .isPresent())
        .max(Comparator.comparingLong(it -> it.answer.term()));
  }

  /** The primary, if the sidecar that took the snapshot is the one that sends it commands. */
  public static Optional<SourcePrimary> managedBy(Snapshot snapshot) {
    return of(snapshot).filter(it -> it.manager(snapshot).equals(snapshot.selfPod()));
  }

  /**
   * The lowest ordinal, preferring pods that stay, then those that this primary reaches, and then
   * those that run.
   */
  public Optional<Pod> manager(Snapshot snapshot) {
    return snapshot.pods().stream()
        .min(
            Comparator.comparing(Pod::terminating)
                .thenComparing(pod -> !reaches(pod))
                .thenComparing(pod -> !pod.running())
                .thenComparingInt(Pod::ordinal));
  }

  private boolean reaches(Pod pod) {
    return answer
        .config()
        .member(pod.host())
        .flatMap(it -> answer.peer(it.id()))
        .filter(PeerView::healthy)
        .isPresent();
  }
}
