package io.setkeeper.core.restore;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The steps that give the members other volumes under the same PVC names. No data is copied, and
 * both directions take the same steps. Pure.
 *
 * <p>Why no data is lost, wherever the command is killed:
 *
 * <ol>
 *   <li>A PV is recorded, and gets the reclaim policy {@code Retain}, before its PVC is deleted.
 *   <li>It always has a {@code claimRef}, so no other PVC can take it.
 *   <li>It gets its own policy back only when it is bound to its next PVC.
 * </ol>
 *
 * <p>Why no member starts empty, or beside members with the other data, even if Argo CD or {@code
 * kubectl apply} scales the StatefulSet up at any moment:
 *
 * <ol>
 *   <li>The members' PVCs are deleted first, but a finalizer keeps them. Kubernetes starts no pod
 *       whose PVC is terminating, and can't create another PVC of that name. This is the fence.
 *   <li>The pods are read after the PVCs. So once all PVCs are fenced and no pod is left, no member
 *       runs, and none can start. No router remembers the other data's chunks, either.
 *   <li>Behind the fence, the state ConfigMaps are replaced, and each PV is reserved for the name
 *       of its next PVC.
 *   <li>Only then is the fence removed. Whoever creates a member's PVC now gets the reserved PV.
 * </ol>
 *
 * <p>The exception is a PV that does not match the claim template, for example by its
 * VolumeAttributesClass, which Kubernetes does not let anybody remove. Such PVCs are replaced first
 * and one at a time, so at most one of their names is free. If the StatefulSet takes it, the switch
 * stops again. After a kill at that moment, that one member can start empty. Its PV is retained,
 * and it gets it when the switch is resumed.
 *
 * <p>The StatefulSets are scaled to 0 only while their PVCs are terminating, so a {@code
 * persistentVolumeClaimRetentionPolicy} finds nothing to delete.
 *
 * @param volumes the recorded PVs that exist. The loss of one that is not needed stops no switch.
 * @param pvcs the PVCs of the namespace
 */
