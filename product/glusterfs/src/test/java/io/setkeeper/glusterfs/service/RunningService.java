package io.setkeeper.glusterfs.service;

import io.setkeeper.glusterfs.volume.VolumeRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A volume service with one volume, on a program in place of {@code gluster}. */
final class RunningService implements AutoCloseable {
  /** The id of the volume, which is called {@code mine} and has 5 GiB. */
  static final String ID = "0123456789abcdef0123456789abcdef";

  final FakeGluster gluster;
  private VolumeService service;
  private HeketiClient client;

  RunningService(Path directory) throws Exception {
    gluster = FakeGluster.in(directory);
    gluster.add(ID, new VolumeRequest(Optional.of("mine"), 5, 2000, 1, List.of()));
    service = VolumeService.start(gluster.settings(loopback(), Optional.empty()));
    client = new HeketiClient(url().toString());
  }

  static InetSocketAddress loopback() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  }

  /** Starts the service again. */
  void restart(Optional<String> key) throws Exception {
    close();
    service = VolumeService.start(gluster.settings(loopback(), key));
    client = new HeketiClient(url().toString());
  }

  HeketiClient client() {
    return client;
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + service.port());
  }

  @Override
  public void close() {
    client.close();
    service.close();
  }
}
