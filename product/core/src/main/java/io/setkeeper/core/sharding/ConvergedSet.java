package io.setkeeper.core.sharding;

import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.reconcile.DesiredMembers;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The check that another StatefulSet's replica set is whole, by the answer of its primary. */
public final class ConvergedSet {
  private ConvergedSet() {}

  /**
   * What the set lacks; empty if it has its {@link DesiredMembers}, healthy and with their votes.
   */
  public static Optional<String> lack(
      StatefulSetView.Known set, List<Pod> pods, Mongod.InSet primary) {
    if (!set.definesMembers() || pods.isEmpty() || pods.stream().anyMatch(Pod::terminating)) {
      return Optional.of("its pods are terminating, or its size is unknown");
    }
    ReplicaSetConfig config = primary.config();
    String self =
        primary.self().stream()
            .flatMap(it -> pods.stream().filter(pod -> pod.host().equals(it.host())))
            .map(Pod::name)
            .findFirst()
            .orElse("");
    Snapshot snapshot =
        new Snapshot(
            self,
            set,
            pods,
            List.of(),
            new PersistedState.None(),
            new LeaseView.Free(),
            Map.of(self, primary));
    for (DesiredMembers.Wanted wanted :
        DesiredMembers.of(snapshot, set, primary, Policy.of(config.setName())).members()) {
      HostPort host = wanted.member().host();
      String name = MemberNames.presumedPod(snapshot, host).orElseGet(host::toString);
      Optional<Member> member = config.member(host);
      if (member.flatMap(it -> primary.peer(it.id())).filter(ConvergedSet::isHealthy).isEmpty()
          || snapshot.pod(host).filter(Pod::isStalled).isPresent()) {
        return Optional.of(name + " is not a healthy member yet");
      }
      if (wanted.member().votes() > 0 && member.filter(Member::voting).isEmpty()) {
        return Optional.of(name + " has no vote yet");
      }
    }
    return primary.committed() ? Optional.empty() : Optional.of("its config is not committed yet");
  }

  private static boolean isHealthy(PeerView peer) {
    return peer.healthy() && (peer.state().readable() || peer.state() == MemberState.ARBITER);
  }
}
