package io.setkeeper.server.mongod;

import static io.setkeeper.server.mongod.ReleaseServer.USUAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.testkit.ClosedPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases that the user has asked for by their version, from a local server. */
class MongodDownloadTest {
  private static final String WORKS = "echo db version v8.0.9";
  private final List<String> told = new ArrayList<>();
  @TempDir private Path directory = Path.of("");
  @AutoClose private final ClosedPort closed = ClosedPort.reserve();

  private Map<String, String> offline() {
    return ReleaseServer.environment(directory, closed.number());
  }

  private MongodProgram resolve(String version, Map<String, String> environment) {
    return new MongodChoice(version).resolve(new Environment(environment), told::add);
  }

  private List<String> cached() throws IOException {
    Path cache = directory.resolve("cache/setkeeper/mongodb");
    if (!Files.exists(cache)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(cache)) {
      return files.filter(Files::isRegularFile).map(f -> cache.relativize(f).toString()).toList();
    }
  }

  @Test
  void aReleaseIsDownloadedOnceAndKept() throws Exception {
    try (ReleaseServer server = new ReleaseServer(directory, WORKS, USUAL)) {
      MongodProgram first = resolve("8.0.9", server.environment());
      MongodProgram second = resolve("8.0.9", server.environment());

      assertThat(first).isEqualTo(second);
      assertThat(directory.resolve("cache/setkeeper/mongodb/8.0.9/mongos")).isExecutable();
      assertThat(cached()).containsExactlyInAnyOrder("8.0.9/mongod", "8.0.9/mongos");
      assertThat(server.asked()).singleElement().asString().contains("8.0.9");
    }
  }

  private static ReleaseServer.Answers withFeed(String feed) {
    return new ReleaseServer.Answers() {
      @Override
      public String feed() {
        return feed;
      }
    };
  }

