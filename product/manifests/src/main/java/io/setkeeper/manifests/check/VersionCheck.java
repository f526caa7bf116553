package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.template.ImageName;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.manifests.template.KnownImages;
import java.util.stream.Stream;

/** The check of the image: the release of MongoDB that it has. */
final class VersionCheck implements Check {

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    String image = set.mongod().image();
    return set.member()
        .version()
        .map(version -> version(set, image, version))
        .orElseGet(() -> unknown(set, image));
  }

  private static Stream<Diagnostic> unknown(DeclaredSet set, String image) {
    if (!ImageVersion.floats(image) && !lacksVersion(image)) {
      return Stream.empty();
    }
    String fault = hasNumber(image) ? "moves to each minor release" : "has no version";
    return Stream.of(
        CheckCode.MONGODB_VERSION.warning(
            set.item(),
            "image %s %s: a pod that moves may get another MongoDB than the others"
                .formatted(image, fault),
            "Write the version that runs, which setkeeper status shows; a new set can take "
                + KnownImages.DEFAULT_MONGOD));
  }

  private static boolean lacksVersion(String image) {
    return KnownImages.isMongod(image) && !ImageName.isPinned(image) && !hasNumber(image);
  }

  private static boolean hasNumber(String image) {
    return ImageName.tag(image).matches("v?\\d.*");
  }

  private static Stream<Diagnostic> version(DeclaredSet set, String image, MongoVersion version) {
    if (version.isSince(5, 0)) {
      return Stream.empty();
    }
    return Stream.of(
        version.isSince(4, 4)
            ? CheckCode.MONGODB_VERSION.warning(
                set.item(),
                ("the image is %s. Before MongoDB 5.0, the sidecar can maintain a set that has all"
                        + " its members, but it can't form one or add a member")
                    .formatted(image),
                "Form a new set with MongoDB 5.0 or later")
            : CheckCode.MONGODB_VERSION.error(
                set.item(),
                ("the image is %s, but the sidecar needs MongoDB 5.0 or later, or 4.4 for a"
                        + " running set")
                    .formatted(image),
                "Upgrade one major version at a time, before the sidecar is replaced"));
  }
}
