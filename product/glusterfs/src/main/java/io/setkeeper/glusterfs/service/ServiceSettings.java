package io.setkeeper.glusterfs.service;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * How the volume service runs.
 *
 * @param listen the address of its HTTP server
 * @param address this machine's address in the pool
 * @param bricks the directory for the volumes, the same on every machine of the pool
 * @param copies the number of copies of a volume whose StorageClass has no wish
 * @param key the {@code restuserkey} of the StorageClass; without it, everybody who reaches the
 *     service may use it
 * @param excluded the machines that get no new volumes, as the pool names them
 * @param gluster the program {@code gluster}
 * @param socket the socket of a glusterd that has its own one
 */
public record ServiceSettings(
    InetSocketAddress listen,
    InetAddress address,
    Path bricks,
    int copies,
    Optional<String> key,
    Set<String> excluded,
    String gluster,
    Optional<Path> socket) {

  /** Copies the set. */
  public ServiceSettings {
    excluded = Set.copyOf(excluded);
  }

  /** The {@code resturl} for the StorageClass, with this port. */
  String url(int port) {
    String host = address.getHostAddress();
    return "http://%s:%d".formatted(host.contains(":") ? "[" + host + "]" : host, port);
  }

  /** Leaves out the key, which is a secret. */
  @Override
  public String toString() {
    return "ServiceSettings[listen=%s, bricks=%s]".formatted(listen, bricks);
  }
}
