package io.setkeeper.remote.cluster;

import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.TlsSettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * The credentials and the files for TLS that the pods of a set have from Secrets, as far as the
 * caller may read those. Thread-safe.
 *
 * <p>The caller gains no right by this: kubectl would show the same Secrets. They go only to the
 * pods that have them already.
 */
public final class SidecarSecrets {
  private final Kube kube;
  private final Function<String, Optional<Path>> files;

  /** Sends no request yet. The files are deleted when the client is closed. */
  public SidecarSecrets(Kube kube) {
    this.kube = kube;
    this.files = kube.secretFiles()::with;
  }

  /** The same for a sandbox, whose directory has the Secrets anyway. The files stay there. */
  public SidecarSecrets(Kube kube, Path directory) {
    this.kube = kube;
    this.files = text -> SecretFiles.in(directory, text);
  }

  /** The objects of a namespace that the caller may read. Each is read once. Used by one thread. */
  public static ContainerVariables.Sources readable(Kube kube, String namespace) {
    Map<Ref, Optional<ObjectNode>> read = new HashMap<>();
    return (kind, name) -> read.computeIfAbsent(Ref.to(kind, namespace, name), kube::findIfAllowed);
  }

  /** Adds what the mongods require and the user's settings lack. Nothing else is read. */
  public MongodAccess complete(MongoSet set, MongodAccess given) {
    boolean lacksCredentials =
        set.requiresAuth() && given.credentials().isEmpty() && given.keyFile().isEmpty();
    boolean lacksTls = set.demandsTls() && given.tls().isEmpty();
    Optional<ObjectNode> found =
        lacksCredentials || lacksTls ? kube.findIfAllowed(set.ref()) : Optional.empty();
    if (found.isEmpty()) {
      return given;
    }
    PodTemplate template = MongoSet.template(kube, found.get());
    ContainerVariables.Sources sources = readable(kube, set.namespace());
    Optional<TlsSettings> tls =
        lacksTls
            ? template.member().flatMap(mongod -> tls(template, mongod, sources))
            : given.tls();
    if (!lacksCredentials) {
      return new MongodAccess(given.credentials(), tls, given.keyFile());
    }
    return new MongodAccess(
        SetCredentials.of(template, sources).user(), tls, keyFile(template, sources));
  }

  /**
   * A copy of the key file. As for the sidecar, it is used to authenticate to a mongod that has no
   * user yet.
   */
  public Optional<Path> keyFile(MongoSet set) {
    return kube.findIfAllowed(set.ref())
        .flatMap(it -> keyFile(MongoSet.template(kube, it), readable(kube, set.namespace())));
  }

  private Optional<Path> keyFile(PodTemplate template, ContainerVariables.Sources sources) {
    return SetCredentials.of(template, sources)
        .key()
        .flatMap(_ -> file(template, sources, "--keyFile"));
  }

  /**
   * The members' certificate is taken only if clients need one. It is never taken if the members
   * authenticate with it, because each client of {@code connect} could then authenticate with it.
   */
  private Optional<TlsSettings> tls(
      PodTemplate template, MongodSpec mongod, ContainerVariables.Sources sources) {
    Optional<Path> certificate = Optional.empty();
    if (!mongod.has(
        "--tlsAllowConnectionsWithoutCertificates", "--sslAllowConnectionsWithoutCertificates")) {
      if (mongod.value("--clusterAuthMode").orElse("keyFile").equals("keyFile")) {
        certificate = file(template, sources, "--tlsCertificateKeyFile", "--sslPEMKeyFile");
      }
      if (certificate.isEmpty()) {
        return Optional.empty();
      }
    }
    // A damaged Secret must not stop the command that reports it.
    Optional<Path> ca =
        SetCredentials.fileOf(template, mongod, sources, "--tlsCAFile", "--sslCAFile")
            .filter(text -> text.contains("BEGIN CERTIFICATE"))
            .flatMap(files);
    return ca.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new TlsSettings(
                ca,
                certificate,
                Optional.empty(),
                mongod.value("--tlsCertificateKeyFilePassword", "--sslPEMKeyPassword"),
                Optional.empty(),
                false,
                mongod.has("--tlsAllowInvalidHostnames", "--sslAllowInvalidHostnames")));
  }

  /** A copy of the file that an option of mongod names; empty if no readable Secret has it. */
  private Optional<Path> file(
      PodTemplate template, ContainerVariables.Sources sources, String... flags) {
    return template
        .member()
        .flatMap(mongod -> SetCredentials.fileOf(template, mongod, sources, flags))
        .filter(text -> !text.isBlank())
        .flatMap(files);
  }
}
