package io.setkeeper.operations.upgrade;

import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.template.ImageVersion;
import java.util.Map;
import java.util.Optional;

/**
 * The annotations of a StatefulSet that the rollback of an upgrade needs. They are not among the
 * sidecar's annotations, so that older sidecars do not object to them.
 */
final class UpgradeAnnotations {
  static final String IMAGE = "upgrade.setkeeper.io/former-image";

  /** The release series: an image's name does not always show it. */
  static final String SERIES = "upgrade.setkeeper.io/former-release";

  /** The change that removes the notes. */
  static final Map<String, Optional<String>> FORGOTTEN =
      Map.of(IMAGE, Optional.empty(), SERIES, Optional.empty());

  private UpgradeAnnotations() {}

  static Optional<String> image(ObservedSet set) {
    return set.annotation(IMAGE);
  }

  static Optional<MongoVersion> series(ObservedSet set) {
    return set.annotation(SERIES).flatMap(MongoVersion::parse);
  }

  /**
   * The notes about the present release, before it is replaced. An image whose name floats is noted
   * with the release that runs: without it, Kubernetes would pull the newest. While the FCV is
   * still that of the former release, another version of the same release leaves the notes as they
   * are.
   */
  static Map<String, Optional<String>> of(ObservedSet seen) {
    Optional<Compatibility> now = seen.versions();
    boolean isUnfinished = now.filter(it -> !it.isAt(it.release())).isPresent();
    if (now.isEmpty() || (isUnfinished && image(seen).isPresent())) {
      return Map.of();
    }
    String release = now.get().release().toString();
    String image = seen.image();
    return Map.of(
        IMAGE,
        Optional.of(ImageVersion.floats(image) ? VersionedImage.like(image, release) : image),
        SERIES,
        Optional.of(release));
  }
}
