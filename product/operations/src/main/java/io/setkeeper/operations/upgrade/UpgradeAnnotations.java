package io.setkeeper.operations.upgrade;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.template.ImageVersion;
import java.util.Optional;

/** The annotations of a StatefulSet that the rollback of an upgrade needs. */
final class UpgradeAnnotations {

  /** The change that removes the notes. */
  static final AnnotationPatch FORGOTTEN =
      AnnotationPatch.remove(Annotations.FORMER_IMAGE, Annotations.FORMER_SERIES);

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
  static AnnotationPatch of(ObservedSet seen) {
    Optional<Compatibility> now = seen.versions();
    boolean isUnfinished = now.filter(it -> !it.isAt(it.release())).isPresent();
    if (now.isEmpty() || (isUnfinished && image(seen).isPresent())) {
      return AnnotationPatch.NONE;
    }
    String release = now.get().release().toString();
    String image = seen.image();
    String pinned = ImageVersion.floats(image) ? VersionedImage.like(image, release) : image;
    return AnnotationPatch.set(Annotations.FORMER_IMAGE, pinned)
        .and(AnnotationPatch.set(Annotations.FORMER_SERIES, release));
  }
}
