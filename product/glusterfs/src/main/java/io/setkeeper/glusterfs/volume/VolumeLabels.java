package io.setkeeper.glusterfs.volume;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * The service's own options of a volume. Gluster keeps them on every machine of the pool, so the
 * service needs no database.
 */
public final class VolumeLabels {
  static final String PREFIX = "user.setkeeper.";
  static final String ID = PREFIX + "id";
  static final String NAME = PREFIX + "name";
  static final String SIZE = PREFIX + "size";
  static final String GID = PREFIX + "gid";
  static final String CREATED = PREFIX + "created";
  static final String STATE = PREFIX + "state";
  static final String CREATING = "creating";
  static final String COMPLETE = "complete";
  static final String DELETING = "deleting";

  private VolumeLabels() {}

  /** What the service must know of a new volume, which is not complete yet. */
  public static Map<String, String> description(
      String id, String name, VolumeRequest request, Instant now) {
    return new TreeMap<>(
        Map.of(
            ID,
            id,
            NAME,
            name,
            STATE,
            CREATING,
            SIZE,
            Integer.toString(request.size()),
            GID,
            Integer.toString(request.gid()),
            CREATED,
            now.toString()));
  }

  /** The last option of a new volume. Only then does anybody get the volume's name. */
  public static Map<String, String> complete() {
    return Map.of(STATE, COMPLETE);
  }

  /** Marks a volume that may be deleted, for the service and for the hook on each machine. */
  public static Map<String, String> deleting(String id) {
    return new TreeMap<>(Map.of(ID, id, STATE, DELETING));
  }

  /** The new size of a volume, in GiB. */
  public static Map<String, String> size(int size) {
    return Map.of(SIZE, Integer.toString(size));
  }
}
