package io.setkeeper.operations.maintain;

import io.setkeeper.core.maintenance.MaintenancePolicy;
import io.setkeeper.core.maintenance.MaintenanceState;
import io.setkeeper.core.maintenance.MaintenanceState.Health;
import io.setkeeper.core.maintenance.MaintenanceState.RebuildStage;
import io.setkeeper.core.maintenance.MaintenanceState.Replica;
import io.setkeeper.core.maintenance.MaintenanceState.ReplicaSet;
import io.setkeeper.core.maintenance.MaintenanceState.Volume;
import io.setkeeper.core.maintenance.StorageSize;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.quorum.FaultTolerance;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.core.vitals.RolledBackWrites;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.kubernetes.AnnotationReader;
import io.setkeeper.kubernetes.DiskGrowth;
import io.setkeeper.kubernetes.history.RollbackAnnotation;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.ExpandedStorage;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.operations.inventory.OperationInventory;
import io.setkeeper.operations.storage.replace.RebuildAnnotations;
import io.setkeeper.operations.storage.resize.PvcExpansion;
import io.setkeeper.operations.storage.spread.RecordedMove;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import tools.jackson.databind.JsonNode;

/**
 * What a maintenance run has read about one replica set. Pure.
 *
 * @param pvcs the PVCs of the namespace
 * @param claimTemplate the one with mongod's data; empty if the data is on no PVC of its own
 * @param disks by pod, for the mongods that answer
 * @param statefulSets those of the namespace
 */
record MaintainedSet(
    ObservedSet set,
    List<JsonNode> pvcs,
    Optional<String> claimTemplate,
    Map<String, DiskUse> disks,
    List<JsonNode> statefulSets) {
  /** A new set has created its users by then. */
  private static final Duration SETTLED = Duration.ofMinutes(10);

  ReplicaSet state() {
    return new ReplicaSet(
        set.name(),
        policy(),
        isPaused(set.statefulSet()),
        operation(it -> new RebuildAnnotations(set, it).stage(pvcs) == RebuildStage.NONE),
        growth(),
        replicas(),
        crowding());
  }

  private MaintenanceState.Crowding crowding() {
    return new MaintenanceState.Crowding(
        FaultTolerance.of(set.withZones())
            .filter(it -> it.needsSpreading() && set.status().risks().spreadCommand().isPresent())
            .map(it -> it.points().getFirst()),
        RecordedMove.isAutomatic(set));
  }

  /** A standby has no primary. Its lowest value is the one least distorted by an initial sync. */
  private long growth() {
    return set.podObjects().stream()
        .filter(it -> set.isStandby() || set.status().primary().equals(Optional.of(Json.name(it))))
        .flatMapToLong(it -> DiskGrowth.of(it).stream())
        .min()
        .orElse(0);
  }

  static boolean isPaused(JsonNode statefulSet) {
    return AnnotationReader.read(Fields.strings(statefulSet, "metadata", "annotations")).paused();
  }

  /** Whether the set can do without one of its pods for a restart. */
  boolean isSteady() {
    return set.status().healthy()
        && !isPaused(set.statefulSet())
        && operation(_ -> true).isEmpty()
        && set.podObjects().stream().noneMatch(Json::terminating);
  }

  /**
   * Whether the volumes should grow, and working members can't be asked, as with wrong credentials.
   */
  boolean lacksMeasurements(Instant now) {
    return policy().maxStorage().isPresent()
        && disks.isEmpty()
        && set.podObjects().stream()
            .flatMap(it -> new PodObject(it).readySince().stream())
            .anyMatch(now.minus(SETTLED)::isAfter);
  }

  /** The size that new volumes need; empty if the claim template has it. */
  Optional<ExpandedStorage> expandedStorage() {
    Optional<ExpandedStorage> recorded = ExpandedStorage.of(set.statefulSet());
    OptionalLong largest =
        replicas().stream().flatMap(it -> it.volume().stream()).mapToLong(Volume::requested).max();
    if (largest.isEmpty() || (recorded.isEmpty() && policy().maxStorage().isEmpty())) {
      return recorded;
    }
    return claimTemplate
        .map(it -> new ExpandedStorage(it, quantity(new StorageSize(largest.getAsLong()))))
        .filter(it -> it.exceedsTemplateOf(set.statefulSet()));
  }

  static Quantity quantity(StorageSize size) {
    return new Quantity(size.toString(), size.bytes());
  }

  Optional<PvcExpansion> pvc(String name) {
    return pvcs.stream()
        .filter(it -> Json.name(it).equals(name))
        .findFirst()
        .map(PvcExpansion::new);
  }

  private MaintenancePolicy policy() {
    return MaintenanceAnnotations.policy(set.statefulSet());
  }

  /** The first operation that maintenance has to wait for. */
  private Optional<StepReason> operation(IntPredicate replaced) {
    return OperationInventory.blocking(OperationKind.MAINTENANCE, set, pvcs, replaced, statefulSets)
        .findFirst();
  }

  private List<Replica> replicas() {
    return set.ordinals()
        .mapToObj(this::replica)
        .filter(it ->
            !(set.snapshot().mongod(it.pod()) instanceof Mongod.InSet in
                && in.state() == MemberState.ARBITER))
        .toList();
  }

  private Replica replica(int ordinal) {
    String pod = set.name() + "-" + ordinal;
    RebuildAnnotations rebuild = new RebuildAnnotations(set, ordinal);
    return new Replica(
        ordinal,
        pod,
        health(pod),
        set.status().dataFaults().stream()
            .filter(it -> pod(pod).map(Json::uid).equals(Optional.of(it.podUid())))
            .findFirst(),
        claimTemplate
            .flatMap(it -> pvc(it + "-" + pod))
            .filter(PvcExpansion::isPossible)
            .map(it -> it.forMaintenance(pod(pod), Optional.ofNullable(disks.get(pod)))),
        rebuild.stage(pvcs),
        rebuild.begunAt(),
        RollbackAnnotation.of(set.podObjects(), pod).lastWithFiles().map(RolledBackWrites::at));
  }

  private Health health(String pod) {
    if (set.snapshot().mongod(pod) instanceof Mongod.InSet in) {
      return in.state().readable() ? Health.SERVING : Health.RECOVERING;
    }
    if (set.status().isSeeding(pod)) {
      return Health.RECOVERING;
    }
    // A member in initial sync has no users yet, so only the others may know its state.
    if (set.status().members().stream()
        .anyMatch(it ->
            it.pod().equals(Optional.of(pod)) && it.state().equals(MemberState.STARTUP2.name()))) {
      return Health.RECOVERING;
    }
    return set.status().isDiskFull(pod) ? Health.DISK_FULL : Health.SILENT;
  }

  private Optional<JsonNode> pod(String name) {
    return set.podObjects().stream().filter(it -> Json.name(it).equals(name)).findFirst();
  }
}
