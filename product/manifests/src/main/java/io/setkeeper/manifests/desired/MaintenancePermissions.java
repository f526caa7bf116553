package io.setkeeper.manifests.desired;

import io.setkeeper.core.maintenance.MaintenancePolicy;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.SecretEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * The permissions of the {@link MaintenanceCronJob} on one replica set. Each shard has its own
 * Role, which is added and removed with it. That of the config servers covers the routers.
 */
public record MaintenancePermissions(DeclaredSet set, Bundle bundle) {
  private static final String WHY = "what the maintenance CronJob may do with this set";
  private static final int PLACEHOLDER_PODS = 9;

  Stream<DesiredObject> desired() {
    if (!MaintenanceAnnotations.isScheduled(set.item().tree())) {
      return Stream.empty();
    }
    DesiredObject binding =
        new Permissions(set, bundle)
            .binding(
                name(),
                MaintenanceCronJob.nameFor(set.deploymentName()),
                "it grants the Role to the CronJob's ServiceAccount");
    return Stream.of(role(), binding).map(it -> MaintenanceCronJob.reserved(it, set));
  }

  private String name() {
    return MaintenanceCronJob.nameFor(set.name());
  }

  private DesiredObject role() {
    return new Permissions(set, bundle)
        .role(name(), this::grants, WHY)
        .withOwned(List.of(Permissions.rules("names the set's current objects", WHY)));
  }

  /** The set's Role for maintenance, if it is in the files. */
  public Optional<Item> existingRole() {
    return bundle.find("Role", name(), set.item()).filter(it -> MaintenanceCronJob.owns(it.tree()));
  }

  /** The first permission that this Role lacks, such as {@code get secrets shop-tls}. */
  public Optional<String> firstMissing(Item role) {
    Set<String> allowed = Grant.allowedBy(role.tree());
    return Grant.allowedBy(role().tree()).stream().filter(it -> !allowed.contains(it)).findFirst();
  }

  private List<Grant> grants() {
    List<JsonNode> sets = Stream.concat(Stream.of(set.item().tree()), routers()).toList();
    List<String> pods = sets.stream().flatMap(it -> Grant.pods(it).stream()).toList();
    MaintenancePolicy policy = MaintenanceAnnotations.policy(set.item().tree());
    boolean rebuilds = policy.rebuild() || policy.spread();
    List<Grant> grants = new ArrayList<>();
    Collections.addAll(
        grants,
        Grant.all("apps", "statefulsets", "get, list")
            .because("Kubernetes can't restrict `list` and `create` to a set."),
        Grant.all("", "pods, persistentvolumeclaims, services", "get, list"),
        Grant.all("", "events", "get, list, create, patch"),
        Grant.named("apps", "statefulsets", sets.stream().map(Json::name).toList(), "patch")
            .because("Records each run, and the progress of its operations."),
        Grant.named("coordination.k8s.io", "leases", List.of(set.addedName()), "get, update"),
        Grant.named("", "configmaps", configMaps(), "get"),
        Grant.named("", "secrets", secrets(), "get")
            .because("Authenticates to the members, and renews their certificate."),
        Grant.named("", "secrets", List.of(certificate()), "patch"),
        Grant.named("", "pods/portforward", pods, "get, create")
            .because("Diagnoses and restarts the pods. The names cover every size of the set."),
        Grant.named("", "pods/log", pods, "get"),
        Grant.named("", "pods", pods, "delete"),
        Grant.named("", "persistentvolumeclaims", pvcs(), rebuilds ? "patch, delete" : "patch"));
    if (rebuilds) {
      grants.add(
          Grant.all("", "persistentvolumeclaims", "create")
              .because("Before a rebuild, a dry run checks that a new PVC would be accepted."));
    }
    if (policy.spread()) {
      grants.add(
          Grant.all("", "pods", "create")
              .because(
                  "Before a member moves, short-lived placeholders test for room and keep it off crowded nodes."));
      grants.add(Grant.named("", "pods", placeholders(), "delete"));
    }
    return grants;
  }

  private Stream<JsonNode> routers() {
    if (!set.is(ClusterRole.CONFIG)) {
      return Stream.empty();
    }
    List<JsonNode> declared =
        bundle
            .clusterOf(set)
            .filter(it -> it.is(ClusterRole.ROUTER))
            .map(it -> it.item().tree())
            .toList();
    return declared.isEmpty()
        ? Stream.of(Meta.create("apps/v1", "StatefulSet", "", set.deploymentName() + "-router"))
        : declared.stream();
  }

  private List<String> configMaps() {
    return sorted(Stream.of(set.addedName()), referenced(Kind.CONFIG_MAP));
  }

  /**
   * The default names are included, so that the Role stays valid after {@code tls on} and {@code
   * auth on}.
   */
  private List<String> secrets() {
    String target = set.deploymentName();
    return sorted(
        Stream.of(target + "-auth", target + "-ca", target + "-tls"), referenced(Kind.SECRET));
  }

  private String certificate() {
    return set.template()
        .serverFile("--tlsCertificateKeyFile", "--sslPEMKeyFile")
        .map(SecretEntry::secret)
        .orElse(set.deploymentName() + "-tls");
  }

  /**
   * What mongod and the sidecar use. The credentials of backups and registries are not among it.
   */
  private Stream<String> referenced(Kind kind) {
    ArrayNode parts = Json.array();
    for (Container container : set.template().allContainers()) {
      if (container.isSidecar()
          || (!container.isBackup() && container.image().equals(set.mongod().image()))) {
        parts.add(container.tree());
        container.volumeNames().forEach(name -> set.template().volume(name).ifPresent(parts::add));
      }
    }
    return new PodReferences(parts)
        .all()
        .filter(it -> it.kind() == kind)
        .map(PodReferences.Reference::name);
  }

  private static List<String> sorted(Stream<String> some, Stream<String> others) {
    return Stream.concat(some, others).distinct().sorted().toList();
  }

  private List<String> pvcs() {
    List<String> pods = Grant.pods(set.item().tree());
    return set.pvcs().stream()
        .flatMap(pvc -> pods.stream().map(pod -> Json.name(pvc) + "-" + pod))
        .toList();
  }

  private List<String> placeholders() {
    return IntStream.range(0, PLACEHOLDER_PODS)
        .mapToObj(it -> set.name() + "-spread-" + it)
        .toList();
  }
}
