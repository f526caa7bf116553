package io.setkeeper.authoring.checklist;

import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.MaintenanceOptions;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Spreading;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.text.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The settings with which a new set meets the checklist on a Kubernetes cluster. Each is decided
 * only if the user has not set it, and the survey shows that it works there. Pure.
 *
 * @param files the further manifests that the settings need
 * @param decisions each as the option that has the same effect, with its reason
 */
public record ClusterDefaults(NewSet set, List<Source> files, List<String> decisions) {
  /** A pod without a node selector or a toleration. */
  private static final JsonNode ANY_POD = Json.object();

  private static final int GROWTH_FACTOR = 5;
  private static final long GIB = 1L << 30;

  /** The set as it was asked for. */
  public static ClusterDefaults none(NewSet set) {
    return new ClusterDefaults(set, List.of(), List.of());
  }

  /** Decides them. The StorageClass comes first, because the other settings depend on it. */
  public static ClusterDefaults of(NewSet set, ClusterSurvey survey) {
    Nodes nodes = survey.nodes().orElse(new Nodes(List.of())).accepting(ANY_POD);
    Optional<JsonNode> found = survey.classes().flatMap(it -> storageClassFor(set, it, nodes));
    if (found.isEmpty()) {
      return none(set).decideSpread(nodes);
    }
    JsonNode storageClass = found.get();
    Nodes reached = nodes.reaching(storageClass);
    return none(set)
        .decideStorageClass(storageClass, survey.classes().orElseThrow(), nodes)
        .decideMaxStorage(storageClass)
        .decideSpread(reached)
        .decideBackupVolume(storageClass, reached);
  }

  /** The class that the user has named, or else the best one, or else the default. */
  private static Optional<JsonNode> storageClassFor(
      NewSet set, StorageClasses classes, Nodes nodes) {
    Optional<String> named = set.options().storageClass();
    if (named.isPresent()) {
      return classes.find(named);
    }
    return classes.best(nodes).or(classes::defaultClass);
  }

  private ClusterDefaults decideStorageClass(JsonNode chosen, StorageClasses classes, Nodes nodes) {
    if (options().storageClass().isPresent()
        || classes.defaultClass().equals(Optional.of(chosen))) {
      return this;
    }
    String name = Json.name(chosen);
    ModernizeOptions options = options().withStorageClass(Optional.of(name));
    String why = whyNotTheDefault(classes, nodes);
    if (classes.all().contains(chosen)) {
      return with(options, "--storage-class " + name, why);
    }
    String manifest =
        "# Other sets may share this class. Creating it needs cluster-wide permissions.\n%s\n"
            .formatted(Yaml.block(chosen));
    why += ", so storageclass.yaml adds one for " + Json.text(chosen, "provisioner");
    return new ClusterDefaults(set, List.of(new Source("storageclass.yaml", manifest)), decisions)
        .with(options, "--storage-class " + name, why);
  }

  private static String whyNotTheDefault(StorageClasses classes, Nodes nodes) {
    Optional<JsonNode> defaultClass = classes.defaultClass();
    if (defaultClass.isEmpty()) {
      return "there is no default StorageClass";
    }
    String fault = classes.fault(defaultClass.get(), nodes.zones()).orElseThrow();
    return "the default, %s, %s".formatted(Json.name(defaultClass.get()), fault);
  }

  private ClusterDefaults decideMaxStorage(JsonNode storageClass) {
    MaintenanceOptions given = options().maintenance();
    // A joining set has no policy of its own until it has taken over.
    boolean isMaintained = given.cronJob().orElse(false) && set.join().isEmpty();
    boolean isSet = given.annotations().containsKey(MaintenanceAnnotations.MAX_STORAGE);
    if (isSet || !isMaintained || !StorageClasses.expands(storageClass)) {
      return this;
    }
    String size = maxStorage(set.members().storage().bytes());
    Map<String, String> policy = new HashMap<>(given.annotations());
    policy.put(MaintenanceAnnotations.MAX_STORAGE, size);
    return with(
        options().withMaintenance(new MaintenanceOptions(given.cronJob(), policy)),
        "--max-storage " + size,
        "the StorageClass %s can expand a volume before it is full"
            .formatted(Json.name(storageClass)));
  }

  private ClusterDefaults decideSpread(Nodes nodes) {
    int routers = set.sharding().map(NewSet.Sharding::routers).orElse(0);
    int pods = Math.max(set.members().replicas(), routers);
    boolean hasRoom = nodes.zones() >= Nodes.ZONES && nodes.roomAcrossZones() >= pods;
    if (options().spread().isPresent() || !hasRoom) {
      return this;
    }
    return with(
        options().withSpread(Optional.of(Spreading.required)),
        "--spread required",
        "there are " + nodes);
  }

  /** Gives a copy of the data its own volume, if it may not fit on a node's disk. */
  private ClusterDefaults decideBackupVolume(JsonNode storageClass, Nodes nodes) {
    long data = set.members().storage().bytes();
    boolean isSet = !options().choosesWorkVolume() || options().restoreTestVolume().isPresent();
    boolean getsOneAnyway = BackupDisk.volumeFor(data).isPresent();
    if (options().backup().isEmpty()
        || isSet
        || getsOneAnyway
        || StorageClasses.isStatic(storageClass)) {
      return this;
    }
    // Nodes that do not exist yet may be small.
    Optional<String> why =
        nodes.all().isEmpty()
            ? Optional.of("the size of the nodes' disks is unknown")
            : nodes.lackOfDisk(data);
    if (why.isEmpty()) {
      return this;
    }
    Quantity size = BackupDisk.volumeForCopy(data);
    String image = set.members().image();
    if (options().choosesRestoreTestJob(image)) {
      return with(
          options().withRestoreTestVolume(Optional.of(size)),
          "--restore-test-volume " + size,
          why.get());
    }
    if (BackupDisk.needsCopy(!options().disablesRestoreTest(), image)) {
      return with(
          options().withBackupWorkVolume(Optional.of(size)),
          "--backup-work-volume " + size,
          why.get());
    }
    return this;
  }

  /** The size up to which a volume grows, unless its owner sets another. */
  static String maxStorage(long data) {
    return Math.max(1, Math.ceilDiv(data, GIB)) * GROWTH_FACTOR + "Gi";
  }

  private ModernizeOptions options() {
    return set.options();
  }

  private ClusterDefaults with(ModernizeOptions options, String option, String why) {
    return new ClusterDefaults(
        set.withOptions(options),
        files,
        Stream.concat(decisions.stream(), Stream.of(option + ": " + why)).toList());
  }
}
