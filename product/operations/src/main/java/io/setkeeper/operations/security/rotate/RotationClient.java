package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.OtherSite;
import io.setkeeper.engine.SetClient;
import io.setkeeper.engine.cluster.DeploymentClient;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.ClusterRegistry;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.CertificateView;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The client of members that accept other credentials, or have another certificate, during the
 * rotation. Before each request it finds out how to connect to them. Used by one thread.
 */
public final class RotationClient implements RotationMembers {
  private final OperationTarget target;
  private final MemberTlsCredentials tls;
  private final Optional<KeyFileEntry> keyFile;
  private final Predicate<MongoSet> lacksNames;
  private Optional<Opened> opened = Optional.empty();
  private List<ObservedSet> parts = List.of();
  private List<ObservedSet> outside = List.of();
  private Optional<ClusterRegistry> registry = Optional.empty();

  private record Opened(MongodAccess access, DeploymentClient client) {}

  /**
   * @param tls is closed with this client
   * @param keyFile the credentials; empty for those that {@code tls} was given
   * @param lacksNames whether a set needs the new certificate to become healthy. The rotation does
   *     not wait for such a set, unless it is a shard already
   */
  public RotationClient(
      OperationTarget target,
      MemberTlsCredentials tls,
      Optional<KeyFileEntry> keyFile,
      Predicate<MongoSet> lacksNames) {
    this.target = target;
    this.tls = tls;
    this.keyFile = keyFile;
    this.lacksNames = lacksNames;
  }

  @Override
  public ObservedSet read() {
    return DeploymentClient.focus(readParts());
  }

  @Override
  public List<ObservedSet> readParts() {
    DeploymentClient client = now();
    List<ObservedSet> all = client.read();
    registry = client.registry(all.getFirst()).or(() -> registry);
    outside =
        all.stream().skip(1).filter(it -> !it.isRouter() && isOutside(client.set(it))).toList();
    parts = all.stream().filter(it -> !outside.contains(it)).toList();
    return parts;
  }

  @Override
  public OtherSite otherSite() {
    return OtherSite.throughSidecars(target.kube());
  }

  private boolean isOutside(MongoSet set) {
    return lacksNames.test(set)
        && registry.filter(it -> !it.shards().contains(set.setName())).isPresent();
  }

  /** With unhealthy config servers no rotation begins, and one that has begun was checked. */
  @Override
  public List<StepReason> elsewhere() {
    if (!target.isSharded() || !parts.getFirst().status().healthy()) {
      return List.of();
    }
    return now().unmanaged(parts.getFirst()).all();
  }

  @Override
  public List<StepReason> afterwards() {
    return outside.stream()
        .map(it ->
            ClusterReason.NEW_NAMES.with(
                it.name(),
                it.podObjects().stream().map(Json::name).collect(Collectors.joining(" "))))
        .toList();
  }

  @Override
  public List<StepReason> warnings(ObservedSet set) {
    return now().warnings(set);
  }

  @Override
  public Optional<SecretEntry> keyFile() {
    return keyFile.map(KeyFileEntry::entry);
  }

  /** After a failure, the next step repeats it for all sets. */
  @Override
  public Outcome changePassword(ObservedSet any, Credentials next) {
    DeploymentClient client = now();
    return parts.stream()
        .filter(it -> !it.isRouter())
        .map(it -> changePassword(client.client(client.set(it)), it, next))
        .filter(it -> !(it instanceof Outcome.Done))
        .findFirst()
        .orElseGet(Outcome.Done::new);
  }

  private static Outcome changePassword(SetClient client, ObservedSet set, Credentials next) {
    return set.snapshot()
        .selfPod()
        .flatMap(primary ->
            client.send(primary, (mongods, at) -> answer(mongods.changePassword(at, next))))
        .orElseGet(() -> new Outcome.Unknown(""));
  }

  private static Optional<Outcome> answer(Outcome outcome) {
    return outcome instanceof Outcome.Unknown ? Optional.empty() : Optional.of(outcome);
  }

  @Override
  public List<Optional<CertificateView>> served(ObservedSet set) {
    DeploymentClient client = now();
    return set.isRouter()
        ? set.podObjects().stream()
            .map(pod -> client.toRouter(pod, Mongods::servedCertificate))
            .toList()
        : set.snapshot().pods().stream()
            .map(pod -> client.client(client.set(set)).send(pod, Mongods::servedCertificate))
            .toList();
  }

  private DeploymentClient now() {
    MongodAccess wanted = tls.access(keyFile);
    if (opened.filter(it -> it.access().equals(wanted)).isEmpty()) {
      disconnect();
      opened = Optional.of(new Opened(wanted, new DeploymentClient(target, _ -> wanted)));
    }
    return opened.orElseThrow().client();
  }

  private void disconnect() {
    opened.ifPresent(it -> it.client().close());
    opened = Optional.empty();
  }

  @Override
  public void close() {
    try (tls) {
      disconnect();
    }
  }
}
