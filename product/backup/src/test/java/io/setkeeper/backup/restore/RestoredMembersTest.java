package io.setkeeper.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.backup.mongod.InitialSyncNeeded;
import io.setkeeper.backup.mongod.RestoredSet;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.history.BaseBackup;
import java.util.HashMap;
import java.util.Map;
import org.bson.BsonDocument;
import org.bson.types.ObjectId;
import org.junit.jupiter.api.Test;

class RestoredMembersTest {
  private static RestoredMembers of(String pod, Map<String, String> more) {
    Map<String, String> variables =
        new HashMap<>(
            Map.of(
                "HOSTNAME",
                pod,
                RestoreProtocol.ID,
                "id",
                RestoreProtocol.HOSTS,
                "m-0.m:1,m-1.m:1"));
    variables.putAll(more);
    return RestoredMembers.of(new BackupSettings(variables));
  }

  @Test
  void onlyALargeBackupIsRestoredOnAllMembers() {
    assertThat(of("m-1", Map.of()).allRestore(255_000_000)).isFalse();
    assertThat(of("m-1", Map.of()).allRestore(256_000_000)).isTrue();
  }

  @Test
  void aMemberThatIsAddedOrReplacedLaterMayNotRestore() {
    assertThat(of("m-1", Map.of()).mayRestore()).isTrue();
    assertThat(of("m-2", Map.of()).mayRestore()).isFalse();
    assertThat(of("m-1", Map.of(BackupSettings.COMPLETE, "complete")).mayRestore()).isFalse();
  }

  @Test
  void aStagingPodRestoresTheMemberWithItsOrdinalAtAnySizeIfTheTargetIsPinned() {
    RestoredMembers staging = of("m-restore-0-1", Map.of(RestoreProtocol.STAGING, "1,1"));

    assertThat(staging.self()).contains(new HostPort("m-1.m", 1));
    assertThat(staging.allRestore(1)).isTrue();
    assertThat(
            of("s-1", Map.of(RestoreProtocol.STAGING, "1,1", RestoreProtocol.LATEST, "true"))
                .mayRestore())
        .isFalse();
  }

  @Test
  void theMembersThatAnEarlierCliNamesAreListedButMakeAnInitialSync() {
    RestoredMembers members =
        of(
            "m-1",
            Map.of(
                RestoreProtocol.HOSTS,
                "",
                BackupSettings.RESTORE_AS,
                "m-0.m:1",
                RestoreProtocol.MEMBERS,
                "m-1.m:1"));
    RestoredSet set = members.set(new BaseBackup("c", "s", new OpTime(1, 1, 1)), 1);

    assertThat(members.mayRestore()).isFalse();
    assertThat(set.listsAll()).isTrue();
    assertThat(set.hosts()).hasSize(2);
  }

  @Test
  void aMemberThatHasAVoteMayNotJoinWithRestoredFiles() {
    ObjectId id = new ObjectId();
    String config =
        "{settings: {replicaSetId: {$oid: '%s'}}, members: [{host: 'm-1.m:1', votes: %d}]}";
    JoinCheck check = new JoinCheck(of("m-1", Map.of()));

    check.checkConfig(BsonDocument.parse(config.formatted(id, 0)), id);
    assertThatThrownBy(() -> check.checkConfig(BsonDocument.parse(config.formatted(id, 1)), id))
        .isInstanceOf(InitialSyncNeeded.class);
  }
}
