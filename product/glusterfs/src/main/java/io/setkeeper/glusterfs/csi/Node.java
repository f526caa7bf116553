package io.setkeeper.glusterfs.csi;

import io.setkeeper.glusterfs.gluster.MountTable;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The node's mounts.
 *
 * @param host runs programs in the host's namespaces
 * @param process the directory in {@code /proc} of a process in these namespaces
 */
record Node(CommandRunner host, Path process, MountProbe probe) {
  /** The device name of a cover. */
  private static final String COVER = "setkeeper-cover";

  /** Finds out what is at a path. */
  TargetState state(String target) throws IOException {
    Optional<MountTable.Mount> mounted = mounts().at(target);
    if (mounted.isEmpty()) {
      return new TargetState.Unmounted();
    }
    MountTable.Mount mount = mounted.get();
    if (mount.source().equals(COVER)) {
      return new TargetState.Covered();
    }
    if (!mount.isGlusterfs()) {
      return new TargetState.Foreign(mount.type());
    }
    String volume = mount.source().replaceFirst("^.*:/?", "");
    return switch (probe.ask(onHost(target))) {
      case ALIVE -> new TargetState.Serving(volume, mount.readOnly());
      case DEAD -> new TargetState.Dead(volume);
      case SILENT -> new TargetState.Silent(volume);
    };
  }

  /** Mounts a volume on a directory, which is created if nothing is mounted there. */
  void mount(PublishRequest wanted) throws IOException {
    if (mounts().at(wanted.target()).isEmpty()) {
      Files.createDirectories(onHost(wanted.target()));
    }
    run(wanted.mountCommand());
  }

  /**
   * Covers a dead mount with an empty file system that nobody can write to.
   *
   * <p>Unmounting it first would show the node's own directory for a moment. A container that
   * starts in that moment would keep this directory: its mongod would find no data there, and would
   * write to the node's disk. So the dead mount stays below the cover until the volume is
   * unpublished.
   */
  void cover(String target) throws IOException {
    run(List.of("mount", "-c", "-t", "tmpfs", "-o", "ro,size=4k,mode=0555", COVER, target));
  }

  /**
   * Unmounts everything at a path, and removes the directory. A directory with files in it is not
   * removed: they are not the volume's.
   */
  void unmount(String target) throws IOException {
    int before = Integer.MAX_VALUE;
    for (int left = count(target); left > 0; left = count(target)) {
      if (left >= before) {
        throw new IOException("%s is still mounted after umount".formatted(target));
      }
      run(List.of("umount", "-c", target));
      before = left;
    }
    try {
      Files.deleteIfExists(onHost(target));
    } catch (DirectoryNotEmptyException e) {
      throw new IOException(
          "%s contains files that do not belong to the volume: move them elsewhere"
              .formatted(target),
          e);
    }
  }

  private int count(String target) throws IOException {
    return (int) mounts().mounts().stream().filter(mount -> mount.path().equals(target)).count();
  }

  private MountTable mounts() throws IOException {
    return MountTable.parse(Files.readString(process.resolve("mountinfo")));
  }

  /** Finds a path of the host from the driver's container. */
  private Path onHost(String path) {
    return process.resolve("root").resolve(path.substring(1));
  }

  private void run(List<String> command) throws IOException {
    CommandRunner.Result result = host.run(command);
    if (result.exitCode() == CommandRunner.Result.NOT_FOUND) {
      throw new IOException(
          "this node has no %s: install GlusterFS's client on it (Debian: glusterfs-client)"
              .formatted(command.getFirst()));
    }
    if (!result.succeeded()) {
      throw new IOException(
          "%s exited with code %d: %s"
              .formatted(
                  String.join(" ", command),
                  result.exitCode(),
                  result.output().isEmpty() ? "it printed nothing" : result.output()));
    }
  }
}
