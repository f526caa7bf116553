package io.setkeeper.cli;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.operations.OperationTarget;
import io.setkeeper.operations.upgrade.UpgradeOperation;
import io.setkeeper.operations.upgrade.UpgradeRequest;
import io.setkeeper.operations.upgrade.UpgradeTarget;
import io.setkeeper.remote.Refusal;
import io.setkeeper.server.SandboxPlace;
import io.setkeeper.server.mongod.SandboxPrograms;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper upgrade}. */
@Command(
    name = "upgrade",
    description = {
      "Upgrades MongoDB while the set works: one pod after the other, one release after the"
          + " other. It can be interrupted; the same command goes on.",
      "In a sharded cluster: the config servers, the shards, then the routers.",
      ClusterRights.WHICH_CLUSTER
    },
    mixinStandardHelpOptions = true)
final class UpgradeVerb implements Callable<Integer> {

  @Mixin private Streams streams = new Streams();

  @Option(
      names = "--to",
      paramLabel = "VERSION",
      description = "The release to run, such as 8.0 or 8.0.10.")
  private Optional<String> to = Optional.empty();

  @Option(
      names = "--finish",
      description =
          "Also sets the feature compatibility version of the last release. After that, there is no"
              + " way back.")
  private boolean finish;

  @Option(
      names = "--back",
      description = "Returns to the former release, as long as the upgrade is not finished.")
  private boolean back;

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description = "The image with that release. By default, the present image with another tag.")
  private Optional<String> image = Optional.empty();

  @Option(
      names = "--via",
      paramLabel = "RELEASE=IMAGE",
      description =
          "The image for a release on the way, such as 7.0=registry/mongo:7.0-ubi9. It can be"
              + " repeated. By default, the present image with another tag.")
  private Map<String, String> via = new LinkedHashMap<>();

  @Option(
      names = "--mongod",
      paramLabel = "PATH",
      description =
          "In a sandbox: the mongod of that release. By default, it is downloaded from MongoDB or"
              + " conda-forge.")
  private Optional<String> mongod = Optional.empty();

  @Mixin private BackupFirstOption backupFirst = new BackupFirstOption();
  @Mixin private StepOptions steps = new StepOptions();

  @Override
  public Integer call() throws InterruptedException {
    if (back && (to.isPresent() || finish)) {
      throw new Refusal("--back can't be combined with --to or --finish", "Give one of them");
    }
    if (!back && !finish && to.isEmpty()) {
      throw new Refusal(
          "There is nothing to do",
          "Name the release: --to 8.0; or finish an upgrade: --finish; or return: --back");
    }
    if (!via.isEmpty() && to.isEmpty()) {
      throw new Refusal("--via needs --to", "Name the last release, or leave --via out");
    }
    backupFirst.check();
    Optional<UpgradeTarget> target = to.map(this::target);
    target.ifPresent(UpgradeVerb::checkImages);
    return steps.runAfter(
        Aspect.VERSION,
        (opened, isDryRun) -> backupFirst.before(opened, isDryRun, !back),
        (cluster, isDryRun) -> backupFirst.before(cluster, isDryRun, !back),
        ClusterRights.TO_UPGRADE,
        on ->
            back ? UpgradeOperation.back(on, image) : UpgradeOperation.of(on, request(on, target)),
        on ->
            back
                ? UpgradeOperation.back(on, image)
                : UpgradeOperation.of(on, request(on.any(), target)));
  }

  private UpgradeTarget target(String version) {
    return MongoVersion.parse(version)
        .filter(release -> version.matches("[0-9]+(\\.[0-9]+){1,2}"))
        .map(release -> new UpgradeTarget(release, version, image, imagesBefore(release)))
        .orElseThrow(
            () ->
                new Refusal(
                    "'%s' is not a release of MongoDB".formatted(version),
                    "Write a release such as 8.0, or a version such as 8.0.10"));
  }

  private Map<MongoVersion, String> imagesBefore(MongoVersion last) {
    Map<MongoVersion, String> images = new HashMap<>();
    via.forEach((release, named) -> images.put(onTheWay(release, named, last), named));
    return images;
  }

  private static MongoVersion onTheWay(String release, String named, MongoVersion last) {
    return MongoVersion.parse(release)
        .filter(it -> it.toString().equals(release) && it.compareTo(last) < 0 && !named.isBlank())
        .orElseThrow(
            () ->
                new Refusal(
                    "--via %s=%s does not name a release before %s and its image"
                        .formatted(release, named, last),
                    "Write it as --via 7.0=IMAGE. The image of the last release is --image"));
  }

  private static void checkImages(UpgradeTarget target) {
    target.image().ifPresent(named -> checkImage(named, target.release()));
    target.via().forEach((release, named) -> checkImage(named, release));
  }

  /** No upgrade leads to a release before 4.4, so a lower number is the image's own. */
  private static void checkImage(String named, MongoVersion release) {
    Optional<MongoVersion> other =
        ImageVersion.of(named).filter(it -> it.isSince(4, 4) && !it.equals(release));
    if (other.isPresent()) {
      throw new Refusal(
          "The tag of %s names MongoDB %s, not %s".formatted(named, other.get(), release),
          "Name an image of %s. If this one has it, name it by its digest, without the tag"
              .formatted(release));
    }
  }

  private UpgradeRequest request(OperationTarget on, Optional<UpgradeTarget> target) {
    return new UpgradeRequest(
        target,
        finish,
        on.place() instanceof SandboxPlace sandbox
            ? new SandboxPrograms(sandbox, mongod, streams::println)::provide
            : (_, _) -> {});
  }
}
