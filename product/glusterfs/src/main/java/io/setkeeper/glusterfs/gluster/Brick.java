package io.setkeeper.glusterfs.gluster;

/**
 * A directory that holds one copy of a volume.
 *
 * @param peer the UUID of its machine
 * @param host the machine's name or address
 * @param path the directory
 */
public record Brick(String peer, String host, String path) {
  /** {@code HOST:PATH}, as gluster writes it. */
  @Override
  public String toString() {
    return host + ":" + path;
  }
}
