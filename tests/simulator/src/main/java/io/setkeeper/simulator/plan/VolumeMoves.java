package io.setkeeper.simulator.plan;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.storage.ReplaceState.Stage;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import io.setkeeper.simulator.keeper.PlanMutation;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.PodEvents;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mark.CommandMarks;
import io.setkeeper.simulator.mark.ExpectedMarks;
import io.setkeeper.simulator.mongod.Entry;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/**
 * The PVCs of members that move onto new volumes, and the annotations that record how far each has
 * come (module operations: VoteHold, MemberObjects, PvcDeletion). As in Kubernetes, a deleted PVC
 * keeps its volume until its pod has ended.
 *
 * <p>The invariant {@code deleted-volumes-get-no-vote} holds if no reconfig gives a member a vote
 * between the deletion of its PVC and its first data on the new volume. A sidecar that still sees
 * the old pod, and not its deletion, can't know that.
 */
final class VolumeMoves implements PodEvents, SidecarObserver {
  private final SimulatedCluster cluster;
  private final PlanMutation mutation;
  private final Map<Integer, MemberSpec> formerSettings = new TreeMap<>();
  private final Map<Integer, OldObjects> replaced = new HashMap<>();
  private final Map<Integer, String> condemned = new HashMap<>();
  private final Set<Integer> terminating = new HashSet<>();
  private final Map<Integer, Integer> renewals = new HashMap<>();

  /** The last pod that used each deleted PVC, until the member has data again. */
  private final Map<Integer, Optional<String>> lastUsers = new TreeMap<>();

  private Optional<SeededRandom> faults = Optional.empty();

  private IntConsumer onRelease = _ -> {};

  private record OldObjects(String pvc, Optional<String> pod) {}

  VolumeMoves(SimulatedCluster cluster, PlanMutation mutation) {
    this.cluster = cluster;
    this.mutation = mutation;
    cluster.nodes().observe(this);
    cluster.observe(this);
  }

  /** Adds the faults that matter only around a deletion, and would be too rare. */
  void disturb(SeededRandom random) {
    faults = Optional.of(random);
  }

  /** Names the observer of the ordinals whose old volumes are gone. */
  void onRelease(IntConsumer observer) {
    onRelease = observer;
  }

  void endFaults() {
    faults = Optional.empty();
  }

  boolean hasFaults() {
    return faults.isPresent();
  }

  /** The ordinals whose votes are taken. */
  Set<Integer> held() {
    return formerSettings.keySet();
  }

  /** Whether the member is held, and its annotations give it no vote. */
  boolean isInForce(int ordinal) {
    return held().contains(ordinal)
        && cluster.statefulSet().annotations().member(ordinal).votes().orElse(1) == 0;
  }

  /** Whether the member's present PVC is condemned or deleted. */
  boolean isLeaving(int ordinal) {
    return isCondemned(ordinal) || terminating.contains(ordinal);
  }

  private boolean isCondemned(int ordinal) {
    return pvcUid(ordinal).equals(condemned.get(ordinal));
  }

  /** Whether the member has a new PVC that stays. */
  boolean isRenewed(int ordinal) {
    return renewals.containsKey(ordinal) && !isLeaving(ordinal);
  }

  /** How far the replacement of a member has come. */
  Stage stage(int ordinal) {
    OldObjects old = replaced.get(ordinal);
    if (old == null) {
      return Stage.NOT_BEGUN;
    }
    boolean hasOldPvc = old.pvc().equals(pvcUid(ordinal)) || isCondemned(ordinal);
    if (!hasOldPvc && (old.pod().isEmpty() || !old.pod().equals(podUid(ordinal)))) {
      return Stage.RENEWED;
    }
    if (!isInForce(ordinal)) {
      return Stage.NOT_BEGUN;
    }
    return terminating.contains(ordinal)
            && cluster.nodes().pod(ordinal).stream().allMatch(PodRun::terminating)
        ? Stage.DELETED
        : Stage.BEGUN;
  }

  private String pvcUid(int ordinal) {
    return cluster.api().state().pvcs().stream()
        .filter(it -> it.ordinal() == ordinal)
        .findFirst()
        .map(it -> it.uid() + "-" + renewals.getOrDefault(ordinal, 0))
        .orElse("");
  }

  private Optional<String> podUid(int ordinal) {
    return cluster.nodes().pod(ordinal).map(PodRun::uid);
  }

  void takeVote(int ordinal) {
    MemberSpec declared = declared(ordinal);
    formerSettings.putIfAbsent(ordinal, declared);
    annotate(ordinal, declared.withoutVote());
  }

  private MemberSpec declared(int ordinal) {
    return cluster.statefulSet().annotations().members().getOrDefault(ordinal, MemberSpec.NONE);
  }

  /** Takes the vote, and records the present PVC and pod as the old ones. */
  Write beginReplacement(int ordinal) {
    OldObjects old = new OldObjects(pvcUid(ordinal), podUid(ordinal));
    return Write.toStatefulSet(cluster, () -> takeVote(ordinal))
        .and(() -> replaced.put(ordinal, old));
  }

  void endReplacement(int ordinal) {
    replaced.remove(ordinal);
  }

