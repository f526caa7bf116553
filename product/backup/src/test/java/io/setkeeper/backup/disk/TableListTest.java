package io.setkeeper.backup.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableListTest {
  private static final String CHECKPOINT = "(WiredTigerCheckpoint.4=(addr=\"0190\",order=4))";

  @TempDir private Path files = Path.of("");

  @Test
  void anEmptiedTableLosesOnlyItsCheckpoint() throws IOException {
    Path list = write(table("index-1", CHECKPOINT) + table("index-12", CHECKPOINT));

    new TableList(files).empty("index-1.wt"::equals);

    assertThat(list).hasContent(table("index-1", "") + table("index-12", CHECKPOINT));
  }

  @Test
  void aRemovedTableLosesAllItsKeys() throws IOException {
    Path list = write(table("index-1", CHECKPOINT) + table("index-12", CHECKPOINT));

    new TableList(files).remove("index-1.wt"::equals);

    assertThat(list).hasContent(table("index-12", CHECKPOINT));
  }

  private Path write(String text) throws IOException {
    return Files.writeString(files.resolve("WiredTiger.backup"), text);
  }

  private static String table(String name, String checkpoint) {
    return """
    colgroup:%1$s
    source="file:%1$s.wt",type=file
    file:%1$s.wt
    id=7,checkpoint=%2$s,checkpoint_backup_info=,checkpoint_lsn=(1,384)
    table:%1$s
    colgroups=,key_format=u
    """
        .formatted(name, checkpoint);
  }
}
