package io.setkeeper.manifests.rule;

import io.setkeeper.core.maintenance.MaintenancePolicy;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rule that gives the {@link MaintenanceCronJob} its permissions on one replica set. Each shard
 * has its own Role, which is added and removed with it. That of the config servers covers the
 * routers.
 */
public final class MaintenancePermissions implements Rule.OfSet {
  private static final String WHY = "what the maintenance CronJob may do with this set";
  private static final int PLACEHOLDER_PODS = 9;

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    if (!MaintenanceAnnotations.isScheduled(set.item().tree())) {
      return Stream.empty();
    }
    String name = MaintenanceCronJob.nameFor(set.name());
    return Stream.of(
            MaintenanceCronJob.add(
                "Role",
                name,
                set,
                bundle,
                () ->
                    MaintenanceCronJob.head(Permissions.RBAC, "Role", name, set)
                        + rules(set, bundle),
                WHY),
            MaintenanceCronJob.add(
                "RoleBinding",
                name,
                set,
                bundle,
                () ->
                    MaintenanceCronJob.head(Permissions.RBAC, "RoleBinding", name, set)
                        + Permissions.grant(name, MaintenanceCronJob.name(set), set, options),
                "it grants the Role to the CronJob's ServiceAccount"),
            role(set, bundle)
                .filter(it -> !grants(it.tree()).equals(needed(set, bundle)))
                .map(it ->
                    new Step(
                        it,
                        Permissions.replaceRules(it, rules(set, bundle)),
                        "names the set's current objects",
                        WHY))
                .stream())
        .flatMap(steps -> steps);
  }

  /** The set's Role for maintenance, if it is in the files. */
  public static Optional<Item> role(DeclaredSet set, Bundle bundle) {
    return MaintenanceCronJob.find("Role", MaintenanceCronJob.nameFor(set.name()), set, bundle);
  }

  /** The first permission that this Role lacks, such as {@code get secrets shop-tls}. */
  public static Optional<String> firstMissing(Item role, DeclaredSet set, Bundle bundle) {
    Set<String> granted = grants(role.tree());
    return needed(set, bundle).stream().filter(it -> !granted.contains(it)).findFirst();
  }

  private static Set<String> needed(DeclaredSet set, Bundle bundle) {
    return grants(ParsedFile.of("", rules(set, bundle)).trees().getFirst());
  }

  private static Set<String> grants(JsonNode role) {
    Set<String> grants = new LinkedHashSet<>();
    for (ObjectNode rule : Fields.objects(role, "rules")) {
      List<String> names = Fields.texts(rule, "resourceNames");
      for (String verb : Fields.texts(rule, "verbs")) {
        for (String resource : Fields.texts(rule, "resources")) {
          String grant = verb + " " + resource;
          grants.addAll(
              names.isEmpty()
                  ? List.of(grant)
                  : names.stream().map(it -> grant + " " + it).toList());
        }
      }
    }
    return grants;
  }

  private static String rules(DeclaredSet set, Bundle bundle) {
    List<JsonNode> sets =
        Stream.concat(Stream.of(set.item().tree()), routers(set, bundle)).toList();
    List<String> pods = sets.stream().flatMap(it -> ResourceNames.pods(it).stream()).toList();
    MaintenancePolicy policy = MaintenanceAnnotations.policy(set.item().tree());
    return """
    rules:
    # Kubernetes can't restrict `list` and `create` to a set.
    - apiGroups: [apps]
      resources: [statefulsets]
      verbs: [get, list]
    - apiGroups: [""]
      resources: [pods, persistentvolumeclaims, services]
      verbs: [get, list]
    - apiGroups: [""]
      resources: [events]
      verbs: [get, list, create, patch]
    # Records each run, and the progress of its operations.
    """
        + ResourceNames.item(
            "apps", "statefulsets", sets.stream().map(Json::name).toList(), "patch")
        + ResourceNames.item(
            "coordination.k8s.io", "leases", List.of(set.addedName()), "get, update")
        + ResourceNames.item("", "configmaps", configMaps(set), "get")
        + "# Authenticates to the members, and renews their certificate.\n"
        + secretRules(set)
        + "# Diagnoses and restarts the pods. The names cover every size of the set.\n"
        + ResourceNames.item("", "pods/portforward", pods, "get, create")
        + ResourceNames.item("", "pods/log", pods, "get")
        + ResourceNames.item("", "pods", pods, "delete")
        + volumeRules(set, policy)
        + (policy.spread() ? placeholderRules(set) : "");
  }

  private static Stream<JsonNode> routers(DeclaredSet set, Bundle bundle) {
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

  private static List<String> configMaps(DeclaredSet set) {
    return sorted(Stream.of(set.addedName()), referenced(set, Kind.CONFIG_MAP));
  }

  /**
   * The default names are included, so that the Role stays valid after {@code tls on} and {@code
   * auth on}.
   */
  private static String secretRules(DeclaredSet set) {
    String target = set.deploymentName();
    Stream<String> usual = Stream.of(target + "-auth", target + "-ca", target + "-tls");
    String certificate =
        set.template()
            .serverFile("--tlsCertificateKeyFile", "--sslPEMKeyFile")
            .map(SecretEntry::secret)
            .orElse(target + "-tls");
    return ResourceNames.item("", "secrets", sorted(usual, referenced(set, Kind.SECRET)), "get")
        + ResourceNames.item("", "secrets", List.of(certificate), "patch");
  }

  /**
   * What mongod and the sidecar use. The credentials of backups and registries are not among it.
   */
  private static Stream<String> referenced(DeclaredSet set, Kind kind) {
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

  private static String volumeRules(DeclaredSet set, MaintenancePolicy policy) {
    List<String> pvcs =
        set.pvcs().stream()
            .flatMap(pvc ->
                ResourceNames.pods(set.item().tree()).stream()
                    .map(pod -> Json.name(pvc) + "-" + pod))
            .toList();
    if (!policy.rebuild() && !policy.spread()) {
      return ResourceNames.item("", "persistentvolumeclaims", pvcs, "patch");
    }
    return ResourceNames.item("", "persistentvolumeclaims", pvcs, "patch, delete")
        + """
        # Before a rebuild, a dry run checks that a new PVC would be accepted.
        - apiGroups: [""]
          resources: [persistentvolumeclaims]
          verbs: [create]
        """;
  }

  private static String placeholderRules(DeclaredSet set) {
    return """
    # Before a member moves, short-lived placeholders test for room and keep it off crowded nodes.
    - apiGroups: [""]
      resources: [pods]
      verbs: [create]
    """
        + ResourceNames.item("", "pods", placeholders(set), "delete");
  }

  private static List<String> placeholders(DeclaredSet set) {
    return IntStream.range(0, PLACEHOLDER_PODS)
        .mapToObj(it -> set.name() + "-spread-" + it)
        .toList();
  }
}
