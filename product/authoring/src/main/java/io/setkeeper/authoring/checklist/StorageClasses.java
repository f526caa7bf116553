package io.setkeeper.authoring.checklist;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.rule.RemovedProvisioners;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The StorageClasses of a Kubernetes cluster, and how they suit MongoDB. Pure.
 *
 * @param drivers the names of its CSI drivers; empty if they can't be read
 * @param mayAdd whether the user may create another class
 */
public record StorageClasses(List<JsonNode> all, Optional<List<String>> drivers, boolean mayAdd) {
  /** The name of the class that Setkeeper proposes. Later sets find it, and share it. */
  private static final String PROPOSED = "mongodb";

  /** The drivers of the clouds' disks, which can expand, with the parameters for an SSD. */
  private static final Map<String, Map<String, String>> DISKS =
      Map.of(
          "ebs.csi.aws.com", Map.of("type", "gp3", "encrypted", "true"),
          "ebs.csi.eks.amazonaws.com", Map.of("type", "gp3", "encrypted", "true"),
          "pd.csi.storage.gke.io", Map.of("type", "pd-balanced"),
          "disk.csi.azure.com", Map.of("skuName", "StandardSSD_LRS"));

  private static final Pattern SHARED_FILES =
      Pattern.compile(".*(\\b(efs|fsx|s3|file|filestore|blob|smb|nfs|cephfs)\\b|gcsfuse).*");
  private static final Pattern USUAL_SSD = Pattern.compile("(?i)gp3|pd-balanced|StandardSSD_.RS");
  private static final Pattern HARD_DISK = Pattern.compile("(?i)st1|sc1|pd-standard|Standard_LRS");

  /** The class of this name, or else the default. Of several defaults, the newest counts. */
  Optional<JsonNode> find(Optional<String> name) {
    return all.stream()
        .filter(it -> name.map(Json.name(it)::equals).orElse(PvcStorageClasses.isDefault(it)))
        .max(Comparator.comparing(it -> Json.text(it, "metadata", "creationTimestamp")));
  }

  Optional<JsonNode> defaultClass() {
    return find(Optional.empty());
  }

  /** Why the members' volumes should not have a class; empty if they may. */
  Optional<String> fault(JsonNode storageClass, int zones) {
    String provisioner = Json.text(storageClass, "provisioner");
    String driver = RemovedProvisioners.DRIVERS.getOrDefault(provisioner, provisioner);
    if (DISKS.containsKey(driver) && drivers.filter(it -> !it.contains(driver)).isPresent()) {
      return Optional.of("needs the CSI driver %s, which is not installed".formatted(driver));
    }
    if (SHARED_FILES.matcher(provisioner).matches()) {
      return Optional.of("is a shared file system, and no disk");
    }
    if (zones > 1 && !Json.text(storageClass, "volumeBindingMode").equals("WaitForFirstConsumer")) {
      return Optional.of("binds at once, so a volume can land in a zone without room for its pod");
    }
    return expands(storageClass) || isStatic(storageClass)
        ? Optional.empty()
        : Optional.of("does not allow volume expansion");
  }

  static boolean expands(JsonNode storageClass) {
    return Fields.flag(storageClass, "allowVolumeExpansion");
  }

  /** Whether an administrator creates the volumes, as with local disks. */
  public static boolean isStatic(JsonNode storageClass) {
    return Json.text(storageClass, "provisioner").equals("kubernetes.io/no-provisioner");
  }

  /** Whether the class would be without a fault if it allowed expansion, and its driver can. */
  boolean lacksOnlyExpansion(JsonNode storageClass, int zones) {
    String provisioner = Json.text(storageClass, "provisioner");
    return DISKS.containsKey(RemovedProvisioners.DRIVERS.getOrDefault(provisioner, provisioner))
        && fault(storageClass.deepCopy().asObject().put("allowVolumeExpansion", true), zones)
            .isEmpty();
  }

  /** The default if it has no fault, or else the best other class, or else a new one. */
  Optional<JsonNode> best(Nodes nodes) {
    return defaultClass()
        .filter(it -> fault(it, nodes.zones()).isEmpty())
        .or(() ->
            all.stream()
                .filter(it -> fault(it, nodes.zones()).isEmpty() && expands(it))
                .filter(it -> !hasParameter(it, HARD_DISK))
                .filter(it -> nodes.reaching(it).zones() == nodes.zones())
                .min(
                    Comparator.comparing((JsonNode it) -> !hasParameter(it, USUAL_SSD))
                        .thenComparing(it -> Json.text(it, "reclaimPolicy").equals("Retain"))))
        .or(this::proposal);
  }

  private static boolean hasParameter(JsonNode storageClass, Pattern value) {
    return Fields.strings(storageClass, "parameters").values().stream()
        .anyMatch(value.asMatchPredicate());
  }

  private Optional<JsonNode> proposal() {
    // The pods would wait for a class that is never created, although the default works.
    if (!mayAdd && defaultClass().isPresent()) {
      return Optional.empty();
    }
    return drivers.orElse(List.of()).stream()
        .filter(it -> DISKS.containsKey(it) && find(Optional.of(PROPOSED)).isEmpty())
        .findFirst()
        .map(driver -> {
          ObjectNode proposal =
              Meta.create(Kind.STORAGE_CLASS.apiVersion(), "StorageClass", "", PROPOSED)
                  .put("provisioner", driver)
                  .put("volumeBindingMode", "WaitForFirstConsumer")
                  .put("allowVolumeExpansion", true);
          new TreeMap<>(DISKS.getOrDefault(driver, Map.of()))
              .forEach(proposal.putObject("parameters")::put);
          return proposal;
        });
  }
}
