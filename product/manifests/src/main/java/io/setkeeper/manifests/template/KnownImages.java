package io.setkeeper.manifests.template;

import io.setkeeper.manifests.version.VersionTable;
import java.util.Set;

/** The container images that are known to run mongod or a sidecar, from any registry. */
public final class KnownImages {
  /** The official image with its registry, because CRI-O may reject a short name. */
  public static final String OFFICIAL = "docker.io/library/mongo";

  /** The image of a new set. DefaultImageTest copies its version to the chart and the docs. */
  public static final String DEFAULT_MONGOD =
      OFFICIAL + ":" + VersionTable.BUILT_IN.defaultVersion();

  private static final Set<String> MONGODS =
      Set.of(
          "mongo",
          "mongodb",
          "mongodb-community-server",
          "mongodb-enterprise-server",
          "percona-server-mongodb");

  /** The sidecar of cvallance, and its fork. */
  private static final Set<String> OLD_SIDECARS = Set.of("mongo-k8s-sidecar", "k8s-mongo-sidecar");

  private static final Set<String> SETKEEPERS = Set.of("setkeeper", "setkeeper-keeper");

  private KnownImages() {}

  /** Whether the image runs mongod if the container has no command. */
  public static boolean isMongod(String image) {
    return MONGODS.contains(ImageName.lastPart(image)) || isOurs(image, "standin");
  }

  /** Whether it is the official image, {@code mongo}. */
  public static boolean isOfficial(String image) {
    return ImageName.lastPart(image).equals("mongo");
  }

  /** Whether the image is an old sidecar. */
  static boolean isOldSidecar(String image) {
    return OLD_SIDECARS.contains(ImageName.lastPart(image));
  }

  /**
   * Whether the image is named after Setkeeper, or is {@code keeper} in a repository that is. Under
   * other names, {@code Container.SidecarMarks} tell the sidecar.
   */
  static boolean isSetkeeper(String image) {
    return SETKEEPERS.contains(ImageName.lastPart(image)) || isOurs(image, "keeper");
  }

  private static boolean isOurs(String image, String name) {
    return ("/" + ImageName.repository(image)).endsWith("/setkeeper/" + name);
  }

  /** Whether an image has a build with options that MongoDB Community lacks. */
  public static boolean hasMoreOptions(String image) {
    return image.matches(".*(enterprise|percona).*");
  }
}
