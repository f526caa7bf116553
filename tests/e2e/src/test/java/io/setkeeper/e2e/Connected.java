package io.setkeeper.e2e;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A running {@code ./setkeeper connect}, started as a user does.
 *
 * @param uri the connection string that reaches the set from this machine
 */
record Connected(Process process, String uri) {
  static Connected open(TestSet set) throws IOException {
    Path log = Files.createTempFile("setkeeper-e2e-connect", ".log");
    ProcessBuilder builder = Setkeeper.of(set).builder("connect", "statefulset/" + set.name());
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    String uri =
        await("a connection string of ./setkeeper connect")
            .atMost(TestSet.TIMEOUT)
            .until(() -> uri(log), Optional::isPresent)
            .orElseThrow();
    return new Connected(process, uri);
  }

  private static Optional<String> uri(Path log) {
    try {
      List<String> lines = Files.readAllLines(log);
      return lines.stream().filter(line -> line.startsWith("mongodb://")).findFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
