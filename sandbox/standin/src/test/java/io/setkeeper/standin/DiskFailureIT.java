package io.setkeeper.standin;

import static io.setkeeper.standin.InProcessSet.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.mongodb.MongoException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskFailureIT {
  @Test
  void aMemberThatCannotWriteEndsAsMongodDoes(@TempDir Path directory) throws Exception {
    try (InProcessSet set = new InProcessSet(directory, 99);
        OwnProcess alone = OwnProcess.start(set.ip(1), Files.createDirectories(set.dbpath(1)))) {
      await().atMost(LONG).until(() -> set.listens(1));
      Files.move(set.dbpath(1), directory.resolve("gone"));

      assertThatExceptionOfType(MongoException.class).isThrownBy(() -> set.initiate(1));

      assertThat(alone.awaitEnd()).isEqualTo(14);
      assertThat(alone.log()).contains("the disk has failed");
    }
  }
}
