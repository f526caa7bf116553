package io.setkeeper.glusterfs.provisioner;

/**
 * The name of a PVC's volume in GlusterFS: {@code PREFIX_NAMESPACE_CLAIM_UID}. It is the same
 * whenever the volume is asked for. So a request whose answer was lost can be repeated, and makes
 * no second volume.
 */
final class VolumeName {
  /** The prefix without the parameter {@code volumenameprefix}. */
  static final String PREFIX = "pvc";

  /**
   * GlusterFS accepts 250 characters, but has files whose names contain the names of the volume and
   * of a machine, and the path of a brick. This limit leaves room for them. It also leaves some of
   * the PVC's name after the longest prefix and namespace, because the volume service reads there
   * which volumes are of one set.
   */
  static final int LONGEST = 150;

  private VolumeName() {}

  static String of(String prefix, String namespace, String pvc, String uid) {
    // A PVC's name may have dots, and GlusterFS allows none.
    String readable = "%s_%s_%s".formatted(prefix, namespace, pvc).replace('.', '-');
    int room = LONGEST - uid.length() - 1;
    return readable.substring(0, Math.min(readable.length(), room)) + "_" + uid;
  }
}
