package io.setkeeper.glusterfs.volume;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A request for a new volume.
 *
 * @param name the volume's name; by default the service chooses one
 * @param size in GiB
 * @param gid the group that may write to the volume
 * @param copies the number of machines that each have all files
 * @param options set after the service's own ones
 */
public record VolumeRequest(
    Optional<String> name, int size, int gid, int copies, List<VolumeOption> options) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]*");

  /**
   * Checks the request.
   *
   * @throws IllegalArgumentException if it can't be fulfilled in any pool
   */
  public VolumeRequest {
    options = List.copyOf(options);
    if (size < 1) {
      throw new IllegalArgumentException("A volume's size is 1 GiB or more, not " + size);
    }
    if (gid < 0) {
      throw new IllegalArgumentException("A volume's gid is 0 or more, not " + gid);
    }
    if (copies < 1) {
      throw new IllegalArgumentException("A volume needs at least 1 replica, not " + copies);
    }
    if (name.isPresent() && !NAME.matcher(name.get()).matches()) {
      throw new IllegalArgumentException(
          "Gluster allows only letters, digits, - and _ in a volume's name: '%s'"
              .formatted(name.get()));
    }
  }

  /** The PVC that the volume is for, if its name shows it. */
  Optional<PvcName> pvc() {
    return name.flatMap(PvcName::parse);
  }

  /** The set that the PVC belongs to, if the volume's name shows it. */
  Optional<String> set() {
    return pvc().map(PvcName::set);
  }

  /** Whether a repetition of this request may get the other one's volume. */
  public boolean isSame(VolumeRequest other) {
    return name.isPresent() && name.equals(other.name) && size == other.size && gid == other.gid;
  }
}
