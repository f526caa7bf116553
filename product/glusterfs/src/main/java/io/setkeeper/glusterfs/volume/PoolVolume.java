package io.setkeeper.glusterfs.volume;

import io.setkeeper.glusterfs.gluster.Brick;
import io.setkeeper.glusterfs.gluster.VolumeInfo;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a volume of the pool is to the service. */
public sealed interface PoolVolume {
  /** A volume that Kubernetes may use. The service deletes it only on request. */
  record Complete(Volume volume, VolumeInfo info) implements PoolVolume {}

  /**
   * A volume that the service began to create or to delete, and did not finish. Nobody has got its
   * name, or somebody has asked for its deletion. In both cases it may be deleted.
   */
  record Unfinished(String id, VolumeInfo info) implements PoolVolume {}

  /** A volume of somebody else. */
  record Foreign(String name) implements PoolVolume {}

  /** The name of the directory of a volume's brick: {@code vol_} and the volume's id. */
  Pattern BRICK = Pattern.compile("vol_([0-9a-f]{32})");

  /** The directory for a volume's brick. */
  static Path brick(Path bricks, String id) {
    return bricks.resolve("vol_" + id);
  }

  /**
   * Classifies a volume.
   *
   * <p>Only a volume that cannot have data may be deleted without a request. So an option says that
   * a volume is in the making. If it was killed before that option, it has never been started, and
   * its bricks are in the service's own directory. A started volume without options is somebody's:
   * {@code gluster volume reset} removes them from a volume in use.
   *
   * <p>A clone of a volume ({@code gluster snapshot clone}) has the same options and another name.
   */
  static PoolVolume of(VolumeInfo info, Path bricks) {
    Optional<String> id = idOfBricks(info);
    String state = info.options().getOrDefault(VolumeLabels.STATE, "");
    boolean renamed =
        !info.options().getOrDefault(VolumeLabels.NAME, info.name()).equals(info.name());
    if (id.isEmpty() || renamed) {
      return new Foreign(info.name());
    }
    return switch (state) {
      case VolumeLabels.COMPLETE -> new Complete(Volume.of(id.get(), info), info);
      case VolumeLabels.CREATING, VolumeLabels.DELETING -> new Unfinished(id.get(), info);
      case "" ->
          info.status() == VolumeInfo.Status.CREATED && isIn(bricks, id.get(), info)
              ? new Unfinished(id.get(), info)
              : new Foreign(info.name());
      default -> new Foreign(info.name());
    };
  }

  private static boolean isIn(Path bricks, String id, VolumeInfo info) {
    return info.bricks().stream()
        .allMatch(brick -> Path.of(brick.path()).equals(brick(bricks, id)));
  }

  /** Whether somebody has removed the service's options from a volume that may be in use. */
  static boolean hasLostItsOptions(VolumeInfo info) {
    return idOfBricks(info).isPresent()
        && info.status() != VolumeInfo.Status.CREATED
        && !info.options().containsKey(VolumeLabels.STATE);
  }

  /** The id in the names of the bricks' directories, if they all have the same. */
  private static Optional<String> idOfBricks(VolumeInfo info) {
    Set<String> ids =
        info.bricks().stream().map(PoolVolume::idOfBrick).collect(Collectors.toUnmodifiableSet());
    return ids.size() == 1 && !ids.contains("") ? ids.stream().findFirst() : Optional.empty();
  }

  private static String idOfBrick(Brick brick) {
    Matcher name = BRICK.matcher(String.valueOf(Path.of(brick.path()).getFileName()));
    return name.matches() ? name.group(1) : "";
  }
}
