package io.setkeeper.keeper.stall;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.manifests.template.RestartProbe;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The probe's script, run by bash, against the sidecar's real pipe. */
@Needs(Need.BASH)
@Timeout(60)
class RestartPipeTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(50);
  private static final String BRIEFLY = "0.1";
  private static final Result PASSED = new Result(0, "");
  private static final Result FAILED = new Result(1, RestartProbe.MESSAGE);

  private final Path volume;
  private final Path pipe;

  private record Result(int exitCode, String output) {}

  RestartPipeTest(@TempDir Path volume) {
    this.volume = volume;
    this.pipe = volume.resolve(RestartProbe.PIPE);
  }

  private RestartRequests sidecar(Duration requestTime) {
    RestartRequests requests = new RestartRequests(requestTime, requestTime);
    requests.createPipeIn(volume);
    return requests;
  }

  /** Runs the probe, which waits this many seconds. It finds no other program. */
  private Result probe(String seconds) throws IOException, InterruptedException {
    String script =
        RestartProbe.SCRIPT
            .replace("-t " + RestartProbe.WAIT_SECONDS, "-t " + seconds)
            .replace(RestartProbe.DIRECTORY, volume.toString());
    ProcessBuilder builder = new ProcessBuilder("bash", "-c", script);
    builder.redirectErrorStream(true).environment().put("PATH", volume.toString());
    Process probe = builder.start();
    String output = new String(probe.getInputStream().readAllBytes(), US_ASCII);
    return new Result(probe.waitFor(), output.strip());
  }

  private static void awaitNoWriter(List<Thread> others) {
    await().pollInterval(SHORT).until(() -> others.containsAll(writers()));
  }

  private static List<Thread> writers() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(it -> it.getName().equals("restart-pipe"))
        .toList();
  }

  @Test
  void aRestartIsDoneWhenTwoProbesHaveFailed() throws Exception {
    var outcome = CompletableFuture.supplyAsync(sidecar(LONG)::restart);

    assertThat(probe("30")).isEqualTo(FAILED);
    assertThat(outcome).isNotDone();
    assertThat(probe("30")).isEqualTo(FAILED);
    assertThat(outcome.join()).isEqualTo(new Outcome.Done());
  }

  @Test
  void theProbePassesWithoutARequest() throws Exception {
    var _ = sidecar(LONG);

    assertThat(probe(BRIEFLY)).isEqualTo(PASSED);
  }

  @Test
  void theProbePassesIfTheSidecarIsMissing() throws Exception {
    assertThat(probe("30")).isEqualTo(PASSED);
    assertThat(volume).isEmptyDirectory();
  }

  @Test
  void aRestartedSidecarReachesAProbeThatAlreadyWaits() throws Exception {
    var _ = sidecar(LONG);
    try (FileChannel waiting = FileChannel.open(pipe, READ, WRITE)) {
      var _ = CompletableFuture.supplyAsync(sidecar(LONG)::restart);

      assertThat(waiting.read(ByteBuffer.allocate(8))).isOne();
    }
  }

  @Test
  void anExpiredRequestDoesNotReachTheNextMongod() throws Exception {
    List<Thread> others = writers();

    assertThat(sidecar(SHORT).restart()).isInstanceOf(Outcome.Unknown.class);
    awaitNoWriter(others);

    assertThat(probe(BRIEFLY)).isEqualTo(PASSED);
  }

  @Test
  void aSidecarThatFreezesWithItsRequestFailsOnlyOneProbe() throws Exception {
    RestartPipe frozen = RestartPipe.createIn(volume);
    AtomicBoolean isValid = new AtomicBoolean(true);
    FutureTask<Boolean> writer =
        new FutureTask<>(() -> {
          frozen.failProbes(() -> isValid.getAndSet(false), () -> {});
          return true;
        });
    Thread.ofPlatform().daemon().start(writer);

    assertThat(probe("30")).isEqualTo(FAILED);
    assertThat(probe(BRIEFLY)).isEqualTo(PASSED);
    assertThat(writer.get()).isTrue();
  }

  @Test
  void aPipeThatMongodHasFilledBlocksNeitherTheSidecarNorTheNextMongod() throws Exception {
    List<Thread> others = writers();
    RestartRequests requests = sidecar(SHORT);
    try (FileChannel mongod = FileChannel.open(pipe, READ, WRITE);
        FileInputStream unread = new FileInputStream(pipe.toFile())) {
      ByteBuffer lines = ByteBuffer.wrap("\n".repeat(1 << 21).getBytes(US_ASCII));
      Thread.ofPlatform().daemon().start(new FutureTask<>(() -> mongod.write(lines)));
      await().pollInterval(SHORT).until(() -> unread.available() > 0);

      assertThat(requests.restart()).isInstanceOf(Outcome.Unknown.class);
      awaitNoWriter(others);
    }

    assertThat(probe(BRIEFLY)).isEqualTo(PASSED);
  }

  @Test
  void aRestartWithoutAProbeSaysWhatTheProbeNeeds() {
    assertThat(new RestartRequests(SHORT, LONG).restart().toString()).contains("needs bash");
  }

  @Test
  void theSidecarFollowsNoLinkInTheVolume(@TempDir Path elsewhere) throws Exception {
    Path file = Files.writeString(elsewhere.resolve("pipe"), "kept");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));

    Path directory = Files.createSymbolicLink(volume.resolve("restart"), elsewhere);
    var _ = sidecar(SHORT).restart();
    Files.delete(directory);

    Files.createDirectory(directory);
    Files.createSymbolicLink(pipe, file);
    RestartRequests requests = sidecar(SHORT);
    Files.delete(pipe);
    Files.createSymbolicLink(pipe, file);
    var _ = requests.restart();

    assertThat(file).hasContent("kept");
    assertThat(permissions(file)).isEqualTo("rw-------");
  }

  @Test
  void everyUserCanWaitOnThePipeButNotReplaceIt() throws IOException {
    var _ = sidecar(LONG);

    assertThat(permissions(pipe)).isEqualTo("rw-rw-rw-");
    assertThat(permissions(volume.resolve("restart"))).isEqualTo("rwxr-xr-x");
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }
}
