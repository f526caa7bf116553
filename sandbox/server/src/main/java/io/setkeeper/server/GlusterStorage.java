package io.setkeeper.server;

import io.setkeeper.glusterfs.gluster.GlusterFailure;
import io.setkeeper.glusterfs.gluster.MountedVolume;
import io.setkeeper.glusterfs.local.PrivateGluster;
import io.setkeeper.sandbox.controller.VolumeStorage;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * GlusterFS behind the sandbox's StorageClasses. Each PVC gets a volume of a glusterd that only
 * this sandbox has. The volume is mounted where the PVC's directory would be.
 *
 * <p>A sandbox that has begun with it keeps using it: its data is in there.
 */
record GlusterStorage(PrivateGluster gluster, Path volumes) implements VolumeStorage {

  /**
   * The storage of a sandbox, if it has one.
   *
   * @param wanted whether it gets one if it has none yet
   */
  static Optional<VolumeStorage.Starter> of(StateDirectory state, boolean wanted) {
    return wanted || Files.isDirectory(state.gluster())
        ? Optional.of((volumes, address) -> start(state.gluster(), volumes, address))
        : Optional.empty();
  }

  private static GlusterStorage start(Path directory, Path volumes, InetAddress address)
      throws IOException {
    return call(() -> {
      MountedVolume.unmountBelow(volumes); // what a killed sandbox has left
      PrivateGluster gluster = PrivateGluster.start(directory, address);
      GlusterStorage storage = new GlusterStorage(gluster, volumes);
      boolean whole = false;
      try {
        gluster.mountAll(volume -> volumes.resolve(directoryOf(volume)));
        whole = true;
        return storage;
      } finally {
        if (!whole) {
          storage.close();
        }
      }
    });
  }

  /** Ends the processes and mounts that a killed sandbox has left. */
  static void endLeftovers(StateDirectory state) throws IOException {
    if (Files.isDirectory(state.gluster())) {
      unmount(state.volumes());
      PrivateGluster.endLeftovers(state.gluster());
    }
  }

  @Override
  public String provisioner() {
    return "kubernetes.io/glusterfs";
  }

  @Override
  public void make(Path directory) throws IOException {
    call(() -> {
      gluster.mount(name(directory), directory);
      return directory;
    });
  }

  @Override
  public void delete(Path directory) throws IOException {
    call(() -> {
      gluster.delete(name(directory), directory);
      return directory;
    });
  }

  private String name(Path directory) {
    return volumeOf(volumes.relativize(directory));
  }

  @Override
  public void close() throws IOException {
    unmount(volumes);
    gluster.close();
  }

  private static void unmount(Path volumes) throws IOException {
    call(() -> {
      MountedVolume.unmountBelow(volumes);
      return volumes;
    });
  }

  private interface Step<T> {
    T run() throws GlusterFailure, IOException, InterruptedException;
  }

  private static <T> T call(Step<T> step) throws IOException {
    try {
      return step.run();
    } catch (GlusterFailure e) {
      throw new IOException(e.reason(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /**
   * The volume of a PVC's directory, {@code NAMESPACE/PVC}. Kubernetes' names have no {@code _}, so
   * it replaces the characters that GlusterFS does not allow.
   */
  static String volumeOf(Path directory) {
    return directory.toString().replace(".", "__").replace("/", "_");
  }

  /** The directory of a volume. */
  static Path directoryOf(String volume) {
    return Path.of(volume.replace("__", ".").replace("_", "/"));
  }
}
