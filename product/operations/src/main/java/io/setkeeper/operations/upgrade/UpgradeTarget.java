package io.setkeeper.operations.upgrade;

import io.setkeeper.core.state.MongoVersion;
import java.util.Optional;

/**
 * Where an upgrade leads.
 *
 * @param release the release series
 * @param tag the tag of the last image: a series such as {@code 8.0}, or one version of it
 * @param image the last image, if it does not follow from the present one
 */
public record UpgradeTarget(MongoVersion release, String tag, Optional<String> image) {
  /**
   * The image of a release, in the repository of the present one.
   *
   * @param present the image that the pods have now
   */
  String image(MongoVersion of, String present) {
    return of.equals(release)
        ? image.orElseGet(() -> named(present, tag))
        : named(present, of + "");
  }

  /** The image that the user has named exactly; empty if any one of the series will do. */
  Optional<String> exactImage(String present) {
    return image.or(
        () -> tag.equals(release.toString()) ? Optional.empty() : Optional.of(named(present, tag)));
  }

  /** An image with another tag. A suffix such as {@code -focal} is not there for every release. */
  static String named(String image, String tag) {
    String name = image.replaceFirst("@.*$", "");
    int colon = name.lastIndexOf(':');
    return (colon > name.lastIndexOf('/') ? name.substring(0, colon) : name) + ":" + tag;
  }
}
