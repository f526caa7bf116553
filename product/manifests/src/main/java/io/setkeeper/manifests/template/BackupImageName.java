package io.setkeeper.manifests.template;

import java.util.Optional;

/**
 * The name of the backup process's image. The build puts that image into the same directory of a
 * registry as the sidecar's.
 *
 * <p>There is no default for any other name. A name without a registry means Docker Hub, and a
 * program from there would get the data and the credentials. The chart has the same rule.
 */
public final class BackupImageName {
  /** The repository of the image that a user loads into the nodes. No registry has it. */
  private static final String LOCAL = "(localhost/)?setkeeper/backup";

  private BackupImageName() {}

  /** The image beside a sidecar's; empty if that is no {@code DIRECTORY/keeper}, or has no tag. */
  public static Optional<String> beside(String sidecar) {
    // A digest is that of the sidecar's image.
    String tagged = sidecar.replaceFirst("(:[^/@]+)@.*$", "$1");
    return Optional.of(tagged)
        .filter(name -> !ImageName.isPinned(name) && ImageName.repository(name).endsWith("/keeper"))
        .map(name -> name.replaceFirst("/keeper(?=:|$)", "/backup"));
  }

  /** The same, with a version as the tag if the sidecar's image has only a digest. */
  public static Optional<String> beside(String sidecar, String version) {
    return beside(sidecar).or(() -> beside(sidecar.replaceFirst("@.*$", ":" + version)));
  }

  /** Whether this is the name of an image that was not pushed. */
  public static boolean isLocal(String image) {
    return ImageName.repository(image).matches(LOCAL);
  }
}
