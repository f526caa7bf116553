import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A program that a benchmark runs to its end. */
final class Command {
  /** The longest time for a command, or for another step whose time grows with the data. */
  static final Duration LONGEST = Duration.ofHours(2);

  private Command() {}

  /** Returns the output. Throws with the output if the program fails or takes too long. */
  static String run(String... command) throws IOException, InterruptedException {
    Path output = Files.createTempFile("setkeeper-figures-", ".log");
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      boolean ended = process.waitFor(LONGEST);
      process.destroy();
      String said = Files.readString(output);
      if (!ended || process.exitValue() != 0) {
        throw new IllegalStateException(
            "%s %s:%n%s".formatted(List.of(command), ended ? "failed" : "timed out", said));
      }
      return said;
    } finally {
      Files.delete(output);
    }
  }
}
