package io.setkeeper.glusterfs.csi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.glusterfs.csi.NodeDriver.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A GlusterFS server of the test's own, on a loopback address, with all its files in a directory.
 */
record OwnGluster(Path directory, Process glusterd) implements AutoCloseable {
  static final String ADDRESS = "127.0.20.1";

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  static OwnGluster start(Path directory) throws IOException {
    Path settings =
        Files.writeString(
            directory.resolve("glusterd.vol"),
            """
            volume management
                type mgmt/glusterd
                option working-directory %1$s/state
                option run-directory %1$s/run
                option glusterd-sockfile %1$s/cli
                option transport-type socket
                option transport.socket.bind-address %2$s
                option transport.socket.listen-port 24007
            end-volume
            """
                .formatted(directory, ADDRESS));
    Files.createDirectories(directory.resolve("run"));
    Process glusterd =
        new ProcessBuilder(
                "glusterd",
                "--no-daemon",
                "--volfile=" + settings,
                "--pid-file=" + directory.resolve("run/glusterd.pid"),
                "--log-file=" + directory.resolve("glusterd.log"))
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("glusterd.out").toFile())
            .start();
    OwnGluster gluster = new OwnGluster(directory, glusterd);
    await()
        .atMost(TIMEOUT)
        .until(() -> gluster.gluster("pool", "list").output().contains("Connected"));
    return gluster;
  }

  /** Creates and starts a volume with one brick. */
  void hasVolume(String name) throws IOException {
    String brick = "%s:%s".formatted(ADDRESS, directory.resolve("brick-" + name));
    assertThat(gluster("volume", "create", name, brick, "force").output()).contains("success");
    assertThat(gluster("volume", "start", name).output()).contains("success");
  }

  CommandRunner.Result gluster(String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "gluster",
                "--mode=script",
                "--glusterd-sock=" + directory.resolve("cli"),
                "--log-file=" + directory.resolve("cli.log")));
    command.addAll(List.of(arguments));
    return new Processes(TIMEOUT).run(command);
  }

  @Override
  public void close() throws IOException {
    for (String volume : gluster("volume", "list").output().lines().toList()) {
      gluster("volume", "stop", volume, "force");
    }
    glusterd.destroy();
    assertThat(glusterd.onExit().orTimeout(5, java.util.concurrent.TimeUnit.MINUTES).join())
        .isNotNull();
  }
}
