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
  private static final int GROWTH = 5;
  private static final long GIB = 1L << 30;

  /** The set as it was asked for. */
  public static ClusterDefaults none(NewSet set) {
    return new ClusterDefaults(set, List.of(), List.of());
  }

  /** Decides them. */
  public static ClusterDefaults of(NewSet set, ClusterSurvey survey) {
    Nodes nodes = survey.nodes().orElse(new Nodes(List.of())).accepting(Json.object());
    ClusterDefaults given = none(set);
    Optional<String> named = set.options().storageClass();
    Optional<JsonNode> storageClass =
        survey
            .classes()
            .flatMap(
                it -> named.isPresent() ? it.find(named) : it.best(nodes).or(() -> it.find(named)));
    if (storageClass.isEmpty()) {
      return given.spreading(nodes);
    }
    JsonNode chosen = storageClass.get();
    Nodes reached = nodes.reaching(chosen);
    return given
        .storageClass(chosen, survey.classes().orElseThrow(), nodes)
        .growth(chosen)
        .spreading(reached)
        .backupSpace(chosen, reached);
  }

  private ClusterDefaults storageClass(JsonNode chosen, StorageClasses classes, Nodes nodes) {
    Optional<JsonNode> usual = classes.find(Optional.empty());
    if (options().storageClass().isPresent() || usual.equals(Optional.of(chosen))) {
      return this;
    }
    String name = Json.name(chosen);
    String why =
        usual
            .map(it ->
                "the default, %s, %s"
                    .formatted(Json.name(it), classes.fault(it, nodes.zones()).orElseThrow()))
            .orElse("there is no default StorageClass");
    ModernizeOptions options = options().withStorageClass(Optional.of(name));
    if (classes.all().contains(chosen)) {
      return with(options, "--storage-class " + name, why);
    }
    String text =
        "# Other sets may share this class. Creating it needs cluster-wide permissions.\n%s\n"
            .formatted(Yaml.block(chosen));
    return new ClusterDefaults(set, List.of(new Source("storageclass.yaml", text)), decisions)
        .with(
            options,
            "--storage-class " + name,
            "%s, so storageclass.yaml adds one for %s"
                .formatted(why, Json.text(chosen, "provisioner")));
  }

  /** A joining set has no policy of its own until it has taken over. */
  private ClusterDefaults growth(JsonNode storageClass) {
    MaintenanceOptions given = options().maintenance();
    if (!StorageClasses.expands(storageClass)
        || set.join().isPresent()
        || !given.cronJob().orElse(false)
        || given.annotations().containsKey(MaintenanceAnnotations.MAX_STORAGE)) {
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

  private ClusterDefaults spreading(Nodes nodes) {
    int pods =
        Math.max(set.members().replicas(), set.sharding().map(NewSet.Sharding::routers).orElse(0));
    return options().spread().isEmpty()
            && nodes.zones() >= Nodes.ZONES
            && nodes.roomAcrossZones() >= pods
        ? with(
            options().withSpread(Optional.of(Spreading.required)),
            "--spread required",
            "there are " + nodes)
        : this;
  }

  /** Larger sets get such a volume anyway. Nodes that do not exist yet may be small. */
  private ClusterDefaults backupSpace(JsonNode storageClass, Nodes nodes) {
    long data = set.members().storage().bytes();
    Optional<String> lack =
        nodes.all().isEmpty()
            ? Optional.of("the size of the nodes' disks is unknown")
            : nodes.lackOfDisk(data);
    if (lack.isEmpty()
        || options().backup().isEmpty()
        || !options().choosesWorkVolume()
        || options().restoreTestVolume().isPresent()
        || StorageClasses.isStatic(storageClass)
        || BackupDisk.volumeFor(data).isPresent()) {
      return this;
    }
    Optional<Quantity> size = Optional.of(BackupDisk.volumeForCopy(data));
    String image = set.members().image();
    if (options().choosesRestoreTestJob(image)) {
      return with(
          options().withRestoreTestVolume(size), "--restore-test-volume " + size.get(), lack.get());
    }
    return BackupDisk.needsCopy(!options().disablesRestoreTest(), image)
        ? with(
            options().withBackupWorkVolume(size), "--backup-work-volume " + size.get(), lack.get())
        : this;
  }

  /** The size up to which a volume grows, unless its owner sets another. */
  static String maxStorage(long data) {
    return Math.max(1, Math.ceilDiv(data, GIB)) * GROWTH + "Gi";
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