  /** Condemns a PVC, deletes it, and deletes its pod: three requests. */
  Write deletion(int ordinal) {
    String uid = pvcUid(ordinal);
    sometimes(0.4, 1_000, () -> applyManifests(ordinal));
    return mutation.skips().test(Annotations.CONDEMNED_PVCS)
        ? deletion(ordinal, uid)
        : Write.toStatefulSet(cluster, () -> condemned.put(ordinal, uid))
            .and(this::publishCondemned)
            .followedBy(() -> deletion(ordinal, uid));
  }

  private Write deletion(int ordinal, String uid) {
    Write ofPod =
        Write.podDeletion(cluster, ordinal)
            .and(() -> sometimes(0.3, 3_000, () -> abandon(ordinal)));
    return new Write(
        Write.Precondition.UID,
        () -> pvcUid(ordinal).equals(uid),
        () -> deletePvc(ordinal),
        Optional.of(() -> ofPod));
  }

  private void deletePvc(int ordinal) {
    if (terminating.add(ordinal)) {
      cluster.traceOrder(Names.pvc(ordinal) + " is deleted");
      if (declared(ordinal).votes().isEmpty()) {
        cluster.marks().reached(CommandMarks.HOLD_RESET);
      }
      cluster.deletesVolumeOf(Names.pod(ordinal));
      lastUsers.put(ordinal, podUid(ordinal));
      if (cluster.nodes().pod(ordinal).isEmpty()) {
        release(ordinal);
      }
    }
  }

  void returnVote(int ordinal) {
    Optional.ofNullable(formerSettings.remove(ordinal))
        .ifPresent(former -> annotate(ordinal, former));
    if (condemned.remove(ordinal) != null) {
      publishCondemned();
    }
  }

  /** Cancels a replacement as a command does: not while a condemned PVC exists. */
  void withdraw(int ordinal) {
    if (!isCondemned(ordinal)) {
      endReplacement(ordinal);
      returnVote(ordinal);
    }
  }

  /** Gives all votes back, as a user does. A set that was scaled down meanwhile may need them. */
  void abandon() {
    List.copyOf(held()).forEach(this::abandon);
  }

  /** The user deletes a condemned PVC and its pod, and then removes the annotations. */
  private void abandon(int ordinal) {
    if (isLeaving(ordinal)) {
      deletePvc(ordinal);
      cluster.nodes().delete(Names.pod(ordinal));
      cluster.marks().reached(CommandMarks.ABANDONED);
    }
    cluster.api().touchStatefulSet();
    endReplacement(ordinal);
    returnVote(ordinal);
  }

  /** That resets the member's own annotation, and leaves those of the commands. */
  private void applyManifests(int ordinal) {
    Optional.ofNullable(formerSettings.get(ordinal)).ifPresent(it -> annotate(ordinal, it));
  }

  private void sometimes(double probability, long within, Runnable fault) {
    faults
        .filter(it -> it.happens(probability))
        .ifPresent(
            it -> cluster.after(it.between(0, within), () -> faults.ifPresent(_ -> fault.run())));
  }

  @Override
  public void ended(PodRun pod) {
    release(pod.ordinal());
  }

  private void release(int ordinal) {
    if (terminating.remove(ordinal)) {
      cluster.nodes().volume(ordinal).ifPresent(volume -> volume.wipe());
      cluster.emptied(Names.pod(ordinal));
      renewals.merge(ordinal, 1, Integer::sum);
      onRelease.accept(ordinal);
      sometimes(0.3, 300, () -> abandon(ordinal));
      cluster.marks().reached(ExpectedMarks.VOLUME_RENEWED);
    }
  }

  @Override
  public void acts(Snapshot snapshot, Action action, long readStart) {
    lastUsers.keySet().removeIf(this::hasNewData);
    if (action instanceof Action.Reconfig(var from, var to)) {
      lastUsers.forEach((ordinal, user) -> {
        boolean seemsUntouched =
            snapshot.pod(ordinal).stream()
                .anyMatch(it -> user.equals(Optional.of(it.uid())) && !it.terminating());
        if (!votes(from, ordinal) && votes(to, ordinal) && !seemsUntouched) {
          cluster.violates(
              new Violation(
                  "deleted-volumes-get-no-vote",
                  Names.pod(ordinal) + " gets a vote, although its PVC was deleted"));
        }
      });
    }
  }

  private boolean hasNewData(int ordinal) {
    return !terminating.contains(ordinal)
        && cluster.nodes().volume(ordinal).filter(it -> it.oplog() != Entry.NONE).isPresent();
  }

  private static boolean votes(ReplicaSetConfig config, int ordinal) {
    return config
        .member(Names.host(ordinal))
        .filter(it -> !it.arbiterOnly())
        .filter(Member::voting)
        .isPresent();
  }

  private void publishCondemned() {
    Set<Integer> ordinals = Set.copyOf(condemned.keySet());
    cluster.annotate(
        "condemned PVCs: " + new TreeMap<>(condemned), it -> it.withCondemned(ordinals));
  }

  private void annotate(int ordinal, MemberSpec settings) {
    cluster.annotate(
        "settings of %s: %s".formatted(Names.pod(ordinal), settings),
        StatefulSetEdits.member(ordinal, settings));
  }
}
