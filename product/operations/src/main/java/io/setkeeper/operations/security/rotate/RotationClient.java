package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.SetClient;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.CertificateView;
import java.util.List;
import java.util.Optional;

/**
 * The client of members that accept another login, or have another certificate, during the change.
 * Before each request it finds out how to connect to them. Used by one thread.
 */
final class RotationClient implements Members {
  private final OperationTarget target;
  private final MemberTlsCredentials tls;
  private final Optional<KeyFileEntry> keyFile;
  private Optional<Opened> opened = Optional.empty();

  private record Opened(MongodAccess access, SetClient set) {}

  /**
   * @param tls is closed with this client
   * @param keyFile the login; empty for the one that {@code tls} was given
   */
  RotationClient(OperationTarget target, MemberTlsCredentials tls, Optional<KeyFileEntry> keyFile) {
    this.target = target;
    this.tls = tls;
    this.keyFile = keyFile;
  }

  @Override
  public ObservedSet read() {
    return now().read();
  }

  @Override
  public List<StepReason> warnings(ObservedSet set) {
    return now().warnings(set);
  }

  @Override
  public Optional<SecretEntry> keyFile() {
    return keyFile.map(KeyFileEntry::entry);
  }

  @Override
  public Outcome changePassword(ObservedSet set, Credentials next) {
    return changePassword(now(), set, next);
  }

  static Outcome changePassword(SetClient client, ObservedSet set, Credentials next) {
    return set.snapshot()
        .selfPod()
        .flatMap(
            primary ->
                client.send(primary, (mongods, at) -> answer(mongods.changePassword(at, next))))
        .orElseGet(() -> new Outcome.Unknown(""));
  }

  private static Optional<Outcome> answer(Outcome outcome) {
    return outcome instanceof Outcome.Unknown ? Optional.empty() : Optional.of(outcome);
  }

  @Override
  public List<Optional<CertificateView>> served(ObservedSet set) {
    return served(now(), set);
  }

  static List<Optional<CertificateView>> served(SetClient client, ObservedSet set) {
    return set.snapshot().pods().stream()
        .map(pod -> client.send(pod, (mongods, at) -> mongods.servedCertificate(at)))
        .toList();
  }

  /** The set, with connections that the members accept now. */
  private SetClient now() {
    MongodAccess wanted = tls.access(keyFile);
    if (opened.filter(it -> it.access().equals(wanted)).isEmpty()) {
      disconnect();
      opened = Optional.of(new Opened(wanted, target.openAsUser(wanted)));
    }
    return opened.orElseThrow().set();
  }

  private void disconnect() {
    opened.ifPresent(it -> it.set().close());
    opened = Optional.empty();
  }

  @Override
  public void close() {
    try (tls) {
      disconnect();
    }
  }
}
