package io.setkeeper.core.state;

/**
 * A PersistentVolumeClaim of the StatefulSet. Its volume may hold a replica-set config.
 *
 * @param ordinal the ordinal of the PVC's pod, whether that pod exists or not
 * @param uid the UID that Kubernetes gives the PVC; a recreated PVC has another one
 */
public record Pvc(String name, int ordinal, String uid) {
  private static final int NO_ORDINAL = -1;

  /**
   * The placeholder for PVCs that could not be listed. Any of them may hold a config.
   *
   * @param why the API server's message
   */
  public static Pvc unlisted(String why) {
    return new Pvc(why, NO_ORDINAL, "");
  }

  /** Whether this is a real PVC, not the placeholder. */
  public boolean listed() {
    return ordinal != NO_ORDINAL;
  }
}
