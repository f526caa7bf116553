package io.setkeeper.cli.option;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.manifests.version.VersionTable;
import io.setkeeper.operations.upgrade.TargetVersion;
import io.setkeeper.operations.upgrade.UpgradeRequest;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.server.SandboxBinaries;
import io.setkeeper.server.SandboxTarget;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The options with which {@code upgrade} and {@code rehearse} name a MongoDB version. */
public final class TargetVersionOptions {
  private TargetVersionOptions() {}

  /**
   * The target for a version, its image, and the images of intermediate versions.
   *
   * @param imageOption the name of the option for the target's image
   * @throws CommandException if one of them can't be used
   */
  public static TargetVersion parse(
      String version, String imageOption, Optional<String> image, Map<String, String> via) {
    TargetVersion target =
        MongoVersion.parse(version)
            .filter(release -> version.matches("[0-9]+(\\.[0-9]+){1,2}"))
            .map(release ->
                new TargetVersion(release, version, image, imagesBefore(release, via, imageOption)))
            .orElseThrow(() ->
                new CommandException(
                    "'%s' is not a MongoDB version".formatted(version),
                    "Use a version such as 8.0 or " + VersionTable.BUILT_IN.defaultVersion()));
    checkImages(target);
    return target;
  }

  private static Map<MongoVersion, String> imagesBefore(
      MongoVersion last, Map<String, String> via, String imageOption) {
    Map<MongoVersion, String> images = new HashMap<>();
    via.forEach((release, named) -> images.put(onTheWay(release, named, last, imageOption), named));
    return images;
  }

  private static MongoVersion onTheWay(
      String release, String named, MongoVersion last, String imageOption) {
    return MongoVersion.parse(release)
        .filter(it -> it.toString().equals(release) && it.compareTo(last) < 0 && !named.isBlank())
        .orElseThrow(() ->
            new CommandException(
                "--via %s=%s does not name a version before %s and its image"
                    .formatted(release, named, last),
                "Write it as --via 7.0=IMAGE. For the target version, use " + imageOption));
  }

  private static void checkImages(TargetVersion target) {
    target.image().ifPresent(named -> checkImage(named, target.release()));
    target.via().forEach((release, named) -> checkImage(named, release));
  }

  /** No upgrade leads to a release before 4.4, so a lower number is the image's own. */
  private static void checkImage(String named, MongoVersion release) {
    Optional<MongoVersion> other =
        ImageVersion.of(named).filter(it -> it.isSince(4, 4) && !it.equals(release));
    if (other.isPresent()) {
      throw new CommandException(
          "The tag of %s names MongoDB %s, not %s".formatted(named, other.get(), release),
          "Specify an image of %s. If this one has it, specify it by its digest, without the tag"
              .formatted(release));
    }
  }

  /**
   * The request for an upgrade.
   *
   * @param mongod the binary for a sandbox; empty to download it
   */
  public static UpgradeRequest request(
      RuntimeTarget runtime,
      Optional<TargetVersion> target,
      boolean finish,
      Optional<String> mongod,
      Consumer<String> out) {
    return new UpgradeRequest(
        target,
        finish,
        runtime instanceof SandboxTarget sandbox
            ? new SandboxBinaries(sandbox, mongod, out)::provide
            : (_, _) -> {});
  }
}
