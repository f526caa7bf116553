package io.setkeeper.glusterfs.gluster;

import java.util.List;
import java.util.Map;

/**
 * A volume as Gluster describes it.
 *
 * @param options those that somebody has set
 */
public record VolumeInfo(
    String name, Status status, List<Brick> bricks, Map<String, String> options) {

  /** Whether the volume can be mounted. */
  public enum Status {
    /** It has never been started. */
    CREATED,
    /** It can be mounted. */
    STARTED,
    /** Somebody has stopped it. */
    STOPPED
  }

  /** Copies the collections. */
  public VolumeInfo {
    bricks = List.copyOf(bricks);
    options = Map.copyOf(options);
  }
}
