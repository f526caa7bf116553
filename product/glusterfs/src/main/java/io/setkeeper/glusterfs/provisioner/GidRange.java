package io.setkeeper.glusterfs.provisioner;

import java.util.Set;

/**
 * The groups from which each volume of a StorageClass gets its own. Pods that use the volume are in
 * its group, and others are not.
 */
record GidRange(int min, int max) {
  /** Lower groups are the system's. */
  static final int LOWEST = 2000;

  /** The volume service accepts no higher one. */
  static final int HIGHEST = Integer.MAX_VALUE - 1;

  /**
   * Reads the parameters {@code gidMin} and {@code gidMax}, which may be empty.
   *
   * @throws VolumeFailure if one is out of range, or no group is left between them
   */
  static GidRange parse(String min, String max) throws VolumeFailure {
    GidRange range =
        new GidRange(
            min.isEmpty() ? LOWEST : gid("gidMin", min),
            max.isEmpty() ? HIGHEST : gid("gidMax", max));
    if (range.min > range.max) {
      throw new VolumeFailure("gidMin %s is greater than gidMax %s".formatted(min, max));
    }
    return range;
  }

  private static int gid(String name, String text) throws VolumeFailure {
    try {
      long gid = Long.parseLong(text);
      if (gid >= LOWEST && gid <= Integer.MAX_VALUE) {
        return (int) Math.min(gid, HIGHEST);
      }
    } catch (NumberFormatException _) {
      // The message below fits.
    }
    throw new VolumeFailure(
        "%s must be a number from %d to %d, and is '%s'"
            .formatted(name, LOWEST, Integer.MAX_VALUE, text));
  }

  /**
   * Chooses the group for a claim. The search begins at a place that the claim's UID determines. So
   * a provisioner that was restarted asks for the same group again, without having noted it.
   *
   * @throws VolumeFailure if all are taken
   */
  int choose(String uid, Set<String> taken) throws VolumeFailure {
    long size = (long) max - min + 1;
    long start = Math.floorMod((long) uid.hashCode(), size);
    for (long step = 0; step < Math.min(size, taken.size() + 1L); step++) {
      int gid = (int) (min + (start + step) % size);
      if (!taken.contains(Integer.toString(gid))) {
        return gid;
      }
    }
    throw new VolumeFailure(
        "All groups from gidMin %d to gidMax %d of the StorageClass are taken: widen the range"
            .formatted(min, max));
  }
}
