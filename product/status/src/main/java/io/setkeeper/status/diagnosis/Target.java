package io.setkeeper.status.diagnosis;

import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.remote.cluster.SetCredentials;
import io.setkeeper.system.Parallel;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * A pod whose mongod or mongos is to be checked.
 *
 * @param failure why it has not answered the last probe; empty if it has
 */
public record Target(
    Pod pod, Optional<Mongod.Unknown> failure, boolean checksPassword, Transport transport) {
  /** The way to the server in a pod. */
  public interface Transport {
    /** Sends a request, which returns empty if there was no answer. */
    <T> Optional<T> send(Pod pod, BiFunction<Mongods, HostPort, Optional<T>> request);

    /** The certificates that the server presents. */
    default Optional<CertificateText> certificate(Pod pod) {
      return send(pod, Mongods::servedChain);
    }
  }

  /** The pods of a replica set. */
  public static List<Target> of(Snapshot snapshot, Transport transport) {
    return snapshot.pods().stream()
        .map(pod -> of(pod, snapshot.mongod(pod.name()), transport))
        .toList();
  }

  private static Target of(Pod pod, Mongod answer, Transport transport) {
    return new Target(
        pod,
        answer instanceof Mongod.Unknown unknown ? Optional.of(unknown) : Optional.empty(),
        answer instanceof Mongod.InSet in && in.writable(),
        transport);
  }

  Optional<AccessFailure.Kind> failedStep() {
    return failure.flatMap(AccessFailure::kindOf);
  }

  /**
   * Whether it accepts connections. Checks of any other server would only wait for their timeouts.
   */
  boolean isReachable() {
    return pod.running() && !pod.terminating() && (failure.isEmpty() || failedStep().isPresent());
  }

  /** Whether its container runs, but the server has not answered. */
  boolean isSilent() {
    return pod.running() && !pod.terminating() && !isReachable();
  }

  /**
   * Reads its certificate, and tries the credentials in its Secrets. A secondary may not have the
   * latest password yet.
   */
  Server check(PodTemplate spec, ObjectLookup objects) {
    boolean usesTls = spec.server().filter(it -> it.tlsMode().connectsWithTls()).isPresent();
    Optional<CertificateText> certificate = usesTls ? transport.certificate(pod) : Optional.empty();
    if (failedStep().equals(Optional.of(AccessFailure.Kind.TLS))) {
      return new Server(pod.name(), spec, failure.filter(_ -> usesTls), certificate, false, false);
    }
    if (spec.server().filter(it -> it.requiresAuth()).isEmpty()) {
      return new Server(pod.name(), spec, failure, certificate, false, false);
    }
    List<Credentials> user = user(spec, objects, checksPassword || failure.isPresent());
    return Parallel.both(
        () -> rejectsAll(user),
        () -> rejectsAll(keys(spec, objects)),
        (password, keyFile) ->
            new Server(
                pod.name(),
                spec,
                failure,
                certificate,
                password,
                keyFile,
                !password && lacksRole(user)));
  }

  private boolean lacksRole(List<Credentials> user) {
    return checksPassword
        && user.stream()
            .anyMatch(it ->
                transport
                    .send(
                        pod, (mongods, at) -> Optional.of(mongods.sidecarUser(at, it).lacksRole()))
                    .orElse(false));
  }

  /** The credentials that a diagnosis tries on a pod, in groups of which one each must work. */
  public static List<List<Credentials>> credentialsToCheck(
      PodTemplate spec, ContainerVariables.Sources sources, boolean isPrimary) {
    ObjectLookup objects = new ObjectLookup(sources);
    return spec.server().filter(it -> it.requiresAuth()).stream()
        .flatMap(_ -> Stream.of(user(spec, objects, isPrimary), keys(spec, objects)))
        .filter(it -> !it.isEmpty())
        .toList();
  }

  private static List<Credentials> user(PodTemplate spec, ObjectLookup objects, boolean isChecked) {
    return SetCredentials.of(spec, objects)
        .user()
        .filter(it -> it.canBeCreated() && isChecked)
        .stream()
        .toList();
  }

  private static List<Credentials> keys(PodTemplate spec, ObjectLookup objects) {
    return spec
        .serverFile("--keyFile")
        .filter(_ ->
            spec.server()
                .flatMap(it -> it.value("--clusterAuthMode"))
                .filter("x509"::equals)
                .isEmpty())
        .flatMap(objects::text)
        .stream()
        .flatMap(text -> MemberKeys.parse(text).keys().stream())
        .map(Credentials::ofMembers)
        .toList();
  }

  /** Only a rejection counts as an answer, so that the transport also tries its other routes. */
  private boolean rejectsAll(List<Credentials> all) {
    return !all.isEmpty()
        && all.stream()
            .allMatch(tried ->
                transport
                    .send(
                        pod,
                        (mongods, at) -> Optional.of(tried).filter(_ -> mongods.rejects(at, tried)))
                    .isPresent());
  }
}
