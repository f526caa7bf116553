package io.setkeeper.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.system.Subprocess;
import java.io.File;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/** A script in the place of restic prints more than twice the heap of the JVM that reads it. */
class ResticOutputIT {
  @TempDir private Path directory = Path.of("");

  /** Runs a command of the script, and prints the result. */
  static final class SmallHeap {
    private SmallHeap() {}

    public static void main(String[] arguments) throws InterruptedException {
      Restic restic =
          new Restic(List.of("/bin/sh", "restic"), Map.of("PATH", System.getenv("PATH")), false);
      List<String> command = List.of(arguments);
      System.out.print(
          command.contains("snapshots")
              ? restic
                  .read(Path.of("."), command, json -> Snapshots.parse(json, _ -> true))
                  .archived("rs")
                  .orElseThrow()
                  .seconds()
              : restic.run(Path.of("."), command));
    }
  }

  /** Only what is needed: the index of each jar takes room in the heap. */
  private static String classPath() {
    return Stream.of(
            SmallHeap.class,
            Restic.class,
            OpTime.class,
            Window.class,
            Subprocess.class,
            BsonDocument.class,
            Logger.class)
        .map(type -> type.getProtectionDomain().getCodeSource().getLocation().toString())
        .map(location -> Path.of(URI.create(location)).toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private String result(String command, String script) throws Exception {
    Files.writeString(directory.resolve("restic"), script);
    Subprocess.Result result =
        new Subprocess(
                List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx8m",
                    "-XX:+UseSerialGC",
                    "-classpath",
                    classPath(),
                    SmallHeap.class.getName(),
                    command))
            .in(directory)
            .separateErrors()
            .timeout(Duration.ofMinutes(3))
            .run();
    assertThat(result.exitCode()).as(result.errors()).isZero();
    return result.output();
  }

  @Test
  void theProgressAndTheWarningsOfALongUploadLeaveRoomForItsSummary() throws Exception {
    String script =
        """
        yes '{"message_type":"status","seconds_elapsed":7,"total_bytes":900,"bytes_done":100}' | head -n 220000
        yes 'Save(<data/5f1c>) has failed: the server has closed the connection, as it does at times' | head -n 200000 >&2
        echo '{"message_type":"summary"}'
        """;

    assertThat(result("backup", script)).isEqualTo("{\"message_type\":\"summary\"}\n");
  }

  @Test
  void theSavesThatNobodyHasDeletedForWeeksAreListed() throws Exception {
    String script =
        """
        printf '['
        seq 60000 | awk '{ printf "{\\"id\\":\\"%08d\\",\\"tree\\":\\"%0250d\\",\\"tags\\":[\\"set=rs\\",\\"oplog=1.%d.1-1.%d.2\\"]},", $1, 0, $1 - $1 % 60, $1 }'
        echo '{"id":"last"}]'
        """;

    assertThat(result("snapshots", script)).isEqualTo("60000");
  }
}
