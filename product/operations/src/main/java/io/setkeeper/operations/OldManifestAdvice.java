package io.setkeeper.operations;

/**
 * The advice on what to write into the manifest or the Helm values, so that the next apply changes
 * nothing back.
 */
public final class OldManifestAdvice {
  private static final String RELEASE = "meta.helm.sh/release-name";

  private OldManifestAdvice() {}

  /**
   * The advice on a field that Kubernetes lets nobody change. The next apply with the old value
   * does not change it back, but fails.
   *
   * @param inManifest the fields of the manifest
   * @param inValues the values of Setkeeper's chart
   */
  public static String ofFixed(ObservedSet set, String inManifest, String inValues) {
    return set.annotation(RELEASE)
        .map(
            release ->
                "Write it into the values of the Helm release %s, or Kubernetes refuses its next upgrade: %s"
                    .formatted(release, inValues))
        .orElseGet(
            () ->
                "Write it into your manifest, or Kubernetes refuses the next apply: " + inManifest);
  }

  /**
   * The advice for the tool that the StatefulSet was created with.
   *
   * @param inManifest the fields of the manifest
   * @param inValues the values of Setkeeper's chart
   */
  public static String of(ObservedSet set, String inManifest, String inValues) {
    return set.annotation(RELEASE)
        .map(
            release ->
                "Write it into the values of the Helm release %s, or its next upgrade changes it back: %s"
                    .formatted(release, inValues))
        .orElseGet(
            () -> "Write it into your manifest, or the next apply changes it back: " + inManifest);
  }
}
