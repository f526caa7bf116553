package io.setkeeper.manifests.pod;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The ServiceAccount's token as an explicit volume. Kubernetes would mount it in every container,
 * although neither mongod nor the backup process uses the API server.
 */
public final class ServiceAccountToken {
  public static final String AUTOMOUNT = "automountServiceAccountToken";

  /** The ConfigMap with the API server's CA. Kubernetes publishes it in every namespace. */
  static final String ROOT_CA = "kube-root-ca.crt";

  private static final String VOLUME = "keeper-token";
  private static final String DIRECTORY = "/var/run/secrets/kubernetes.io/serviceaccount";

  /** The same as in the volume that Kubernetes would add. */
  private static final String PROJECTION =
      """
      {"sources": [
        {"serviceAccountToken": {"path": "token", "expirationSeconds": 3607}},
        {"configMap": {"name": "%s", "items": [{"key": "ca.crt", "path": "ca.crt"}]}},
        {"downwardAPI": {"items": [{"path": "namespace", "fieldRef": {"fieldPath": "metadata.namespace"}}]}}]}
      """
          .formatted(ROOT_CA);

  private static final Pattern API_CLIENT =
      Pattern.compile("kubectl|kubernetes\\.io/serviceaccount");

  private ServiceAccountToken() {}

  /** Whether an entry of a container's mounts provides the token. */
  public static boolean isMount(JsonNode mount) {
    return Json.text(mount, "mountPath").replaceFirst("/$", "").equals(DIRECTORY);
  }

  /** Whether this is the volume that {@link #restrict} adds. */
  public static boolean isVolume(JsonNode volume) {
    return Json.text(volume, "name").equals(VOLUME);
  }

  /**
   * Whether all containers get the token by default. An explicit {@code true} is a user's choice.
   */
  public static boolean isInEveryContainer(PodTemplate pod) {
    return !pod.sidecars().isEmpty() && Json.text(pod.spec(), AUTOMOUNT).isEmpty();
  }

  /** Whether the sidecar gets no token. */
  public static boolean isMissing(PodTemplate pod) {
    return Json.text(pod.spec(), AUTOMOUNT).equals("false")
        && pod.sidecars().stream().limit(1).anyMatch(it -> !hasMount(it));
  }

  /**
   * Gives the token to the sidecar, and takes it from the containers that are known not to use it.
   * Other containers keep it.
   */
  public static void restrict(PodEditor editor) {
    PodTemplate pod = editor.pod();
    boolean hadToken = isInEveryContainer(pod);
    if (!hadToken && !isMissing(pod)) {
      return;
    }
    editor.spec().put(AUTOMOUNT, false);
    List<Container> users =
        pod.allContainers().stream()
            .filter(it -> !hasMount(it) && (it.isSidecar() || (hadToken && mayUse(pod, it))))
            .toList();
    // They come first in their lists, so the order does not depend on features that are added
    // later.
    for (Container user : users) {
      PodEditor.mounts(user.tree())
          .addBefore(_ -> true, PodEditor.readOnlyMount(VOLUME, DIRECTORY));
    }
    if (!users.isEmpty() && pod.volume(VOLUME).isEmpty()) {
      editor
          .volumes()
          .addBefore(_ -> true, PodEditor.named(VOLUME).set("projected", Json.parse(PROJECTION)));
    }
  }

  private static boolean hasMount(Container container) {
    return container.mounts().stream().anyMatch(ServiceAccountToken::isMount);
  }

  private static boolean mayUse(PodTemplate pod, Container container) {
    boolean isKnown =
        container.isBackup()
            || container.installsBackup()
            || pod.withServerImage().contains(container);
    return !isKnown || API_CLIENT.matcher(container.tree().toString()).find();
  }
}
