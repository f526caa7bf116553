package io.setkeeper.server.mongod;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MongosTest {
  @TempDir private Path home = Path.of("");

  private void require(MongodProgram program) {
    Mongos.require(program, new Environment(Map.of("HOME", home.toString())));
  }

  private MongodProgram mongodIn(String directory) throws IOException {
    return new MongodProgram.Native(
        Files.createFile(Files.createDirectories(home.resolve(directory)).resolve("mongod")),
        "8.0.4");
  }

  @Test
  void theStandInIsRefused() {
    assertThatThrownBy(() -> require(new MongodProgram.StandIn()))
        .hasMessageContaining("the stand-in has no mongos");
  }

  @Test
  void anOldDownloadIsNamedForDeletion() throws IOException {
    String directory = ".cache/setkeeper/mongodb/8.0.4";
    MongodProgram mongod = mongodIn(directory);
    assertThatThrownBy(() -> require(mongod))
        .hasMessageContaining("Delete the directory " + home.resolve(directory));
  }

  @Test
  void anInstalledMongosOfAnotherReleaseIsRefused() throws IOException {
    MongodProgram mongod = mongodIn("bin");
    Path mongos =
        Files.writeString(home.resolve("bin/mongos"), "#!/bin/sh\necho mongos version v7.0.2\n");
    Files.setPosixFilePermissions(mongos, PosixFilePermissions.fromString("rwx------"));
    assertThatThrownBy(() -> require(mongod))
        .hasMessageContainingAll("v7.0.2", "Install mongos 8.0");
  }
}
