package io.setkeeper.glusterfs.service;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;

/** The service as a process of its own. Closing it kills it. */
final class ServiceProcess implements AutoCloseable {
  private final Process process;
  private final String url;

  private ServiceProcess(Process process, String url) {
    this.process = process;
    this.url = url;
  }

  static ServiceProcess start(GlusterPool pool) throws IOException {
    return start(GlusterPool.host(0), pool.bricks(), pool.socket(0));
  }

  static ServiceProcess start(String host, Path bricks, Path socket) throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty(
                    "surefire.test.class.path", System.getProperty("java.class.path")),
                ServiceProcess.class.getName(),
                host,
                bricks.toString(),
                socket.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
    return new ServiceProcess(process, String.valueOf(output.readLine()));
  }

  String url() {
    return url;
  }

  @Override
  public void close() {
    process.destroyForcibly();
    process.onExit().join();
  }

  /** Runs the service until the process is killed. */
  public static void main(String[] args) throws Exception {
    InetAddress address = InetAddress.getByName(args[0]);
    ServiceSettings settings =
        new ServiceSettings(
            new InetSocketAddress(address, 0),
            address,
            Path.of(args[1]),
            1,
            Optional.empty(),
            Set.of(),
            "gluster",
            Optional.of(Path.of(args[2])));
    try (VolumeService service = VolumeService.start(settings)) {
      System.out.println(service.url());
      new CountDownLatch(1).await();
    }
  }
}
