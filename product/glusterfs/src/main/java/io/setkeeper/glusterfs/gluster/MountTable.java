package io.setkeeper.glusterfs.gluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The mounts of a mount namespace, as in {@code /proc/PID/mountinfo}. Later ones cover earlier. */
public record MountTable(List<Mount> mounts) {
  private static final Path OWN = Path.of("/proc/self/mountinfo");
  private static final String GLUSTERFS = "fuse.glusterfs";

  /** Copies the list. */
  public MountTable {
    mounts = List.copyOf(mounts);
  }

  /**
   * A mount.
   *
   * @param source the device; of a GlusterFS mount {@code SERVER:VOLUME}
   */
  public record Mount(String path, String type, String source, boolean readOnly) {
    /** Whether a volume of GlusterFS is mounted. */
    public boolean isGlusterfs() {
      return type.equals(GLUSTERFS);
    }

    /** Whether it is this volume of GlusterFS. */
    boolean isVolume(String volume) {
      return isGlusterfs() && (source.endsWith(":" + volume) || source.endsWith(":/" + volume));
    }
  }

  /** The mounts that this process sees. */
  static MountTable read() throws IOException {
    return parse(Files.readString(OWN));
  }

  /** Reads the format that proc(5) describes. */
  public static MountTable parse(String mountInfo) {
    return new MountTable(
        mountInfo.lines().map(MountTable::mount).flatMap(Optional::stream).toList());
  }

  private static Optional<Mount> mount(String line) {
    // 36 35 98:0 /root /path rw,noatime shared:1 - type source rw
    List<String> fields = List.of(line.split(" ", -1));
    int dash = fields.indexOf("-");
    return dash < 6 || fields.size() < dash + 3
        ? Optional.empty()
        : Optional.of(
            new Mount(
                unescape(fields.get(4)),
                fields.get(dash + 1),
                unescape(fields.get(dash + 2)),
                List.of(fields.get(5).split(",", -1)).contains("ro")));
  }

  private static String unescape(String field) {
    return field
        .replace("\\040", " ")
        .replace("\\011", "\t")
        .replace("\\012", "\n")
        .replace("\\134", "\\");
  }

  /** The mount that is visible at a path. */
  public Optional<Mount> at(String path) {
    return mounts.stream().filter(mount -> mount.path().equals(path)).reduce((_, last) -> last);
  }

  /** The directories below this one on which volumes of GlusterFS are mounted. */
  List<Path> volumesBelow(Path directory) {
    return mounts.stream()
        .filter(Mount::isGlusterfs)
        .map(mount -> Path.of(mount.path()))
        .filter(mount -> mount.startsWith(directory))
        .toList();
  }
}
