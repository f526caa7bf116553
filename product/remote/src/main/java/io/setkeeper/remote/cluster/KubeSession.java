package io.setkeeper.remote.cluster;

import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An open client of an API server, with the namespace that a command works in.
 *
 * @param namespace the given namespace, or else the default
 */
public record KubeSession(Kube kube, RuntimeTarget runtime, String namespace)
    implements AutoCloseable {
  /** Work that needs an API server. */
  @FunctionalInterface
  public interface Work<T> {
    T with(KubeSession session) throws InterruptedException;
  }

  /** Opens a client of a context's Kubernetes cluster. */
  public static KubeSession open(KubeContext context, String namespace) {
    Kube kube = context.open();
    return new KubeSession(
        kube, new KubernetesTarget(context, Optional.of(new SidecarSecrets(kube))), namespace);
  }

  /**
   * Does the work with this client.
   *
   * @param permissions those that the work needs, for the message if one is missing
   * @throws CommandException if the API server refuses a request
   */
  public <T> T run(String permissions, Work<T> work) throws InterruptedException {
    try {
      return work.with(this);
    } catch (ApiException e) {
      throw runtime.refusal(e, permissions);
    }
  }

  /**
   * Makes requests wait for an unavailable API server. The consumer gets a line for each outage.
   */
  public void rideOutOutages(Consumer<String> notices) {
    kube.outage().rideOut(notices);
  }

  /** Deletes the pod that an argument such as {@code pod/mongo-0} names, and returns it. */
  public Ref deletePod(String argument) {
    Ref pod = ObjectArgument.parse(argument, Kind.POD, namespace);
    ObjectArgument.require(kube, pod);
    kube.delete(pod);
    return pod;
  }

  @Override
  public void close() {
    kube.close();
  }
}
