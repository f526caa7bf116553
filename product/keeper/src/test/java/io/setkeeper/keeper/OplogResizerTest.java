package io.setkeeper.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.OplogCommands;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Replies;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class OplogResizerTest {
  private final ObjectNode statefulSet = Json.object();
  private final ObjectNode annotations =
      Json.with(statefulSet, "metadata", "annotations")
          .put(Annotations.OPLOG_SIZE, "4Gi")
          .put(Annotations.OPLOG_RETENTION, "3d");
  private final FakeMember member = new FakeMember();
  private final List<EventRecorder.Note> events = new ArrayList<>();
  private final OplogResizer resizer =
      new OplogResizer(
          () -> Optional.of(statefulSet), () -> new OplogCommands(member), events::add);

  private void passes(MemberState state) {
    for (int i = 0; i < 3; i++) {
      resizer.taken(Sets.rests(Sets.snapshot(Sets.pods(), Sets.inSet(0, state))), Instant.EPOCH);
      var _ = resizer.reconcile();
    }
  }

  @Test
  void aMemberGetsTheSettingsOnceAfterItsInitialSyncAndAgainWhenItLosesOne() {
    passes(MemberState.STARTUP2);
    assertThat(member.changes).isEmpty();
    passes(MemberState.SECONDARY);
    member.hours = 0;
    passes(MemberState.PRIMARY);
    assertThat(member.changes).containsExactly("4096 MiB, 72 h", "4096 MiB, 72 h");
    assertThat(events).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "False", ""})
  void aPausedSetIsNotChanged(String paused) {
    annotations.put(Annotations.PAUSED, paused);
    passes(MemberState.PRIMARY);
    assertThat(member.changes).isEmpty();
  }

  @Test
  void aLockedMemberIsChangedAfterItsUnlock() {
    member.isLocked = true;
    passes(MemberState.SECONDARY);
    assertThat(member.changes).isEmpty();
    member.isLocked = false;
    passes(MemberState.SECONDARY);
    assertThat(member.changes).hasSize(1);
  }

  @Test
  void onAFullDiskTheOplogShrinksButDoesNotGrow() {
    member.freeBytes = 0;
    passes(MemberState.PRIMARY);
    annotations.put(Annotations.OPLOG_SIZE, "1Gi");
    passes(MemberState.PRIMARY);
    assertThat(member.changes).containsExactly("2048 MiB, 72 h", "1024 MiB, 72 h");
    assertThat(events).singleElement().asString().contains("no room");
  }

  @Test
  void anInvalidOrAbsentSettingLeavesTheMembersValue() {
    member.hours = 5;
    annotations.put(Annotations.OPLOG_SIZE, "4096").remove(Annotations.OPLOG_RETENTION);
    passes(MemberState.PRIMARY);
    assertThat(member.changes).isEmpty();
  }

  private static final class FakeMember implements Commands {
    final List<String> changes = new ArrayList<>();
    long mebibytes = 2048;
    long hours;
    long freeBytes = 8L << 30;
    boolean isLocked;

    @Override
    public BsonDocument ask(String database, BsonDocument command) {
      return BsonDocument.parse(
          switch (command.getFirstKey()) {
            case "dbStats" -> "{fsUsedSize: 1, fsTotalSize: %d}".formatted(freeBytes + 1);
            case "currentOp" -> "{fsyncLock: %b}".formatted(isLocked);
            case "aggregate" ->
                "{cursor: {firstBatch: [{storageStats: {size: 30, maxSize: %d}}]}}"
                    .formatted(mebibytes << 20);
            case "serverStatus" ->
                "{oplog: {latestOptime: Timestamp(9, 1), earliestOptime: Timestamp(1, 1)}, oplogTruncation: {oplogMinRetentionHours: %d}}"
                    .formatted(hours);
            default -> {
              mebibytes = Replies.integer(command, "size", mebibytes);
              hours = Replies.integer(command, "minRetentionHours", hours);
              changes.add("%d MiB, %d h".formatted(mebibytes, hours));
              yield "{}";
            }
          });
    }

    @Override
    public BsonDocument execute(String database, BsonDocument command) {
      throw new AssertionError("no short time limit: " + command);
    }
  }
}
