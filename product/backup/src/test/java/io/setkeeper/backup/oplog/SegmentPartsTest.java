package io.setkeeper.backup.oplog;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.restic.Contents;
import java.util.List;
import org.junit.jupiter.api.Test;

class SegmentPartsTest {
  private static Contents.Item file(int second, long bytes) {
    return new Contents.Item("%010d-%010d.bson".formatted(second, 1), bytes);
  }

  @Test
  void onlyTheFilesFromTheCopyToTheLimitAreFetched() {
    List<Contents.Item> files = List.of(file(10, 1), file(20, 1), file(30, 1), file(40, 1));

    assertThat(SegmentParts.of(files, new OpTime(3, 20, 1), Limit.endOf(30)))
        .containsExactly(files.subList(1, 3));
    assertThat(SegmentParts.of(files, new OpTime(3, 19, 7), Limit.endOf(29)))
        .containsExactly(files.subList(0, 2));
  }

  @Test
  void aLargeSegmentIsFetchedInParts() {
    long half = SegmentParts.LARGEST / 2;
    List<Contents.Item> files =
        List.of(file(10, half), file(20, half), file(30, 3 * half), file(40, 1));

    assertThat(SegmentParts.of(files, new OpTime(1, 10, 1), Limit.endOf(50)))
        .containsExactly(files.subList(0, 2), files.subList(2, 3), files.subList(3, 4));
  }
}
