package io.setkeeper.mongodb.vitals;

import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.core.vitals.OplogWindow;
import java.util.Optional;
import org.bson.BsonDocument;

/** The vital signs that {@code status} shows. Each is empty if mongod does not report it. */
public record VitalSigns(
    Optional<DiskUse> disk,
    Optional<OplogWindow> oplog,
    Optional<SyncProgress> initialSync,
    MemberWaits waits) {
  public static final VitalSigns UNKNOWN =
      new VitalSigns(Optional.empty(), Optional.empty(), Optional.empty(), MemberWaits.NONE);

  /** Reads those that a member in this state has. */
  public static VitalSigns read(VitalsProbe mongod, MemberState state) {
    boolean isSyncing = state == MemberState.STARTUP2;
    Optional<BsonDocument> status =
        isSyncing || state == MemberState.ARBITER ? Optional.empty() : mongod.replicationStatus();
    return new VitalSigns(
        mongod.disk(),
        status.flatMap(mongod::oplogWindow),
        isSyncing ? mongod.initialSync() : Optional.empty(),
        status.map(it -> MemberWaits.of(it, mongod.indexBuilds())).orElse(MemberWaits.NONE));
  }
}
