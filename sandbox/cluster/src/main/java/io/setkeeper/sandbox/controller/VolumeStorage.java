package io.setkeeper.sandbox.controller;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;

/**
 * The storage behind the StorageClasses of one provisioner. The volumes of all others are plain
 * directories.
 */
public interface VolumeStorage extends AutoCloseable {
  /** The start of the storage, with the volumes that it had before. */
  @FunctionalInterface
  interface Starter {
    /**
     * Starts it.
     *
     * @param volumes the directory that contains the volumes' directories
     * @param address an address that only this sandbox uses
     */
    VolumeStorage start(Path volumes, InetAddress address) throws IOException;
  }

  /** The provisioner that the classes name. */
  String provisioner();

  /** Creates the volume of a directory if it is missing, and makes the directory show its files. */
  void make(Path directory) throws IOException;

  /** Deletes the volume of a directory with its files. */
  void delete(Path directory) throws IOException;

  /** Ends it. The volumes stay. */
  @Override
  void close() throws IOException;
}
