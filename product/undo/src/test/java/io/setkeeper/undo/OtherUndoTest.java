package io.setkeeper.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.repository.log.OplogEvent;
import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.restore.common.RestoreTime;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.bson.BsonTimestamp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OtherUndoTest {
  private static List<String> commands(
      EventType type, String namespace, String detail, String... timeSeries) {
    BsonTimestamp at = new BsonTimestamp(200, 7);
    OplogEvent event =
        new OplogEvent(type, namespace, at, at, 1200, detail, OplogEvent.Origin.CLIENT);
    return new OtherUndo(event, namespace, List.of(timeSeries))
        .commands().stream().map(it -> String.join(" ", it)).toList();
  }

  @Test
  void aDatabaseIsRestoredWithoutItsTimeSeriesWhichAreOnlyOpened() {
    assertThat(commands(EventType.DROP_DATABASE, "shop.*", "", "shop.prices"))
        .containsExactly(
            "restore --collection shop.* --to before:200,7 --missing --exclude shop.prices");
    assertThat(commands(EventType.DROP_TIME_SERIES, "shop.prices", ""))
        .containsExactly("at before:200,7");
  }

  @Test
  void gridFsFilesAreRestoredAfterTheirChunks() {
    assertThat(commands(EventType.DELETE, "shop.fs.chunks", ""))
        .containsExactly(
            "restore --collection shop.fs.chunks --to before:200,7 --missing",
            "restore --collection shop.fs.files --to before:200,7 --missing");
  }

  @Test
  void aCappedOrReplacedCollectionIsRestoredUnderAnotherName() {
    assertThat(commands(EventType.DELETE, "shop.log", OplogEvent.CAPPED))
        .containsExactly("restore --collection shop.log --to before:200,7 --as shop.log_before_200")
        .isEqualTo(commands(EventType.REPLACE, "shop.log", "$out"));
  }

  @Test
  void theNameOfAnEventIsATargetTime() {
    assertThat(
            RestoreTime.target("update/batch10:200,7-201,1:shop.a:b", Instant.EPOCH, ZoneOffset.UTC)
                .argument())
        .isEqualTo("before:200,7");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "drop:200,7",
        "drop:200,7-201,1:shop.a",
        "update:200,7-199,1:shop.a",
        "update/batch10:200,7:shop.a",
        "delete:200,7-201,1:admin.system.users",
        "delete:9999999999,1:shop.a",
        "undo:200,7:shop.a"
      })
  void anotherTextIsRefused(String text) {
    assertThatThrownBy(() -> UndoRequest.parse(text))
        .hasMessageContaining("is not the name of an event");
  }
}
