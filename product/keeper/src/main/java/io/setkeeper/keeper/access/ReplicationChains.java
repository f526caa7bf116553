package io.setkeeper.keeper.access;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.join.SourcePrimary;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.observe.AddressResolver;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The members' sync sources after a migration has taken a vote. A voter keeps its sync source when
 * that member loses its vote (measured). Majority writes would then still pass through the side
 * that is about to be shut down.
 *
 * @param syncSources the {@code _id} of each member's sync source, by the member's own
 */
record ReplicationChains(ReplicaSetConfig config, Map<Integer, Integer> syncSources) {
  private static final Logger log = LoggerFactory.getLogger(ReplicationChains.class);

  /** The voters that sync from a member without a vote. */
  List<Member> dependentVoters() {
    return config.voters().stream()
        .filter(voter -> config.member(sourceOf(voter)).filter(it -> !it.voting()).isPresent())
        .toList();
  }

  /** Asks them once to sync from the primary. Otherwise MongoDB switches when the source stops. */
  void shorten(Snapshot snapshot, Mongods mongods) {
    if (SourcePrimary.of(snapshot).<Mongod>map(SourcePrimary::answer).orElse(snapshot.ownMongod())
        instanceof Mongod.InSet primary) {
      for (Member voter : dependentVoters()) {
        HostPort address =
            snapshot
                .pod(voter.host())
                .flatMap(AddressResolver.POD_ADDRESS::to)
                .orElse(voter.host());
        primary
            .self()
            .flatMap(it -> mongods.changeSyncSource(address, sourceOf(voter), it.host()))
            .ifPresent(outcome -> {
              if (outcome instanceof Outcome.Done) {
                log.info(
                    "Asked {} to sync from the primary instead of a member without a vote",
                    voter.host());
              } else {
                log.info("Can't ask {} to sync from the primary: {}", voter.host(), outcome);
              }
            });
      }
    }
  }

  private int sourceOf(Member member) {
    return syncSources.getOrDefault(member.id(), -1);
  }
}
