package io.setkeeper.glusterfs.csi;

import io.setkeeper.glusterfs.grpc.NodePublishVolumeRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A volume that a pod wants at a path of the node: a checked request.
 *
 * <p>{@code mount.glusterfs} is a shell script, and it splits its arguments at spaces and expands
 * patterns. So names and options may only have characters that mean nothing to a shell.
 *
 * @param volume the name of the volume in GlusterFS
 * @param servers the machines that know the volume; the first that answers is asked
 * @param options the mount options of the PersistentVolume
 */
record PublishRequest(
    String volume, List<String> servers, String target, boolean readOnly, List<String> options) {
  /** The key of the volume's name in the PersistentVolume's {@code volumeAttributes}. */
  static final String VOLUME = "volume";

  /** The key of the servers, with commas between them. */
  static final String SERVERS = "servers";

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]*");
  private static final Pattern SERVER = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.:-]*");
  private static final Pattern OPTION = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.:/=+@%-]*");
  private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9_.:=+@%~-]+)+");

  /**
   * With this option, a mount disappears when its client dies. A container that starts then would
   * find an empty directory of the node's disk, and a mongod would use it.
   */
  private static final String AUTO_UNMOUNT = "auto_unmount";

  /**
   * Reads a request.
   *
   * @throws InvalidRequest if something is missing or malformed
   */
  static PublishRequest of(NodePublishVolumeRequest request) throws InvalidRequest {
    if (request.getVolumeCapability().hasBlock()) {
      throw new InvalidRequest(
          "GlusterFS has no block devices: set the PVC's volumeMode to Filesystem");
    }
    String volume = request.getVolumeContextOrDefault(VOLUME, "");
    if (!NAME.matcher(volume).matches()) {
      throw new InvalidRequest(
          "The PersistentVolume's csi.volumeAttributes.%s is not a valid GlusterFS volume name: '%s'"
              .formatted(VOLUME, volume));
    }
    List<String> servers = List.of(request.getVolumeContextOrDefault(SERVERS, "").split(",", -1));
    for (String server : servers) {
      if (!SERVER.matcher(server).matches()) {
        throw new InvalidRequest(
            "The PersistentVolume's csi.volumeAttributes.%s names no machine: '%s'"
                .formatted(SERVERS, server));
      }
    }
    List<String> options = options(request);
    return new PublishRequest(
        volume,
        servers,
        target(request.getTargetPath()),
        request.getReadonly() || options.contains("ro"),
        options.stream().filter(option -> !option.equals("ro") && !option.equals("rw")).toList());
  }

  private static List<String> options(NodePublishVolumeRequest request) throws InvalidRequest {
    List<String> options = new ArrayList<>();
    for (String flag : request.getVolumeCapability().getMount().getMountFlagsList()) {
      for (String option : flag.split(",", -1)) {
        if (!OPTION.matcher(option).matches()) {
          throw new InvalidRequest(
              "The PersistentVolume's mountOptions have one that is not allowed: '%s'"
                  .formatted(option));
        }
        if (option.contains(AUTO_UNMOUNT)) {
          throw new InvalidRequest(
              "The mount option auto_unmount would let a pod write to the node's disk: remove it"
                  + " from mountOptions of the PersistentVolume and of its StorageClass");
        }
        if (option.matches("(subdir-mount|transport)=.*")) {
          throw new InvalidRequest(
              "The mount option %s is not supported: remove it from mountOptions of the PersistentVolume and of its StorageClass"
                  .formatted(option));
        }
        options.add(option);
      }
    }
    return options;
  }

  /**
   * Checks the path at which a volume is published.
   *
   * @throws InvalidRequest if it is not absolute, not in its shortest form, or has characters that
   *     a shell interprets
   */
  static String target(String path) throws InvalidRequest {
    if (!PATH.matcher(path).matches() || !Path.of(path).normalize().toString().equals(path)) {
      throw new InvalidRequest(
          "target_path is not a normalized absolute path: '%s'".formatted(path));
    }
    return path;
  }

  /**
   * The command that mounts the volume. The dot makes {@code mount.glusterfs} accept a directory on
   * which a dead client's mount is still below a cover.
   */
  List<String> mountCommand() {
    List<String> all = new ArrayList<>();
    if (readOnly) {
      all.add("ro");
    }
    all.addAll(options);
    List<String> command =
        new ArrayList<>(
            List.of("mount.glusterfs", String.join(",", servers) + ":/" + volume, target + "/."));
    if (!all.isEmpty()) {
      command.addAll(List.of("-o", String.join(",", all)));
    }
    return List.copyOf(command);
  }
}
