package io.setkeeper.operations.security.tls;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.SetClient;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.remote.cluster.ApiException;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The two clients of a set whose members change their use of TLS. It connects to them as a sidecar
 * of the present template does. So it reaches each of them at any time ({@link
 * io.setkeeper.core.plan.TlsTransition}).
 *
 * @param withTls empty if the files for TLS are not known, or not valid
 */
record TlsClients(OperationTarget target, SetClient plain, Optional<SetClient> withTls)
    implements TlsReader {
  /** More lines than a mongod writes in an hour in which nothing special happens. */
  private static final int LOG_LINES = 20_000;

  /**
   * Opens the clients. The files of the Secret are those of the members, so they come before the
   * user's. The files are read at once, and not again if they are gone later.
   */
  static TlsClients open(OperationTarget target, Optional<SecretContent> content) {
    MongodAccess user = target.access();
    Function<Optional<TlsSettings>, SetClient> client =
        tls -> target.open(new MongodAccess(user.credentials(), tls, user.keyFile()));
    Function<TlsSettings, SetClient> secured = files -> client.apply(Optional.of(files));
    SetClient plain = client.apply(Optional.empty());
    try {
      return new TlsClients(
          target,
          plain,
          content.map(files -> files.with(secured)).or(() -> user.tls().map(secured)));
    } catch (IllegalArgumentException invalid) {
      return new TlsClients(target, plain, Optional.empty());
    }
  }

  @Override
  public MongoSet set() {
    return target.set();
  }

  @Override
  public ObservedSet read() {
    return client().read();
  }

  @Override
  public PodTemplate template(ObservedSet seen) {
    return plain.template(seen);
  }

  @Override
  public List<StepReason> warnings(ObservedSet seen) {
    return client().warnings(seen);
  }

  @Override
  public List<String> plainClients(ObservedSet seen) {
    try {
      return seen.podObjects().stream()
          .map(pod -> Ref.to(Kind.POD, set().namespace(), Json.name(pod)))
          .flatMap(pod -> plainClientsOf(pod).stream())
          .distinct()
          .sorted()
          .toList();
    } catch (ApiException e) {
      throw new BlockedException(TlsReason.LOG_NOT_READABLE.with(String.valueOf(e.getMessage())));
    }
  }

  private List<String> plainClientsOf(Ref pod) {
    return NonTlsClients.in(target.kube().lastLines(pod, set().container(), LOG_LINES))
        .orElseThrow(
            () -> new BlockedException(TlsReason.LOG_WITHOUT_CONNECTIONS.with(pod.name())));
  }

  private SetClient client() {
    return withTls
        .filter(_ -> PodTls.of(target.template()).use().mode().connectsWithTls())
        .orElse(plain);
  }

  @Override
  public void close() {
    plain.close();
    withTls.ifPresent(SetClient::close);
  }
}
