package io.setkeeper.observe;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.reconcile.Horizons;
import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.kubernetes.ClusterReader;
import io.setkeeper.kubernetes.ClusterView;
import io.setkeeper.kubernetes.SetScopes;
import io.setkeeper.kubernetes.UserReport;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.Timeouts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A reader of a replica set's state from outside its pods. It reads everything from the API server
 * and probes the mongod of every pod. It writes nothing.
 */
public final class RemoteSnapshotReader implements AutoCloseable {
  private final ClusterReader cluster;
  private final Map<Timeouts, Mongods> mongods;
  private final List<AddressResolver> resolvers;

  /** The host name in the certificate of the mongod at each address: its member's name. */
  private final Map<HostPort, String> names = new ConcurrentHashMap<>();

  private RemoteSnapshotReader(
      ClusterReader cluster, MongodAccess access, List<AddressResolver> resolvers) {
    this.cluster = cluster;
    this.resolvers = List.copyOf(resolvers);
    this.mongods =
        resolvers.stream()
            .map(AddressResolver::timeouts)
            .distinct()
            .collect(Collectors.toMap(Function.identity(), timeouts -> open(access, timeouts)));
  }

  private Mongods open(MongodAccess access, Timeouts timeouts) {
    return new Mongods(access, timeouts, at -> names.getOrDefault(at, at.host()), () -> {});
  }

  /**
   * Opens a reader for a StatefulSet. Empty if there is no such StatefulSet. The caller closes the
   * client.
   *
   * @param access authentication and TLS for the mongods
   * @param resolvers the ways to reach the pods' mongods, tried in this order until one answers
   * @throws IllegalStateException if the API server refuses the request or does not answer; the
   *     message has the reason
   * @throws IllegalArgumentException if a file of the access is invalid; the message names the file
   */
  public static Optional<RemoteSnapshotReader> open(
      KubernetesClient client,
      String namespace,
      String statefulSet,
      MongodAccess access,
      List<AddressResolver> resolvers) {
    return SetScopes.of(client, namespace, statefulSet)
        .map(scope ->
            new RemoteSnapshotReader(ClusterReader.withoutNodes(client, scope), access, resolvers));
  }

  /**
   * Reads one snapshot. Its {@code self} is the pod whose mongod is the writable primary, so a
   * decision on the snapshot is the decision of the sidecar that may change the set. Without a
   * primary, it is the pod with the lowest ordinal, or "" if there are no pods.
   */
  public Snapshot snapshot() {
    ClusterView view = cluster.read();
    Map<String, Mongod> answers = ParallelProbes.ask(view.pods(), this::ask);
    Snapshot read =
        new Snapshot(
            self(view.pods(), answers),
            view.statefulSet(),
            view.pods(),
            view.pvcs(),
            view.record(),
            view.lease(),
            ExitedMongods.explained(answers, view.ends()));
    return Horizons.withProtections(
        read.withUsers(UserReport.view(read, view.users())), pod -> send(pod, Mongods::protection));
  }

  /**
   * Sends something to the mongod of one pod, by each way that leads there until there is an
   * answer.
   *
   * @param request returns empty if there was no answer
   */
  public <T> Optional<T> send(Pod pod, BiFunction<Mongods, HostPort, Optional<T>> request) {
    for (AddressResolver resolver : resolvers) {
      Optional<HostPort> address = resolver.to(pod);
      address.ifPresent(at -> names.put(at, pod.clusterHost().host()));
      Optional<T> answer = address.flatMap(at -> request.apply(askBy(resolver), at));
      if (answer.isPresent()) {
        return answer;
      }
    }
    return Optional.empty();
  }

  /** Whether a mongod requires authentication, and this reader has no credentials. */
  public boolean lacksCredentials() {
    return mongods.values().stream().anyMatch(Mongods::lacksCredentials);
  }

  /**
   * The mongod's state from the first resolver that gets an answer, or else the errors of all of
   * them.
   */
  private Mongod ask(Pod pod) {
    Optional<Mongod.Unknown> unanswered = Optional.empty();
    for (AddressResolver resolver : resolvers) {
      Optional<HostPort> address = resolver.to(pod);
      if (address.isEmpty()) {
        continue;
      }
      names.put(address.get(), pod.clusterHost().host());
      Mongod answer = askBy(resolver).ask(address.get());
      if (!(answer instanceof Mongod.Unknown unknown)) {
        return answer;
      }
      Mongod.Unknown failure = resolver.failure(pod, unknown);
      unanswered = Optional.of(unanswered.map(before -> both(before, failure)).orElse(failure));
    }
    return unanswered.orElseGet(ParallelProbes::withoutAddress);
  }

  private static Mongod.Unknown both(Mongod.Unknown first, Mongod.Unknown second) {
    return new Mongod.Unknown(
        first.why() + "; " + second.why(),
        second.refused(),
        second.access() == AccessFailure.NONE ? first.access() : second.access());
  }

  private Mongods askBy(AddressResolver resolver) {
    return Objects.requireNonNull(mongods.get(resolver.timeouts()));
  }

  @Override
  public void close() {
    mongods.values().forEach(Mongods::close);
  }

  private static String self(List<Pod> pods, Map<String, Mongod> answers) {
    return pods.stream()
        .filter(pod -> answers.get(pod.name()) instanceof Mongod.InSet in && in.writable())
        .findFirst()
        .or(() -> pods.stream().findFirst())
        .map(Pod::name)
        .orElse("");
  }
}
