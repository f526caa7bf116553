package io.setkeeper.manifests.model;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The kinds of Kubernetes objects that Setkeeper knows, as API discovery describes them. */
public enum Kind {
  NAMESPACE("v1", "Namespace", "namespaces", "ns"),
  NODE("v1", "Node", "nodes", "no"),
  POD("v1", "Pod", "pods", "po"),
  SERVICE("v1", "Service", "services", "svc"),
  ENDPOINTS("v1", "Endpoints", "endpoints", "ep"),
  CONFIG_MAP("v1", "ConfigMap", "configmaps", "cm"),
  SECRET("v1", "Secret", "secrets", ""),
  SERVICE_ACCOUNT("v1", "ServiceAccount", "serviceaccounts", "sa"),
  PERSISTENT_VOLUME("v1", "PersistentVolume", "persistentvolumes", "pv"),
  PERSISTENT_VOLUME_CLAIM("v1", "PersistentVolumeClaim", "persistentvolumeclaims", "pvc"),
  EVENT("v1", "Event", "events", "ev"),
  STATEFUL_SET("apps/v1", "StatefulSet", "statefulsets", "sts"),
  CONTROLLER_REVISION("apps/v1", "ControllerRevision", "controllerrevisions", ""),
  CRON_JOB("batch/v1", "CronJob", "cronjobs", "cj"),
  STORAGE_CLASS("storage.k8s.io/v1", "StorageClass", "storageclasses", "sc"),
  LEASE("coordination.k8s.io/v1", "Lease", "leases", ""),
  ROLE("rbac.authorization.k8s.io/v1", "Role", "roles", ""),
  ROLE_BINDING("rbac.authorization.k8s.io/v1", "RoleBinding", "rolebindings", ""),
  CLUSTER_ROLE("rbac.authorization.k8s.io/v1", "ClusterRole", "clusterroles", ""),
  CLUSTER_ROLE_BINDING(
      "rbac.authorization.k8s.io/v1", "ClusterRoleBinding", "clusterrolebindings", ""),
  POD_DISRUPTION_BUDGET("policy/v1", "PodDisruptionBudget", "poddisruptionbudgets", "pdb"),
  NETWORK_POLICY("networking.k8s.io/v1", "NetworkPolicy", "networkpolicies", "netpol"),
  ENDPOINT_SLICE("discovery.k8s.io/v1", "EndpointSlice", "endpointslices", "");

  /** The kinds that controllers create. The manifests of a replica set don't have them. */
  private static final Set<Kind> GENERATED =
      EnumSet.of(NODE, POD, ENDPOINTS, EVENT, CONTROLLER_REVISION, LEASE, ENDPOINT_SLICE);

  private final String apiVersion;
  private final String kind;
  private final String plural;
  private final String shortName;

  Kind(String apiVersion, String kind, String plural, String shortName) {
    this.apiVersion = apiVersion;
    this.kind = kind;
    this.plural = plural;
    this.shortName = shortName;
  }

  /** The kind that an object names in its field {@code kind}. */
  public static Optional<Kind> named(String kind) {
    return Arrays.stream(values()).filter(known -> known.kind.equals(kind)).findFirst();
  }

  /** The name in an object's field {@code kind}, such as {@code StatefulSet}. */
  public String kind() {
    return kind;
  }

  /** The current group and version, such as {@code apps/v1}. */
  public String apiVersion() {
    return apiVersion;
  }

  /** The current version, and then the former one that the recipe's manifests use. */
  public List<String> apiVersions() {
    return group().equals("apps") ? List.of(apiVersion, "apps/v1beta1") : List.of(apiVersion);
  }

  /** The API group; empty for the core group. */
  public String group() {
    return apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
  }

  /** The current version, without the group. */
  public String version() {
    return apiVersion.substring(apiVersion.indexOf('/') + 1);
  }

  public String plural() {
    return plural;
  }

  public String singular() {
    return kind.toLowerCase(Locale.ROOT);
  }

  public List<String> shortNames() {
    return shortName.isEmpty() ? List.of() : List.of(shortName);
  }

  /** Whether the objects are in a namespace. Others belong to the cluster. */
  public boolean namespaced() {
    return switch (this) {
      case NAMESPACE, NODE, PERSISTENT_VOLUME, STORAGE_CLASS, CLUSTER_ROLE, CLUSTER_ROLE_BINDING ->
          false;
      default -> true;
    };
  }

  /** The name of the resource, such as {@code statefulsets.apps}. */
  public String resource() {
    return group().isEmpty() ? plural : plural + "." + group();
  }

  /** The rule of a Role that allows some verbs, as YAML. */
  public String rule(String verbs) {
    return "{apiGroups: [\"%s\"], resources: [%s], verbs: [%s]}".formatted(group(), plural, verbs);
  }

  /** The path of the objects, in a namespace if they have one, below the API server's address. */
  public String path(String namespace) {
    String in = namespaced() ? "/namespaces/" + namespace : "";
    return "%s/%s%s/%s".formatted(group().isEmpty() ? "api" : "apis", apiVersion, in, plural);
  }

  /** Whether a kind is one that the manifests of a replica set have. */
  static boolean isWritten(String kind) {
    return named(kind).filter(known -> !GENERATED.contains(known)).isPresent();
  }

  /**
   * The known kind that a mistyped one stands for: up to two letters are wrong, or one in a short
   * name. Capitals do not count.
   */
  static Optional<String> meant(String typed) {
    return named(typed).isPresent()
        ? Optional.empty()
        : Arrays.stream(values())
            .map(Kind::kind)
            .filter(Kind::isWritten)
            .filter(kind ->
                Spelling.distance(simple(typed), simple(kind)) <= (kind.length() > 5 ? 2 : 1))
            .findFirst();
  }

  private static String simple(String kind) {
    return Normalizer.normalize(kind, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
  }
}
