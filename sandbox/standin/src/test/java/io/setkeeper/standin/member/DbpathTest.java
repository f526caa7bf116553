package io.setkeeper.standin.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DbpathTest {
  @Test
  void aWriteThatWasInterruptedIsNoFailureOfTheDisk(@TempDir Path directory) throws Exception {
    try (Dbpath dbpath = Dbpath.open(directory)) {
      dbpath.hasFailed(new ClosedByInterruptException());
      dbpath.hasFailed(new IllegalStateException("the log is closed"));
      assertThat(dbpath.failure()).isNotDone();

      dbpath.hasFailed(new IOException("No space left on device"));
      assertThat(dbpath.failure()).isCompleted();
    }
  }
}
