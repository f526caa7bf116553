package io.setkeeper.glusterfs.volume;

import io.setkeeper.glusterfs.gluster.Brick;
import io.setkeeper.glusterfs.gluster.VolumeInfo;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A complete volume of the service.
 *
 * @param id by which Kubernetes asks for it
 * @param name by which it is mounted
 * @param size in GiB
 * @param bricks one for each copy
 */
public record Volume(
    String id, String name, int size, int gid, Instant created, List<Brick> bricks) {

  /** Copies the list. */
  public Volume {
    bricks = List.copyOf(bricks);
  }

  /**
   * Reads a volume from its options.
   *
   * @throws IllegalStateException if somebody has changed the service's options
   */
  static Volume of(String id, VolumeInfo info) {
    Map<String, String> options = info.options();
    try {
      return new Volume(
          id,
          info.name(),
          Integer.parseInt(options.getOrDefault(VolumeLabels.SIZE, "")),
          Integer.parseInt(options.getOrDefault(VolumeLabels.GID, "")),
          Instant.parse(options.getOrDefault(VolumeLabels.CREATED, "")),
          info.bricks());
    } catch (NumberFormatException | DateTimeException e) {
      throw new IllegalStateException(
          "Somebody has changed the options user.setkeeper.* of the volume %s (%s): gluster volume"
                  .formatted(info.name(), e.getMessage())
              + " info "
              + info.name(),
          e);
    }
  }

  /** The PVC that the volume was created for, if its name shows it. */
  public Optional<PvcName> pvc() {
    return PvcName.parse(name);
  }

  /** Whether the volume has a copy on a machine. */
  public boolean isOn(String peer) {
    return bricks.stream().anyMatch(brick -> brick.peer().equals(peer));
  }

  /** Whether the volume is what the request asks for. */
  public boolean fulfils(VolumeRequest request) {
    return request.name().equals(Optional.of(name))
        && size == request.size()
        && gid == request.gid();
  }
}