  @ParameterizedTest
  @CsvSource({"8.0, 8.0.120", "8.3, 8.3.77", "9.0, 9.0.50", "14.0, 14.0.2", "8.0.999, 8.0.999"})
  void aReleaseThatIsNewerThanThisBuildIsDownloadedToo(String wanted, String release)
      throws Exception {
    String feed =
        """
        {"versions": [{"version": "14.0.3-rc0"}, {"version": "14.0.2", "downloads": []},
          {"version": "9.0.50"}, {"version": "8.3.77"}, {"version": "8.0.99"},
          {"version": "8.0.120"}, {}]}
        """;
    try (ReleaseServer server = new ReleaseServer(directory, WORKS, withFeed(feed))) {
      resolve(wanted, server.environment());

      assertThat(server.asked()).singleElement().asString().endsWith("-" + release + ".tgz");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<html>Please log in</html>", "[1]"})
  void withoutAUsableFeedASeriesMeansItsNewestKnownRelease(String feed) throws Exception {
    try (ReleaseServer server = new ReleaseServer(directory, WORKS, withFeed(feed))) {
      resolve("8.0", server.environment());

      assertThat(server.asked()).singleElement().asString().matches(".*8\\.0\\.[1-9][0-9]*.*");
    }
  }

  @Test
  void aMirrorThatWasFilledForAnEarlierSetkeeperStillServes() throws Exception {
    try (ReleaseServer server = new ReleaseServer(directory, WORKS, ReleaseServer.only("8.0.17"))) {
      assertThat(resolve("8.0", server.environment()).toString()).endsWith("8.0.17/mongod");
    }
  }

  @Test
  void aSystemThatIsNewerThanTheReleaseGetsTheArchiveOfAnEarlierOne() throws Exception {
    try (ReleaseServer server =
        new ReleaseServer(directory, WORKS, ReleaseServer.only("ubuntu2404"))) {
      Environment environment = new Environment(server.environment());
      Machine machine = MachineTest.linux("ID=ubuntu;VERSION_ID=26.04");
      new PublishedReleases(environment, machine, Duration.ofSeconds(15), told::add)
          .fetch(new WantedVersion("8.0.9"), MongodCache.of(environment));

      assertThat(server.asked())
          .containsExactly(
              "/linux/mongodb-linux-x86_64-ubuntu2604-8.0.9.tgz",
              "/linux/mongodb-linux-x86_64-ubuntu2404-8.0.9.tgz");
    }
  }

  @Test
  void aReleaseThatDoesNotExistIsRefusedWithThoseThatDo() throws Exception {
    ReleaseServer.Answers missing =
        new ReleaseServer.Answers() {
          @Override
          public int status(String path) {
            return 403;
          }
        };
    try (ReleaseServer server = new ReleaseServer(directory, WORKS, missing)) {
      assertThatThrownBy(() -> resolve("8.0.999", server.environment()))
          .isInstanceOf(CommandException.class)
          .hasMessageContainingAll("There is no MongoDB 8.0.999", "There are 9.", "8.0.", "7.0.");
    }
  }

  @Test
  void aSeriesThatDoesNotExistIsRefusedWithThoseThatDo() throws Exception {
    try (ReleaseServer server = new ReleaseServer(directory, WORKS, ReleaseServer.only("-8.0."))) {
      assertThatThrownBy(() -> resolve("99.0", server.environment()))
          .isInstanceOf(CommandException.class)
          .hasMessageContainingAll("There is no MongoDB 99.0", "There are 9.");
    }
  }

  @Test
  void aReleaseBefore44IsRefusedWithoutADownload() {
    assertThatThrownBy(() -> resolve("4.2", offline())).hasMessageContaining("4.4 or later");
  }

  @Test
  void offlineTheAlternativesAreNamed() throws IOException {
    Map<String, String> environment = offline();
    assertThatThrownBy(() -> resolve("8.0", environment))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll("can't be downloaded", "micromamba", "standin");
  }

  @Test
  void offlineAnEarlierDownloadOfTheSameSeriesServes() throws Exception {
    try (ReleaseServer server = new ReleaseServer(directory, WORKS, USUAL)) {
      resolve("8.0.9", server.environment());
    }
    assertThat(resolve("8.0", offline()))
        .hasToString(directory.resolve("cache/setkeeper/mongodb/8.0.9/mongod").toString());
  }

  @Test
  void aDownloadThatWasCutOffLeavesNothing() throws Exception {
    ReleaseServer.Answers half =
        new ReleaseServer.Answers() {
          @Override
          public int bytes(byte[] archive) {
            return archive.length / 2;
          }
        };
    try (ReleaseServer server = new ReleaseServer(directory, WORKS, half)) {
      assertThatThrownBy(() -> resolve("8.0.9", server.environment()))
          .hasMessageContaining("cut off after");
      assertThat(cached()).isEmpty();
    }
  }

  @Test
  void anArchiveWithAnotherChecksumThanThePublishersIsNotUsed() throws Exception {
    ReleaseServer.Answers other =
        new ReleaseServer.Answers() {
          @Override
          public Optional<String> checksum(byte[] archive) {
            return Optional.of(ReleaseServer.sha256(new byte[0]) + "  mongodb.tgz\n");
          }
        };
    try (ReleaseServer server = new ReleaseServer(directory, WORKS, other)) {
      assertThatThrownBy(() -> resolve("8.0.9", server.environment()))
          .hasMessageContaining("does not have the checksum");
      assertThat(cached()).isEmpty();
    }
  }

  @Test
  void anArchiveWithThePublishersChecksumIsUsed() throws Exception {
    ReleaseServer.Answers same =
        new ReleaseServer.Answers() {
          @Override
          public Optional<String> checksum(byte[] archive) {
            return Optional.of(ReleaseServer.sha256(archive) + "  mongodb.tgz\n");
          }
        };
    try (ReleaseServer server = new ReleaseServer(directory, WORKS, same)) {
      assertThat(resolve("8.0.9", server.environment())).isNotNull();
    }
  }

  @Test
  void twoDownloadsAtOnceDoNotDisturbEachOther() throws Exception {
    CyclicBarrier both = new CyclicBarrier(2);
    ReleaseServer.Answers together =
        new ReleaseServer.Answers() {
          @Override
          public void waitFor() {
            try {
              both.await();
            } catch (InterruptedException | BrokenBarrierException e) {
              throw new IllegalStateException(e);
            }
          }
        };
    try (ReleaseServer server = new ReleaseServer(directory, WORKS, together);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<MongodProgram> one = threads.submit(() -> resolve("8.0.9", server.environment()));
      Future<MongodProgram> other = threads.submit(() -> resolve("8.0.9", server.environment()));

      assertThat(one.get()).isEqualTo(other.get());
      assertThat(cached()).containsExactlyInAnyOrder("8.0.9/mongod", "8.0.9/mongos");
    }
  }

  @Test
  void aCachedMongodIsUsedWithoutAMongos() throws Exception {
    Path old = directory.resolve("cache/setkeeper/mongodb/8.0.9/mongod");
    Files.createDirectories(old.getParent());
    Files.writeString(old, "#!/bin/sh\n" + WORKS + "\n");
    assertThat(old.toFile().setExecutable(true)).isTrue();

    assertThat(resolve("8.0.9", offline())).hasToString(old.toString());
  }

  @Test
  void aNamedReleaseThatDoesNotStartHereIsRefused() throws Exception {
    try (ReleaseServer server =
        new ReleaseServer(directory, "echo libcurl.so.4: cannot open >&2; exit 127", USUAL)) {
      assertThatThrownBy(() -> resolve("8.0.9", server.environment()))
          .isInstanceOf(CommandException.class)
          .hasMessageContainingAll("does not start", "libcurl.so.4");
    }
  }
}
