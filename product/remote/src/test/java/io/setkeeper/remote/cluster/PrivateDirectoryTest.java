package io.setkeeper.remote.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class PrivateDirectoryTest {
  /** A command that prints the path of its key, and halts at the end of its input. */
  static final class KeyHolder {
    private KeyHolder() {}

    public static void main(String[] arguments) throws IOException {
      try (PrivateDirectory directory = PrivateDirectory.create()) {
        Path key = directory.write("key", "abcdefgh");
        // A second command in the same process must not release the lock of the first.
        PrivateDirectory.create().close();
        System.out.println(key);
        var _ = System.in.read();
        PrivateDirectory.deleteAllOfProcess();
        Runtime.getRuntime().halt(0);
      }
    }
  }

  private record Command(Process process, Path key) implements AutoCloseable {
    static Command start(Path temporary) throws IOException {
      Process process =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-Djava.io.tmpdir=" + temporary,
                  "-cp",
                  System.getProperty("java.class.path"),
                  KeyHolder.class.getName())
              .start();
      return new Command(process, Path.of(process.inputReader().readLine()));
    }

    @Override
    public void close() {
      process.destroyForcibly().onExit().join();
    }
  }

  @Test
  void theNextCommandDeletesTheKeysOfAKilledOneButNotOfARunningOne(@TempDir Path temporary)
      throws IOException {
    try (Command running = Command.start(temporary)) {
      Command killed = Command.start(temporary);
      killed.close();
      assertThat(killed.key()).exists();

      Command.start(temporary).close();

      assertThat(killed.key().getParent()).doesNotExist();
      assertThat(running.key()).exists();
    }
  }

  @Test
  void aCommandThatHaltsLeavesNothing(@TempDir Path temporary) throws Exception {
    try (Command command = Command.start(temporary)) {
      command.process().getOutputStream().close();

      assertThat(command.process().waitFor()).isZero();
      assertThat(temporary).isEmptyDirectory();
    }
  }
}
