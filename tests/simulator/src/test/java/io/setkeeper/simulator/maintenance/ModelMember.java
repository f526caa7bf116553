package io.setkeeper.simulator.maintenance;

import io.setkeeper.core.diagnostic.DataFault;
import io.setkeeper.core.maintenance.MaintenanceState.Health;
import io.setkeeper.core.maintenance.MaintenanceState.RebuildStage;
import io.setkeeper.core.maintenance.MaintenanceState.Replica;
import io.setkeeper.core.maintenance.MaintenanceState.Volume;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.vitals.DiskUse;
import java.time.Instant;
import java.util.Optional;

/** A member of a {@link ModelSet}, with its pod and its PVC. */
final class ModelMember {
  static final long GI = 1L << 30;
  static final long TEMPLATE = 10 * GI;
  static final int SYNC_HOURS = 3;

  final int ordinal;
  final String pod;
  long requested = TEMPLATE;
  long capacity = TEMPLATE;
  Optional<Instant> expandedAt = Optional.empty();
  Instant certificateUntil = Instant.MAX;

  /** The number of the last write on its volume. */
  long applied;

  int syncHoursLeft;
  boolean isDown;
  Optional<DataFault.Kind> fault = Optional.empty();
  boolean votes = true;
  boolean isVoteHeld;
  RebuildStage rebuild = RebuildStage.NONE;
  Optional<Instant> rebuiltAt = Optional.empty();

  ModelMember(int ordinal) {
    this.ordinal = ordinal;
    this.pod = "db-" + ordinal;
  }

  /** The StatefulSet creates an empty volume with the size in its template. */
  void renewVolume() {
    requested = TEMPLATE;
    capacity = TEMPLATE;
    expandedAt = Optional.empty();
    applied = 0;
    syncHoursLeft = SYNC_HOURS;
    fault = Optional.empty();
  }

  /** The size of its file system. */
  long usable() {
    return capacity / 100 * 97;
  }

  boolean answers() {
    return !isDown && !fault.equals(Optional.of(DataFault.Kind.DAMAGED));
  }

  boolean serves() {
    return !isDown && fault.isEmpty() && syncHoursLeft == 0;
  }

  Replica observed(long data) {
    Health health = answers() ? (serves() ? Health.SERVING : Health.RECOVERING) : Health.SILENT;
    Optional<DiskUse> use = serves() ? Optional.of(new DiskUse(data, usable())) : Optional.empty();
    return new Replica(
        ordinal,
        pod,
        health,
        fault.map(it -> new DataFault(pod, pod, it, it.name())),
        Optional.of(new Volume(pod, requested, capacity, use, expandedAt, Optional.empty())),
        rebuild,
        rebuiltAt,
        Optional.empty());
  }

  MemberState state() {
    if (!answers()) {
      return MemberState.DOWN;
    }
    return serves()
        ? MemberState.SECONDARY
        : fault.isPresent() ? MemberState.RECOVERING : MemberState.STARTUP2;
  }

  HostPort host() {
    return new HostPort(pod + ".db", HostPort.DEFAULT_PORT);
  }
}
