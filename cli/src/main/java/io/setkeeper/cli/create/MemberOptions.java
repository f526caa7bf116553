package io.setkeeper.cli.create;

import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.authoring.create.Platform;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.manifests.sharding.PartNames;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.manifests.template.KnownImages;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.KubeContext;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code create} for the members, shards and routers. */
final class MemberOptions {
  private static final int MOST_MEMBERS = 50;
  private static final int MOST_PARTS = 50;

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "The number of members. The default is 3.")
  private int replicas = 3;

  @Option(
      names = "--mongodb-image",
      paramLabel = "VERSION|IMAGE",
      description =
          "A version of the image mongo, or another image. The default is ${DEFAULT-VALUE}.")
  private String mongodb = KnownImages.DEFAULT_MONGOD;

  @Option(
      names = "--storage",
      paramLabel = "SIZE",
      description = "The size of each member's volume. The default is 20Gi.")
  private String storage = "20Gi";

  @Option(
      names = "--cpu",
      paramLabel = "CORES",
      description = "The CPU request of each mongod. The default is 500m.")
  private String cpu = "500m";

  @Option(
      names = "--memory",
      paramLabel = "SIZE",
      description = "The memory request and limit of each mongod. The default is 2Gi.")
  private String memory = "2Gi";

  @Option(
      names = "--mongod-env",
      paramLabel = "NAME=VALUE",
      description = "An environment variable of each mongod. It can be repeated.")
  private Map<String, String> env = Map.of();

  @Option(
      names = "--openshift",
      description = "Omits user and group IDs, which OpenShift assigns. --context detects this.")
  private boolean openShift;

  @Option(
      names = "--shards",
      paramLabel = "N",
      description =
          "Writes a sharded cluster with N shards, config servers and routers. The options for the"
              + " members then apply to each shard.")
  private Optional<Integer> shards = Optional.empty();

  @Option(
      names = "--routers",
      paramLabel = "N",
      description = "The number of its routers. The default is " + ClusterParts.ROUTERS + ".")
  private Optional<Integer> routers = Optional.empty();

  /**
   * What the options ask for.
   *
   * @throws CommandException if no replica set would run with that
   */
  NewSet.Members members(Optional<KubeContext> cluster) {
    checkReplicas(replicas);
    checkCpu(cpu);
    checkVariables(env);
    Platform platform = new Platform(env, openShift);
    return new NewSet.Members(
        replicas,
        image(),
        size("--storage", storage, "1Gi"),
        cpu,
        memory(memory),
        cluster.map(it -> platform.adaptTo(it, image())).orElse(platform));
  }

  static void checkCpu(String cpu) {
    if (!cpu.matches("(?=.*[1-9])(\\d{1,6}m|\\d{1,3}|\\d{0,3}\\.\\d{1,3})")) {
      throw new CommandException(
          "--cpu: '%s' is not a number of cores".formatted(cpu), "Write it as 2, 0.5 or 500m");
    }
  }

  static void checkVariables(Map<String, String> env) {
    for (String name : env.keySet()) {
      if (!name.matches("[A-Za-z_][\\w.-]*")) {
        throw new CommandException(
            "--mongod-env: '%s' is not a variable name".formatted(name),
            "Use letters, digits and '_', as in TZ=UTC");
      }
    }
  }

  static Quantity memory(String text) {
    return size("--memory", text, "512Mi");
  }

  /** Refuses a number of members that no replica set can have. */
  static void checkReplicas(int replicas) {
    if (replicas < 1 || replicas > MOST_MEMBERS) {
      throw new CommandException(
          "--replicas: a replica set can't have %d members".formatted(replicas),
          "Use 1 to %d; 3 or 5 are usual".formatted(MOST_MEMBERS));
    }
  }

  private String image() {
    String image =
        mongodb.matches("v?\\d[^:/]*|latest")
            ? KnownImages.OFFICIAL + ":" + mongodb.replaceFirst("^v", "")
            : mongodb;
    RuleOptions.checkImage("--mongodb-image", image);
    String remedy = "Specify a version from 5.0 on, as in " + KnownImages.DEFAULT_MONGOD;
    if (ImageVersion.floats(image)) {
      throw new CommandException(
          "--mongodb-image: %s follows each new MongoDB version, which may be unable to open the data"
              .formatted(image),
          remedy);
    }
    if (ImageVersion.of(image).filter(version -> !version.isSince(5, 0)).isPresent()) {
      throw new CommandException(
          "--mongodb-image: the sidecar can't form a replica set of " + image, remedy);
    }
    return image;
  }

  private static Quantity size(String option, String text, String least) {
    return Quantity.parse(text)
        .filter(size -> size.compareTo(Quantity.parse(least).orElseThrow()) >= 0)
        .orElseThrow(() ->
            new CommandException(
                "%s: '%s' is not a size of %s or more".formatted(option, text, least),
                "Use a Kubernetes quantity, such as 16Gi"));
  }

  /**
   * What the options ask for; empty for a replica set.
   *
   * @throws CommandException if there can't be such a cluster
   */
  Optional<NewSet.Sharding> sharding(String name) {
    if (shards.isEmpty()) {
      if (routers.isPresent()) {
        throw new CommandException(
            "--routers needs --shards", "Add --shards N, or omit it for a replica set");
      }
      return Optional.empty();
    }
    if (name.length() > PartNames.LONGEST_CLUSTER) {
      throw new CommandException(
          "The name '%s' is too long for a sharded cluster, whose StatefulSet names add a suffix"
              .formatted(name),
          "Use up to %d characters".formatted(PartNames.LONGEST_CLUSTER));
    }
    return Optional.of(
        new NewSet.Sharding(
            count("--shards", shards.get()),
            count("--routers", routers.orElse(ClusterParts.ROUTERS))));
  }

  private static int count(String option, int value) {
    if (value < 1 || value > MOST_PARTS) {
      throw new CommandException(
          "%s can't be %d".formatted(option, value), "Use 1 to " + MOST_PARTS);
    }
    return value;
  }
}