public record SwitchPlan(
    InPlacePhase phase, List<Pv> volumes, List<Pvc> pvcs, List<Workload> workloads) {
  /**
   * A PersistentVolume.
   *
   * @param memberPvc the name of its member's PVC
   * @param nextPvc the same if the member is to use it, or else the name of a spare PVC
   * @param ownPolicy its reclaim policy before the switch
   * @param claimName from its {@code claimRef}
   * @param pvcUid from there too; empty if the PV is only reserved for the name
   * @param needsOwnPvc whether its member is to use it, but a PVC from the template would not bind
   *     it
   */
  public record Pv(
      String name,
      String memberPvc,
      String nextPvc,
      String policy,
      String ownPolicy,
      String claimName,
      String pvcUid,
      boolean isAvailable,
      boolean needsOwnPvc) {}

  /**
   * A PersistentVolumeClaim.
   *
   * @param volume the PV that it names; empty if there is none yet
   * @param hasVolume whether that PV names it too
   * @param isHeld whether an unfinished snapshot or clone of it delays its deletion
   */
  public record Pvc(
      String name,
      String uid,
      Role role,
      String phase,
      String volume,
      boolean hasVolume,
      boolean isTerminating,
      boolean isFenced,
      boolean isHeld) {}

  /** Whether a PVC has a member's name, the restore's label, or neither. */
  public enum Role {
    MEMBER,
    SPARE,
    OTHER
  }

  /**
   * A StatefulSet.
   *
   * @param wanted its replicas after the switch
   * @param livePods those of its pods that are not terminating
   * @param hasStaleState whether its state ConfigMap does not belong to the data that it gets
   */
  public record Workload(
      String name,
      boolean isRouter,
      int replicas,
      int wanted,
      List<String> pods,
      List<String> livePods,
      boolean hasStaleState) {}

  /** What a step does. Those that end a phase, or return to the first one, store the next. */
  public enum Action {
    RECORD_VOLUMES,
    RETAIN_VOLUMES,
    CREATE_PLACEHOLDERS,
    FENCE_PVCS,
    DELETE_PVCS,
    AWAIT_HELD_PVCS,
    SCALE_DOWN,
    DELETE_PODS,
    AWAIT_PODS,
    AWAIT_UNFENCED_PVCS,
    END_STOPPING,
    REPLACE_STATE,
    RESERVE_VOLUMES,
    AWAIT_VOLUMES,
    END_RESERVING,
    STOP_AGAIN,
    REPLACE_PVC,
    RELEASE_PVCS,
    BIND_VOLUMES,
    AWAIT_PVCS,
    RESET_POLICIES,
    SCALE_UP,
    END_BINDING
  }

  /** An action, and the names of its objects. The command may be killed after any of them. */
  public record Step(Action action, List<String> names) {}

  /** The next step of a switch that is moving volumes. */
  public Step next() {
    return switch (phase) {
      case STOPPING ->
          retain()
              .or(this::fence)
              // A terminating PVC gets no new finalizer, so no later snapshot can hold it.
              .or(() -> onMembers(Action.AWAIT_HELD_PVCS, Pvc::isHeld))
              .or(() -> stop(Workload::isRouter))
              .or(() -> stop(it -> !it.isRouter()))
              // A PVC that was terminating already can't get the finalizer. A placeholder follows
              // it.
              .or(() -> onMembers(Action.AWAIT_UNFENCED_PVCS, it -> !it.isFenced()))
              .orElse(new Step(Action.END_STOPPING, List.of()));
      case RESERVING ->
          onWorkloads(Action.REPLACE_STATE, Workload::hasStaleState)
              .or(this::reserve)
              .orElse(new Step(Action.END_RESERVING, List.of()));
      case BINDING ->
          onMembers(Action.STOP_AGAIN, this::hasWrongVolume)
              .or(this::reserve)
              .or(this::replaceOne)
              .or(this::release)
              .or(this::bind)
              .or(() -> onVolumes(Action.RESET_POLICIES, it -> !it.policy().equals(it.ownPolicy())))
              .or(() -> onWorkloads(Action.SCALE_UP, it -> it.replicas() < it.wanted()))
              .orElse(new Step(Action.END_BINDING, List.of()));
      case STAGING, READY, STARTING, SWITCHED, DISCARDING ->
          throw new IllegalStateException("no switch in phase " + phase);
    };
  }

  private Optional<Step> retain() {
    List<String> recorded = volumes.stream().map(Pv::name).toList();
    return onMembers(Action.RECORD_VOLUMES, it -> it.hasVolume() && !recorded.contains(it.volume()))
        .or(() -> onVolumes(Action.RETAIN_VOLUMES, it -> !it.policy().equals("Retain")));
  }

  private Optional<Step> fence() {
    Stream<String> free = volumes.stream().map(Pv::memberPvc).filter(it -> pvc(it).isEmpty());
    return step(Action.CREATE_PLACEHOLDERS, free.distinct().sorted())
        .or(() -> onMembers(Action.FENCE_PVCS, it -> !it.isTerminating() && !it.isFenced()))
        .or(() -> onMembers(Action.DELETE_PVCS, it -> !it.isTerminating()));
  }

  /** A StatefulSet would stop its pods one by one, and not at all while several are unready. */
  private Optional<Step> stop(Predicate<Workload> which) {
    List<Workload> group = workloads.stream().filter(which).toList();
    return onWorkloads(Action.SCALE_DOWN, which.and(it -> it.replicas() > 0))
        .or(() -> step(Action.DELETE_PODS, group.stream().flatMap(it -> it.livePods().stream())))
        .or(() -> step(Action.AWAIT_PODS, group.stream().flatMap(it -> it.pods().stream())));
  }

  /** The phase {@code Available} shows that the volume controller has seen a reservation. */
  private Optional<Step> reserve() {
    return onVolumes(Action.RESERVE_VOLUMES, it -> !isReserved(it))
        .or(() ->
            onVolumes(Action.AWAIT_VOLUMES, it -> it.pvcUid().isEmpty() && !it.isAvailable()));
  }

  /** A PVC that lost its PV before the switch was reversed binds again only by its UID. */
  private boolean isReserved(Pv volume) {
    Stream<Pvc> next = livePvc(volume.nextPvc());
    return volume.claimName().equals(volume.nextPvc())
        && (volume.pvcUid().isEmpty()
            ? next.allMatch(
                it -> !it.volume().equals(volume.name()) || it.phase().equals("Pending"))
            : next.anyMatch(it -> it.uid().equals(volume.pvcUid())));
  }

  /** Whether a PVC has another PV than the reserved one, or is going to get one. */
  private boolean hasWrongVolume(Pvc pvc) {
    return !pvc.isTerminating()
        && volumes.stream()
            .filter(it -> it.needsOwnPvc() || !pvc.volume().isEmpty())
            .anyMatch(it -> it.nextPvc().equals(pvc.name()) && !it.name().equals(pvc.volume()));
  }

  /** Gives the next PV that does not match the claim template its PVC. */
  private Optional<Step> replaceOne() {
    return volumes.stream()
        .filter(it -> it.needsOwnPvc() && livePvc(it.nextPvc()).findAny().isEmpty())
        .findFirst()
        .map(volume ->
            pvc(volume.nextPvc())
                .map(it ->
                    it.isFenced()
                        ? new Step(Action.REPLACE_PVC, List.of(volume.name()))
                        : new Step(Action.AWAIT_PVCS, List.of(it.name())))
                .orElse(new Step(Action.BIND_VOLUMES, List.of(volume.name()))));
  }

  /** Deletes the spare PVCs that have lost their PVs, and removes the fence. */
  private Optional<Step> release() {
    List<String> needed = volumes.stream().map(Pv::nextPvc).toList();
    return step(
        Action.RELEASE_PVCS,
        Stream.concat(
            names(Role.SPARE, it -> !it.isTerminating() && !needed.contains(it.name())),
            names(Role.MEMBER, Pvc::isFenced)));
  }

  private Optional<Step> bind() {
    Stream<String> unbound = volumes.stream().map(Pv::nextPvc).filter(it -> !isBound(it));
    return onVolumes(Action.BIND_VOLUMES, it -> pvc(it.nextPvc()).isEmpty())
        .or(() -> step(Action.AWAIT_PVCS, unbound));
  }

  private boolean isBound(String pvc) {
    return livePvc(pvc).anyMatch(it -> it.phase().equals("Bound") && it.hasVolume());
  }

  private Optional<Pvc> pvc(String name) {
    return pvcs.stream().filter(it -> it.name().equals(name)).findFirst();
  }

  private Stream<Pvc> livePvc(String name) {
    return pvc(name).filter(it -> !it.isTerminating()).stream();
  }

  private Stream<String> names(Role role, Predicate<Pvc> which) {
    return pvcs.stream().filter(it -> it.role() == role).filter(which).map(Pvc::name);
  }

  private Optional<Step> onMembers(Action action, Predicate<Pvc> which) {
    return step(action, names(Role.MEMBER, which));
  }

  private Optional<Step> onVolumes(Action action, Predicate<Pv> which) {
    return step(action, volumes.stream().filter(which).map(Pv::name));
  }

  private Optional<Step> onWorkloads(Action action, Predicate<Workload> which) {
    return step(action, workloads.stream().filter(which).map(Workload::name));
  }

  private static Optional<Step> step(Action action, Stream<String> names) {
    return Optional.of(new Step(action, names.toList())).filter(it -> !it.names().isEmpty());
  }
}
