package io.setkeeper.manifests.template;

import java.util.List;

/** Image names, such as {@code docker.io/library/mongo:7.0@sha256:…}. */
public final class ImageName {
  private static final List<String> DOCKER_HUB =
      List.of("docker.io/library/", "index.docker.io/library/", "docker.io/", "index.docker.io/");

  private ImageName() {}

  /**
   * The repository without tag and digest. Docker Hub is the default registry, so its prefix is
   * removed.
   */
  public static String repository(String image) {
    String name = untagged(image);
    for (String prefix : DOCKER_HUB) {
      if (name.startsWith(prefix)) {
        return name.substring(prefix.length());
      }
    }
    return name.startsWith("library/") ? name.substring("library/".length()) : name;
  }

  /** The name as it is written, without tag and digest. */
  public static String untagged(String image) {
    // A colon after the last slash starts a tag. A colon before it belongs to a registry's port.
    String name = withoutDigest(image);
    int colon = name.lastIndexOf(':');
    return colon > name.lastIndexOf('/') ? name.substring(0, colon) : name;
  }

  /** The tag; an empty text if there is none. */
  public static String tag(String image) {
    return withoutDigest(image).substring(untagged(image).length()).replaceFirst("^:", "");
  }

  /** Whether the name ends with a digest. */
  public static boolean isPinned(String image) {
    return image.contains("@");
  }

  /** The name as it is written, with its tag. */
  public static String withoutDigest(String image) {
    return isPinned(image) ? image.substring(0, image.indexOf('@')) : image;
  }

  /** The last segment of the repository. */
  public static String lastPart(String image) {
    String repository = repository(image);
    return repository.substring(repository.lastIndexOf('/') + 1);
  }
}
