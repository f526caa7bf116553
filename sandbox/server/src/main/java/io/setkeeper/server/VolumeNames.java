package io.setkeeper.server;

import java.nio.file.Path;

/**
 * The names of the GlusterFS volumes for the claims' folders, {@code NAMESPACE/CLAIM}. GlusterFS
 * allows letters, digits, {@code -} and {@code _}. Kubernetes' names have no {@code _}, so it
 * stands for the characters that GlusterFS does not allow.
 */
final class VolumeNames {
  private VolumeNames() {}

  /** The volume of a folder. */
  static String volume(Path folder) {
    return folder.toString().replace(".", "__").replace("/", "_");
  }

  /** The folder of a volume. */
  static Path folder(String volume) {
    return Path.of(volume.replace("__", ".").replace("_", "/"));
  }
}
