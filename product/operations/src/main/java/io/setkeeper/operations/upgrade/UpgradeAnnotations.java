package io.setkeeper.operations.upgrade;

import io.setkeeper.core.keys.Annotations;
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

  /** The change that removes the notes. */
  static final Map<String, Optional<String>> FORGOTTEN =
      Map.of(
          Annotations.FORMER_IMAGE, Optional.empty(), Annotations.FORMER_SERIES, Optional.empty());

  private UpgradeAnnotations() {}

  static Optional<String> image(ObservedSet set) {
    return set.annotation(Annotations.FORMER_IMAGE);
  }

  static Optional<MongoVersion> series(ObservedSet set) {
    return set.annotation(Annotations.FORMER_SERIES).flatMap(MongoVersion::parse);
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
        Annotations.FORMER_IMAGE,
        Optional.of(ImageVersion.floats(image) ? VersionedImage.like(image, release) : image),
        Annotations.FORMER_SERIES,
        Optional.of(release));
  }
}
