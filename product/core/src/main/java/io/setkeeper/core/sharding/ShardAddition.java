package io.setkeeper.core.sharding;

import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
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

/**
 * The rule that adds a labelled replica set as a shard. Data moves to a shard at once, so:
 *
 * <ul>
 *   <li><em>The set is whole.</em> Otherwise a majority write could be on one volume only.
 *   <li><em>It has a user.</em> The cluster's users are on the config servers. A shard without one
 *       of its own keeps its localhost exception.
 *   <li><em>It was never removed.</em> Its owner was told that it may be deleted, and it has
 *       orphaned documents. The evidence is in MongoDB, so it outlasts the annotation. With new
 *       volumes it is another set.
 *   <li><em>A set with direct clients is the only shard.</em> From the second shard on, their
 *       writes fail. With the role root they succeed, in ranges that no router reads there. While
 *       the only shard has no StatefulSet, its annotation is unknown.
 * </ul>
 */
record ShardAddition(ClusterLayout layout, Catalog.Known catalog, ClusterPart part) {
  private static final String RULE = "add-shard";
  private static final String DIRECT = "direct-clients";

  ClusterDecision decide(Candidate candidate) {
    return switch (candidate) {
      case Candidate.Removed(String setName) ->
          catalog.has(setName)
              ? nameTaken(setName)
              : new ClusterDecision.Converged(
                  "shard-removed",
                  "statefulset/%s may be deleted".formatted(part.name()),
                  "the cluster has drained and removed it; it is added again only with new volumes");
      case Candidate.Foreign(String id) ->
          refuse(
              "shard-foreign",
              "its volumes belong to the cluster with the ID %s, and this one has %s"
                  .formatted(id, catalog.clusterId()),
              "bring back the config servers of that cluster, or give the shard new volumes");
      case Candidate.New _, Candidate.Unknown _ when part.orders().staysOut() ->
          new ClusterDecision.Converged(
              "shard-outside",
              "leave statefulset/%s out of the cluster".formatted(part.name()),
              "it is not a shard, and has the annotation " + Annotations.DRAIN);
      case Candidate.Unknown(String why) -> await(RULE, why);
      case Candidate.New set ->
          directClients()
              .or(() -> lack(set).map(why -> await(RULE, why)))
              .orElseGet(() -> add(set.primary().config()));
    };
  }

  private Optional<ClusterDecision> directClients() {
    List<Shard> shards = catalog.shards();
    if (part.orders().directClients() && !shards.isEmpty()) {
      return Optional.of(
          refuse(
              DIRECT,
              "a set with direct clients can only be the first shard",
              "remove its label %s, and copy its data through a router".formatted(Labels.CLUSTER)));
    }
    if (shards.size() == 1 && layout.partOf(shards.getFirst()).isEmpty()) {
      return Optional.of(
          await(
              DIRECT,
              "the StatefulSet of %s is missing, and that shard may have direct clients"
                  .formatted(shards.getFirst().name())));
    }
    return layout.parts(ClusterRole.SHARD).stream()
        .filter(other -> other.orders().directClients() && !other.name().equals(part.name()))
        .findFirst()
        .map(other ->
            refuse(
                DIRECT,
                "a second shard would break the clients that connect to %s directly"
                    .formatted(other.name()),
                "move them to the routers, then run setkeeper shard statefulset/%s --finish -n %s"
                    .formatted(other.name(), other.statefulSet().namespace())));
  }

  private Optional<String> lack(Candidate.New set) {
    if (!set.hasUser()) {
      return Optional.of(
          "it has no user yet; its sidecar creates one from MONGODB_USERNAME and MONGODB_PASSWORD");
    }
    return ConvergedSet.lack(part.statefulSet(), part.pods(), set.primary())
        .or(() ->
            set.withoutRole().stream()
                .findFirst()
                .map(pod ->
                    "the mongod of %s does not report --shardsvr; every member needs that option"
                        .formatted(pod)));
  }

  /** MongoDB refuses a seed that {@code hello} does not list. */
  private ClusterDecision add(ReplicaSetConfig config) {
    String name = config.setName();
    if (catalog.has(name)) {
      return nameTaken(name);
    }
    List<HostPort> seeds =
        config.members().stream()
            .filter(it -> !it.hidden() && !it.arbiterOnly() && it.delaySecs() == 0)
            .map(Member::host)
            .toList();
    return new ClusterDecision.Act(
        part.name(),
        new ClusterAction.AddShard(name, seeds),
        Reason.of(
            RULE,
            "add shard " + name,
            "statefulset/%s has the cluster's label, and its set has converged"
                .formatted(part.name())));
  }

  private ClusterDecision nameTaken(String name) {
    return refuse(
        RULE,
        "a shard with other members has the name " + name,
        "give this set another --replSet, and new volumes");
  }

  private ClusterDecision await(String rule, String why) {
    return new ClusterDecision.Wait(rule, "wait to add shard " + part.name(), why);
  }

  private ClusterDecision refuse(String rule, String cause, String remedy) {
    return new ClusterDecision.Refuse(rule, "can't add shard " + part.name(), cause, remedy);
  }

  /** The check that another StatefulSet's replica set is whole, by the answer of its primary. */
  private static final class ConvergedSet {
    private ConvergedSet() {}

    /**
     * What the set lacks; empty if it has its {@link DesiredMembers}, healthy and with their votes.
     */
    static Optional<String> lack(StatefulSetView.Known set, List<Pod> pods, Mongod.InSet primary) {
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
      return primary.committed()
          ? Optional.empty()
          : Optional.of("its config is not committed yet");
    }

    private static boolean isHealthy(PeerView peer) {
      return peer.healthy() && (peer.state().readable() || peer.state() == MemberState.ARBITER);
    }
  }
}
