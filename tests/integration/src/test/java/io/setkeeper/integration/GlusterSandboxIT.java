package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bson.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The recipe with real GlusterFS volumes behind its StorageClass. */
@Needs(Need.GLUSTERFS)
class GlusterSandboxIT {
  @RegisterExtension
  private final TestSet set = TestSet.inSandbox().options("--glusterfs", "--replicas", "1").build();

  private final Cli setkeeper = set.cli();
  private final Path directory = set.directory();

  @Test
  void thePvcsAreGlusterVolumesWhichOutliveTheSandboxAndItsCrash() throws Exception {

    assertThat(mounts()).isEqualTo(1);
    try (MongoClient client = set.connect()) {
      var _ = numbers(client).insertOne(new Document("_id", 1));
    }
    setkeeper.ok("down");
    assertThat(mounts()).isZero();

    setkeeper.up();
    assertThat(mounts()).isEqualTo(1);
    try (MongoClient client = set.connect()) {
      assertThat(numbers(client).countDocuments()).isEqualTo(1);
    }

    long server = Long.parseLong(Files.readString(directory.resolve("state/ready")).strip());
    ProcessHandle process = ProcessHandle.of(server).orElseThrow();
    process.destroyForcibly();
    process.onExit().join();
    setkeeper.ok("down", "--volumes");
    assertThat(mounts()).isZero();
    assertThat(directory.resolve("state")).doesNotExist();
  }

  private static MongoCollection<Document> numbers(MongoClient client) {
    return client.getDatabase("shop").getCollection("numbers");
  }

  /** The number of GlusterFS volumes that are mounted in the sandbox's directory. */
  private long mounts() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/mounts")).stream()
        .filter(line -> line.contains("fuse.glusterfs") && line.contains(directory.toString()))
        .count();
  }
}
