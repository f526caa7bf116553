package io.setkeeper.cli.option;

/**
 * The permissions that the commands need in a cluster. A command prints them when RBAC denies a
 * request.
 */
public final class KubernetesPermissions {
  /** The help text on how a command chooses between the sandbox and a cluster. */
  public static final String WHICH_CLUSTER =
      "Works on the sandbox by default. For a Kubernetes cluster, set --context or --kubeconfig; as"
          + " a kubectl plugin it works on the current context's cluster.";

  /** The same for a command that changes nothing. */
  public static final String WHICH_CLUSTER_TO_READ =
      "Works on the sandbox if one runs, and otherwise on the cluster of the kubeconfig's current"
          + " context. --state names a sandbox; --context and --kubeconfig name a cluster.";

  public static final String TO_CONNECT =
      "get and list on statefulsets.apps, list and watch on pods, and get and create on"
          + " pods/portforward";

  public static final String TO_READ =
      "get and list on statefulsets.apps, pods, persistentvolumeclaims and configmaps, get on"
          + " leases.coordination.k8s.io, and get and create on pods/portforward";

  public static final String TO_ADVISE = "get on pods/log, " + TO_READ;

  public static final String TO_VIEW =
      "get and list on statefulsets.apps and pods, and get on leases.coordination.k8s.io";

  public static final String TO_READ_ALL =
      "list on statefulsets.apps in all namespaces, which a ClusterRoleBinding gives. Without it,"
          + " name one namespace in place of -A: -n NAMESPACE";

  public static final String TO_READ_HISTORY =
      "list on statefulsets.apps and pods, and get on leases.coordination.k8s.io";

  public static final String TO_ADD_A_SHARD =
      "list on statefulsets.apps, persistentvolumeclaims and configmaps";

  public static final String TO_SCALE =
      "get on statefulsets.apps, get and update on statefulsets.apps/scale; after maintain has"
          + " expanded the volumes, also get and create on persistentvolumeclaims";
  public static final String TO_UPGRADE =
      "patch on statefulsets.apps, get, list and delete on pods, list on persistentvolumeclaims,"
          + " get on configmaps and leases.coordination.k8s.io, and get and create on"
          + " pods/portforward";

  public static final String TO_SWITCH_TLS = TO_UPGRADE + ", get on secrets, and get on pods/log";
  public static final String TO_GET_A_CERTIFICATE =
      TO_SWITCH_TLS
          + "; for a new certificate also create on secrets, or get and create on"
          + " certificates.cert-manager.io and issuers.cert-manager.io";

  public static final String TO_CHANGE_AUTH = "get and create on secrets, " + TO_UPGRADE;
  public static final String TO_CHANGE_REPOSITORY =
      "get on secrets, create on secrets for a random password, " + TO_UPGRADE;
  public static final String TO_ROTATE = "get and patch on secrets, " + TO_UPGRADE;

  public static final String TO_DRAIN = "patch on statefulsets.apps, " + TO_READ;
  public static final String TO_CHANGE_SITES = TO_DRAIN;
  public static final String TO_MIGRATE =
      "get and delete on networkpolicies for --finish, " + TO_DRAIN;

  public static final String TO_SHARD =
      "get, list and create on statefulsets.apps, services, serviceaccounts, roles,"
          + " rolebindings, poddisruptionbudgets and networkpolicies, the sidecar's own"
          + " permissions, "
          + TO_ROTATE;
  public static final String TO_RESIZE =
      "get, list, create, patch and delete on statefulsets.apps, configmaps and"
          + " persistentvolumeclaims, get, list and delete on pods, get on"
          + " leases.coordination.k8s.io, and get and create on pods/portforward";

  public static final String TO_REPLACE =
      "get, list and patch on statefulsets.apps, get, list, create, patch and delete on"
          + " persistentvolumeclaims, get, list and delete on pods, get on configmaps and"
          + " leases.coordination.k8s.io, and get and create on pods/portforward";

  public static final String TO_SPREAD = "create on pods, list on events, " + TO_REPLACE;

  private static final String TO_COPY =
      "get, create and delete on namespaces; in the set's namespace get and list on"
          + " statefulsets.apps, services, configmaps, secrets, serviceaccounts, roles,"
          + " rolebindings, networkpolicies and pods, and list on persistentvolumeclaims; and in"
          + " the new one get and create on all of these except pods and PVCs (with --into also"
          + " list and delete, and delete on persistentvolumeclaims), get on pods and pods/log, ";

  public static final String TO_RESTORE =
      TO_COPY + "get, list and create on poddisruptionbudgets.policy, " + TO_READ;
  public static final String TO_RESTORE_AND_CONNECT = TO_COPY + TO_CONNECT;

  public static final String TO_RESTORE_IN_PLACE =
      "get and patch on persistentvolumes; create, patch and delete on persistentvolumeclaims,"
          + " configmaps and statefulsets.apps, get and update on"
          + " statefulsets.apps/scale, list and create on networkpolicies, delete on pods, get on"
          + " pods/log and secrets, with --from create and delete on secrets, "
          + TO_READ;

  public static final String TO_REQUEST_A_BACKUP =
      "get, list and patch on statefulsets.apps, and list on pods";
  public static final String TO_SEARCH_THE_OPLOG =
      "get and list on statefulsets.apps, list on pods, get on secrets, and get and create on"
          + " pods/portforward";

  public static final String TO_DELETE = "get and delete on pods";
  public static final String TO_READ_LOGS = "get on pods and pods/log";
  public static final String TO_NAME_MEMBERS = "list on statefulsets.apps and pods";

  private KubernetesPermissions() {}
}
