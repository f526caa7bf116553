package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.state.Pod;
import io.setkeeper.manifests.model.Kind;
import java.util.List;
import java.util.Optional;

/**
 * The cached pods of a StatefulSet, which a watch keeps up to date. If the watch breaks, it is
 * opened again, as often as necessary.
 */
public final class PodInformer implements AutoCloseable {
  private final SetScope scope;
  private final Informer pods;

  private PodInformer(SetScope scope, Informer pods) {
    this.scope = scope;
    this.pods = pods;
  }

  /**
   * Opens the watch. Its pods arrive later. Empty if there is no such StatefulSet.
   *
   * @param onChange called from any thread when something changed
   * @throws IllegalStateException if the API server refuses the request or does not answer; the
   *     message has the reason
   */
  public static Optional<PodInformer> open(
      KubernetesClient client, String namespace, String statefulSet, Runnable onChange) {
    return SetScopes.read(client, namespace, statefulSet)
        .map(object -> {
          NamespacedApi api = new NamespacedApi(client, namespace);
          Selection selection = Selection.pods(statefulSet, object.selector());
          Informer pods =
              new Informer(Kind.POD, api, api.informer(selection), System::nanoTime, onChange);
          pods.start();
          return new PodInformer(SetScopes.scope(object, namespace), pods);
        });
  }

  /** The pods; empty until the first list has arrived. */
  public Optional<List<Pod>> pods() {
    return pods.synced()
        ? Optional.of(StateMapper.pods(pods.objects(), scope, _ -> Optional.empty()))
        : Optional.empty();
  }

  /** Why the watch does not follow the API server now; empty while it does. */
  public Optional<String> trouble() {
    return pods.trouble();
  }

  @Override
  public void close() {
    pods.close();
  }
}
