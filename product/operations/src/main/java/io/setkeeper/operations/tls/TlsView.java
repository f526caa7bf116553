package io.setkeeper.operations.tls;

import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.MongodAccess;
import io.setkeeper.mongodb.TlsSettings;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.SetClient;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Place;
import io.setkeeper.status.StatusReader;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The view of a set whose members change their use of TLS. It connects to them as a sidecar of the
 * present template does. So it reaches each of them at any time ({@link
 * io.setkeeper.core.plan.TlsTransition}).
 *
 * @param withTls empty if the files for TLS are not known
 */
record TlsView(SetClient plain, Optional<SetClient> withTls) implements AutoCloseable {
  /**
   * Opens a view. The files are read at once, and not again if they are gone later.
   *
   * @param access the login
   * @throws IllegalArgumentException if a file is not valid
   */
  static TlsView open(
      Kube kube, Place place, MongoSet set, MongodAccess access, Optional<TlsSettings> tls) {
    return new TlsView(
        changed(kube, place, set, access, Optional.empty()),
        tls.map(files -> changed(kube, place, set, access, Optional.of(files))));
  }

  private static SetClient changed(
      Kube kube, Place place, MongoSet set, MongodAccess access, Optional<TlsSettings> tls) {
    MongodAccess own = new MongodAccess(access.credentials(), tls, access.keyFile());
    return new SetClient(kube, place, set, StatusReader.of(kube, place, set, own));
  }

  /** Reads the present state. */
  ObservedSet look() {
    return withTls.filter(_ -> usesTls()).orElse(plain).look();
  }

  /** What a person should know before the pods are replaced one by one. */
  List<String> warnings(ObservedSet seen) {
    return withTls.filter(_ -> usesTls()).orElse(plain).oldWarnings(seen);
  }

  private boolean usesTls() {
    ObjectNode object =
        plain.kube().find(plain.statefulSet()).orElseThrow(() -> plain.set().gone());
    PodTemplate template = MongoSet.template(plain.kube(), object);
    return PresentTls.of(template).use().mode().connectsWithTls();
  }

  @Override
  public void close() {
    plain.observer().close();
    withTls.ifPresent(set -> set.observer().close());
  }
}
