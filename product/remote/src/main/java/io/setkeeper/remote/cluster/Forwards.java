package io.setkeeper.remote.cluster;

import io.fabric8.kubernetes.client.http.WebSocketHandshakeException;
import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.observe.AddressResolver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The connections to the pods' mongods through the API server's port-forward. Each pod has a local
 * port, which stays open until this object is closed. A pod that is created again under the same
 * name is behind the same port.
 */
public final class Forwards implements AddressResolver, AutoCloseable {
  /** The remedy if port-forward is not allowed. */
  public static final String REMEDY =
      "Ask for a Role with the rule {apiGroups: [\"\"], resources: [pods/portforward], verbs: [get,"
          + " create]}";

  private final Kube kube;
  private final String namespace;
  private final Map<String, Forward> open = new ConcurrentHashMap<>();

  /**
   * Creates the object. It opens no port yet.
   *
   * @param kube is not closed before this object
   */
  public Forwards(Kube kube, String namespace) {
    this.kube = kube;
    this.namespace = namespace;
  }

  @Override
  public Optional<HostPort> to(Pod pod) {
    return pod.running() ? Optional.of(to(pod.name(), pod.clusterHost().port())) : Optional.empty();
  }

  /** The local address that forwards to a pod's port. The pod need not exist. */
  public HostPort to(String pod, int port) {
    Forward forward =
        open.computeIfAbsent(
            pod,
            name -> {
              try {
                return Forward.open(
                    kube.client().pods().inNamespace(namespace).withName(name), port);
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
    return new HostPort(
        forward.address().getAddress().getHostAddress(), forward.address().getPort());
  }

  /**
   * The timeouts for distant mongods. The API server, the node and its helpers first have to open
   * each connection, and polling saves one for each mongod.
   */
  @Override
  public Timeouts timeouts() {
    return Timeouts.FAR.polledEvery(Duration.ofSeconds(1));
  }

  @Override
  public Mongod.Unknown failure(Pod pod, Mongod.Unknown why) {
    return failure(pod.name(), why);
  }

  /** The reason why a pod's server other than mongod or mongos did not answer. */
  public String failure(String pod, String why) {
    return failure(pod, new Mongod.Unknown(why, false)).why();
  }

  /** The reason why a pod did not answer. */
  public Mongod.Unknown failure(String pod, Mongod.Unknown probe) {
    // An aborted handshake can also reset the forwarded connection, which is only its effect.
    Optional<String> own = error(pod).filter(_ -> !probe.access().isLasting()).map(this::message);
    return new Mongod.Unknown(
        "through the API server's port-forward: " + own.orElse(probe.why()),
        probe.refused(),
        own.isPresent() ? AccessFailure.NONE : probe.access());
  }

  /**
   * The way to those pods to which the API server refuses to forward: their own addresses. It is
   * not for a mongod that is only slow or down, because outside the cluster the address may be
   * another machine's.
   */
  AddressResolver bypass() {
    return pod -> error(pod.name()).filter(it -> code(it) != 0).flatMap(_ -> POD_ADDRESS.to(pod));
  }

  /** Waits for an API server that is unavailable, and returns whether it was so a moment ago. */
  boolean wereInterrupted() {
    if (kube.outage().isRiddenOut()) {
      try {
        var _ = kube.findAt("/version");
      } catch (ApiException stillUnavailable) {
        return false;
      }
    }
    return kube.outage().isRecent();
  }

  /** Whether connections to a pod were begun, and none has failed. */
  boolean isOpen(String pod) {
    return open.containsKey(pod) && error(pod).isEmpty();
  }

  private Optional<Throwable> error(String pod) {
    return Optional.ofNullable(open.get(pod)).flatMap(Forward::failure);
  }

  /** The reason why port-forward is not allowed, if the API server has denied it. */
  public Optional<String> denial() {
    return open.values().stream()
        .flatMap(forward -> forward.failure().stream())
        .filter(failure -> code(failure) == HttpURLConnection.HTTP_FORBIDDEN)
        .filter(_ -> !kube.outage().isRecent())
        .map(this::message)
        .findFirst();
  }

  private String message(Throwable thrown) {
    return switch (code(thrown)) {
      case 0 ->
          simplified(
              Objects.requireNonNullElse(root(thrown).getMessage(), root(thrown).toString()));
      case HttpURLConnection.HTTP_FORBIDDEN ->
          "your Kubernetes user may not create pods/portforward in namespace %s"
              .formatted(namespace);
      case HttpURLConnection.HTTP_NOT_FOUND ->
          "the API server has no such pod, or does not support port-forward";
      default -> "the API server answered with status " + code(thrown);
    };
  }

  /**
   * Simplifies the node's message for a refused connection, which names namespaces and containers.
   */
  private static String simplified(String message) {
    return message.contains("error forwarding port") && message.contains("refused")
        ? "nothing listens on the pod's port (connection refused)"
        : message;
  }

  /** The HTTP status with which a connection was refused; 0 if there was none. */
  private static int code(Throwable thrown) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof WebSocketHandshakeException handshake) {
        return handshake.getResponse().code();
      }
    }
    return 0;
  }

  private static Throwable root(Throwable thrown) {
    Throwable root = thrown;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root;
  }

  @Override
  public void close() {
    for (Forward forward : open.values()) {
      try {
        forward.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
