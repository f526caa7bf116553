package io.setkeeper.glusterfs.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.glusterfs.gluster.Gluster;
import io.setkeeper.glusterfs.gluster.GlusterFailure;
import io.setkeeper.glusterfs.gluster.Peer;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A trusted storage pool on this machine: real glusterds, each with its own directories and its own
 * loopback address. The system's glusterd is not touched.
 */
final class GlusterPool implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private final Path directory;
  private final List<Process> daemons = new ArrayList<>();

  private GlusterPool(Path directory) {
    this.directory = directory;
  }

  /** Starts the machines. */
  static GlusterPool start(Path directory, int machines) throws Exception {
    GlusterPool pool = new GlusterPool(directory);
    boolean started = false;
    try {
      Files.createDirectories(pool.bricks());
      for (int i = 0; i < machines; i++) {
        pool.startDaemon(i);
      }
      for (int i = 0; i < machines; i++) {
        pool.awaitDaemon(i);
      }
      for (int i = 1; i < machines; i++) {
        run(
            "gluster",
            "--mode=script",
            "--glusterd-sock=" + pool.socket(0),
            "peer",
            "probe",
            host(i));
      }
      pool.awaitConnected(machines);
      started = true;
      return pool;
    } finally {
      if (!started) {
        pool.close();
      }
    }
  }

  /** The address of a machine, counted from 0. */
  static String host(int machine) {
    return "127.0.10." + (machine + 1);
  }

  static InetAddress address(int machine) throws IOException {
    return InetAddress.getByName(host(machine));
  }

  /** The directory for the volumes: the same path on every machine, and a different directory. */
  Path bricks() {
    return directory.resolve("bricks");
  }

  /** The directory that a machine sees at the path {@link #bricks}. */
  Path bricks(int machine) {
    return machine == 0 ? bricks() : directory.resolve("bricks-" + machine);
  }

  Path socket(int machine) {
    return directory.resolve("glusterd-" + machine + ".sock");
  }

  /** The working directory of a machine's glusterd. */
  Path work(int machine) {
    return directory.resolve("work-" + machine);
  }

  Gluster gluster() {
    return new Gluster("gluster", Optional.of(socket(0)));
  }

  /** Starts the glusterd of a machine. Its bricks may still run. */
  void startDaemon(int machine) throws IOException {
    Path run = Files.createDirectories(directory.resolve("run-" + machine));
    Path log = Files.createDirectories(directory.resolve("log-" + machine));
    Files.createDirectories(work(machine));
    Files.createDirectories(bricks(machine));
    List<String> glusterd =
        List.of(
            "glusterd",
            "--no-daemon",
            "--log-file=" + log.resolve("glusterd.log"),
            "--pid-file=" + run.resolve("glusterd.pid"),
            "--xlator-option=management.working-directory=" + work(machine),
            "--xlator-option=management.run-directory=" + run,
            "--xlator-option=management.glusterd-sockfile=" + socket(machine),
            "--xlator-option=management.transport.socket.bind-address=" + host(machine),
            "--xlator-option=management.cluster-test-mode=" + log);
    List<String> command = new ArrayList<>(List.of("unshare", "--mount", "sh", "-c"));
    command.add("mount --bind \"$0\" \"$1\" && shift && exec \"$@\"");
    command.addAll(List.of(bricks(machine).toString(), bricks().toString()));
    command.addAll(glusterd);
    Process daemon =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(log.resolve("output").toFile())
            .start();
    daemons.add(machine, daemon);
  }

  void awaitDaemon(int machine) {
    Gluster gluster = new Gluster("gluster", Optional.of(socket(machine)));
    await()
        .atMost(TIMEOUT)
        .ignoreException(GlusterFailure.class)
        .until(() -> !gluster.peers().isEmpty());
  }

  void awaitConnected(int machines) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(gluster().peers()).hasSize(machines).allMatch(Peer::connected));
  }

  /** Stops the glusterd of a machine. Its bricks run on. */
  void stopDaemon(int machine) throws InterruptedException {
    Process daemon = daemons.remove(machine);
    daemon.destroy();
    assertThat(daemon.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  static void run(String... command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    assertThat(process.waitFor()).as(String.join(" ", command)).isZero();
  }

  /** Ends the glusterds, and the processes that they have started. */
  @Override
  public void close() throws IOException {
    daemons.forEach(Process::destroyForcibly);
    daemons.forEach(daemon -> daemon.onExit().join());
    try (Stream<Path> files = Files.walk(directory)) {
      files
          .filter(file -> file.toString().endsWith(".pid"))
          .flatMap(GlusterPool::process)
          .forEach(process -> {
            process.destroyForcibly();
            process.onExit().join();
          });
    }
  }

  /** The process that a file names, unless its number belongs to another program by now. */
  private static Stream<ProcessHandle> process(Path file) {
    try {
      String number = Files.readString(file).strip();
      return number.isEmpty()
          ? Stream.empty()
          : ProcessHandle.of(Long.parseLong(number)).stream()
              .filter(process -> process.info().command().orElse("").contains("gluster"));
    } catch (IOException gone) {
      return Stream.empty();
    }
  }
}
