package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A StatefulSet and its pods, read once with the sidecar's permissions. */
public record StatefulSetAndPods(StatefulSetObject statefulSet, List<PodObject> pods) {
  /**
   * Reads them; empty if the StatefulSet does not exist.
   *
   * @throws IOException if a request fails; the message has the remedy
   */
  public static Optional<StatefulSetAndPods> read(
      KubernetesClient client, String namespace, String name) throws IOException {
    NamespacedApi api = new NamespacedApi(client, namespace);
    try {
      Optional<StatefulSetObject> set =
          api.get(Kind.STATEFUL_SET, name).map(StatefulSetObject::new);
      if (set.isEmpty()) {
        return Optional.empty();
      }
      Selection pods = Selection.pods(name, set.get().selector());
      return Optional.of(
          new StatefulSetAndPods(set.get(), api.list(pods).stream().map(PodObject::new).toList()));
    } catch (ApiException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Whether the state ConfigMap says that the StatefulSet is a standby, which has no primary. */
  public static boolean isStandby(KubernetesClient client, String namespace, String name)
      throws IOException {
    try {
      return new NamespacedApi(client, namespace)
          .get(Kind.CONFIG_MAP, DeclaredSet.recordName(name))
          .flatMap(it -> Situation.of(StateConfigMaps.read(it)).joinAs(SiteRole.STANDBY))
          .filter(Join::isPassive)
          .isPresent();
    } catch (ApiException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
