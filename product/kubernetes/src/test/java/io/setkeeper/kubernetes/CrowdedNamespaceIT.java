package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests with a real JVM that has the sidecar's flags, and so its heap. */
class CrowdedNamespaceIT {
  /** Each list, and the watch of the pods, is larger than the whole heap. */
  private static final int CROWD = 2200;

  @ParameterizedTest
  @EnumSource(names = {"IN_PAGES", "IN_ONE_PIECE"})
  void theSidecarsHeapIsEnoughToFindItsSetAmongThousandsOfObjects(
      CrowdedApi.Lists lists, @TempDir Path directory) throws Exception {
    Path said = directory.resolve("said");
    try (CrowdedApi api = new CrowdedApi(CROWD, lists)) {
      Process process =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "@../../cli/src/main/dist/jvm/keeper",
                  "-cp",
                  System.getProperty("java.class.path"),
                  ReadingProgram.class.getName(),
                  String.valueOf(api.port()))
              .redirectErrorStream(true)
              .redirectOutput(said.toFile())
              .start();
      try {
        assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("the program ends").isTrue();
      } finally {
        process.destroyForcibly();
      }
    }
    assertThat(Files.readAllLines(said))
        .endsWith(
            "watched [mongo-0, mongo-1, mongo-2, mongo-17]",
            "listed [mongo-0, mongo-1, mongo-17]",
            "claims [data-mongo-0, logs-mongo-1, data-mongo-4711]");
  }
}
