package io.setkeeper.glusterfs.local;

import io.setkeeper.glusterfs.gluster.Brick;
import io.setkeeper.glusterfs.gluster.DirectoryTree;
import io.setkeeper.glusterfs.gluster.Gluster;
import io.setkeeper.glusterfs.gluster.GlusterFailure;
import io.setkeeper.glusterfs.gluster.MountedVolume;
import io.setkeeper.glusterfs.gluster.VolumeInfo;
import io.setkeeper.system.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A glusterd of this machine's own, whose volumes are mounted here. All its files are in one
 * directory. It does not touch the system's glusterd.
 */
public final class PrivateGluster implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final Path directory;
  private final String address;
  private final Gluster gluster;

  private PrivateGluster(Path directory, String address) {
    this.directory = directory;
    this.address = address;
    this.gluster = new Gluster("gluster", Optional.of(directory.resolve("glusterd.sock")));
  }

  /** Starts it, with the volumes that the directory already has. */
  public static PrivateGluster start(Path directory, InetAddress address)
      throws GlusterFailure, IOException, InterruptedException {
    Files.createDirectories(directory);
    checkPlace(directory);
    GlusterProcesses.end(directory);
    PrivateGluster started = new PrivateGluster(directory, address.getHostAddress());
    Files.createDirectories(started.bricks());
    Process daemon = GlusterProcesses.glusterd(directory, address.getHostAddress());
    boolean answers = false;
    try {
      started.await(daemon);
      answers = true;
      return started;
    } finally {
      if (!answers) {
        started.close();
      }
    }
  }

  /**
   * Refuses a copy. glusterd's files have absolute paths, so the glusterd of a copied directory
   * would work on the original's data.
   */
  private static void checkPlace(Path directory) throws GlusterFailure, IOException {
    Path file = directory.resolve("place");
    String place = directory.toRealPath().toString();
    if (Files.exists(file) && !Files.readString(file).equals(place)) {
      throw new GlusterFailure(
          "The GlusterFS in %s was created in %s, and works only there"
              .formatted(place, Files.readString(file)));
    }
    Files.writeString(file, place);
  }

  private void await(Process daemon) throws GlusterFailure, InterruptedException {
    Poll poll = Poll.of(PAUSE, TIMEOUT);
    GlusterFailure last = new GlusterFailure("glusterd lists no machine");
    do {
      try {
        if (!gluster.peers().isEmpty()) {
          return;
        }
      } catch (GlusterFailure notYet) {
        last = notYet;
      }
    } while (daemon.isAlive() && poll.pause());
    throw new GlusterFailure("glusterd does not start: see " + directory.resolve("log"), last);
  }

  private Path bricks() {
    return directory.resolve("bricks");
  }

  /** Mounts every volume on the directory that is its own. */
  public void mountAll(Function<String, Path> directoryOf)
      throws GlusterFailure, IOException, InterruptedException {
    for (VolumeInfo volume : gluster.volumes()) {
      mount(volume.name(), Optional.of(volume), directoryOf.apply(volume.name()));
    }
  }

  /** Mounts a volume on a directory, and creates it first where it is missing. */
  public void mount(String volume, Path on)
      throws GlusterFailure, IOException, InterruptedException {
    mount(volume, find(volume), on);
  }

  private void mount(String volume, Optional<VolumeInfo> existing, Path on)
      throws GlusterFailure, IOException, InterruptedException {
    if (existing.isEmpty()) {
      String brick = bricks().resolve(volume).toString();
      gluster.create(volume, List.of(new Brick("", address, brick)));
      gluster.set(volume, Map.of("group", "db-workload"));
    }
    if (existing.filter(info -> info.status() == VolumeInfo.Status.STARTED).isEmpty()) {
      gluster.start(volume);
    }
    Files.createDirectories(on);
    var _ = MountedVolume.mountAt(address, volume, on);
  }

  /** Unmounts a volume from a directory, and deletes it with its files. */
  public void delete(String volume, Path from)
      throws GlusterFailure, IOException, InterruptedException {
    MountedVolume.unmount(from);
    Optional<VolumeInfo> existing = find(volume);
    if (existing.isPresent()) {
      if (existing.get().status() == VolumeInfo.Status.STARTED) {
        gluster.stop(volume);
      }
      gluster.delete(volume);
    }
    DirectoryTree.delete(bricks().resolve(volume));
  }

  private Optional<VolumeInfo> find(String volume) throws GlusterFailure, InterruptedException {
    return gluster.volumes().stream().filter(info -> info.name().equals(volume)).findFirst();
  }

  /** Ends the processes that a killed program has left. Its volumes must be unmounted before. */
  public static void endLeftovers(Path directory) throws IOException {
    GlusterProcesses.end(directory);
  }

  /** Ends it. The volumes stay, and must be unmounted before. */
  @Override
  public void close() throws IOException {
    GlusterProcesses.end(directory);
  }
}
