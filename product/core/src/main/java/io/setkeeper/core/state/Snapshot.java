package io.setkeeper.core.state;

import io.setkeeper.core.users.UsersView;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything that one pass reads. All decisions of the pass are based on it.
 *
 * @param self the name of the pod whose sidecar took the snapshot
 * @param pods the set's pods by ordinal, including those that are terminating
 * @param pvcs the set's PVCs, whether their pods exist or not
 * @param mongods what each pod's mongod answered, by pod name
 * @param memory what the sidecar remembers from earlier snapshots
 * @param protections how the mongods protect themselves, by pod name. They are asked only while
 *     horizons are to be set; one that is missing is unknown.
 * @param users the declared users and roles, as the primary's sidecar knows them
 * @param sources what the members of a migration's source answered, by the address that was asked
 * @param journalSyncs how long the mongods took to make a test write durable, by pod name. They are
 *     tested only while this pod's disk is stalled or slow; one that is missing has not passed.
 */
@RecordBuilder
public record Snapshot(
    String self,
    StatefulSetView statefulSet,
    List<Pod> pods,
    List<Pvc> pvcs,
    PersistedState record,
    LeaseView lease,
    Map<String, Mongod> mongods,
    SidecarMemory memory,
    Map<String, Protection> protections,
    UsersView users,
    Map<HostPort, Mongod> sources,
    Map<String, Duration> journalSyncs)
    implements SnapshotBuilder.With {
  private static final Mongod NOT_ASKED = new Mongod.Unknown("it was not asked yet", false);

  public Snapshot {
    pods = List.copyOf(pods);
    pvcs = List.copyOf(pvcs);
    mongods = withStalls(mongods, pods);
    journalSyncs = Map.copyOf(journalSyncs);
    protections = Map.copyOf(protections);
    sources = Map.copyOf(sources);
  }

  /** A snapshot without a history, as it is read. */
  public Snapshot(
      String self,
      StatefulSetView statefulSet,
      List<Pod> pods,
      List<Pvc> pvcs,
      PersistedState record,
      LeaseView lease,
      Map<String, Mongod> mongods) {
    this(
        self,
        statefulSet,
        pods,
        pvcs,
        record,
        lease,
        mongods,
        SidecarMemory.NONE,
        Map.of(),
        UsersView.NONE,
        Map.of(),
        Map.of());
  }

  /** The same snapshot as the sidecar of another pod would take it. */
  public Snapshot seenFrom(String pod) {
    return withSelf(pod);
  }

  /** Marks the stalled pods' members in every answer, so that no quorum counts on them. */
  private static Map<String, Mongod> withStalls(Map<String, Mongod> answers, List<Pod> pods) {
    Map<String, Mongod> marked = answers;
    for (Pod pod : pods) {
      if (pod.isStalled()) {
        marked = new HashMap<>(marked);
        marked.replaceAll((_, answer) ->
            answer instanceof Mongod.InSet in
                ? in.withStalled(it -> it.host().equals(pod.host()) || pod.isAt(it.host()))
                : answer);
      }
    }
    return Map.copyOf(marked);
  }

  /**
   * The migration in progress. The annotations start one only while there is no state ConfigMap, so
   * it does not matter if they are lost later, or applied again after the migration.
   */
  public Optional<Join> join() {
    if (record instanceof PersistedState.Initiated initiated) {
      return initiated.unfinishedJoin();
    }
    return record instanceof PersistedState.None
            && statefulSet instanceof StatefulSetView.Known set
            && set.annotations().joins()
        ? Optional.of(set.annotations().join().inPhase(Join.Phase.FOLLOW))
        : Optional.empty();
  }

  /**
   * The pod of the sidecar that took the snapshot; empty if the API server does not show it (yet).
   */
  public Optional<Pod> selfPod() {
    for (Pod pod : pods) {
      if (pod.name().equals(self)) {
        return Optional.of(pod);
      }
    }
    return Optional.empty();
  }

  public Optional<Pod> pod(int ordinal) {
    for (Pod pod : pods) {
      if (pod.ordinal() == ordinal) {
        return Optional.of(pod);
      }
    }
    return Optional.empty();
  }

  public Optional<Pod> pod(HostPort host) {
    for (Pod pod : pods) {
      if (pod.host().equals(host)) {
        return Optional.of(pod);
      }
    }
    return Optional.empty();
  }

  /** What a pod's mongod answered. A mongod that was not asked is unknown. */
  public Mongod mongod(String pod) {
    return mongods.getOrDefault(pod, NOT_ASKED);
  }

  /** What the mongod in this sidecar's pod answered. */
  public Mongod ownMongod() {
    return mongod(self);
  }

  /**
   * What another member of the set reports about itself. It is empty unless the pod's mongod
   * answers as this very member of this very set. An old volume or another name can bring a
   * different member.
   */
  public Optional<Mongod.InSet> otherMember(Mongod.InSet own, Member member) {
    return pod(member.host())
        .flatMap(pod -> inSet(own.config(), pod))
        .filter(in -> in.selfId() == member.id());
  }

  /** What the pod's mongod reports, if it is a member of this config's set. */
  public Optional<Mongod.InSet> inSet(ReplicaSetConfig config, Pod pod) {
    return mongod(pod.name()) instanceof Mongod.InSet in
            && in.config().replicaSetId().equals(config.replicaSetId())
        ? Optional.of(in)
        : Optional.empty();
  }

  /** What the other members of the set report about themselves, as far as they answer. */
  public Stream<Mongod.InSet> otherMembers(Mongod.InSet own) {
    return own.config().members().stream()
        .filter(member -> member.id() != own.selfId())
        .flatMap(member -> otherMember(own, member).stream());
  }

  /** The latest election term that any member of the set reports. */
  public long latestTerm(Mongod.InSet own) {
    long latest = own.term();
    for (Member member : own.config().members()) {
      if (member.id() != own.selfId()) {
        latest = Math.max(latest, otherMember(own, member).map(Mongod.InSet::term).orElse(latest));
      }
    }
    return latest;
  }
}
