package io.setkeeper.glusterfs.volume;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The PersistentVolumeClaim that a volume is for. Kubernetes names a volume {@code
 * PREFIX_NAMESPACE_CLAIM_UID} if the StorageClass has a {@code volumenameprefix}, and tells nothing
 * about the PVC otherwise.
 */
public record PvcName(String namespace, String pvc) {
  private static final Pattern VOLUME =
      Pattern.compile("[^_]+_([^_]+)_([^_]+)_[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  private static final Pattern ORDINAL = Pattern.compile("-[0-9]+$");

  /** The PVC in a volume's name; empty if the name has another form. */
  public static Optional<PvcName> parse(String volume) {
    Matcher parts = VOLUME.matcher(volume);
    return parts.matches()
        ? Optional.of(new PvcName(parts.group(1), parts.group(2)))
        : Optional.empty();
  }

  /**
   * The set that the PVC belongs to. A StatefulSet's PVCs differ only in the ordinal at their end:
   * {@code data-mongo-0} and {@code data-mongo-1} are of one set.
   */
  public String set() {
    return namespace + "/" + ORDINAL.matcher(pvc).replaceFirst("");
  }

  /** {@code NAMESPACE/PVC}. */
  @Override
  public String toString() {
    return namespace + "/" + pvc;
  }
}
