package io.setkeeper.server;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.SidecarSecrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files with which the mongods of a sandbox use TLS. They are on this machine, so its other
 * programs can connect as a member does.
 *
 * @param template what the pods run
 */
public record SandboxTls(StateDirectory state, String namespace, PodTemplate template) {
  /**
   * The settings for all mongods of a set, from the first pod that has the files and keeps them, or
   * else from its Secret.
   */
  public static Optional<TlsSettings> of(StateDirectory state, MongoSet set) {
    try (Kube kube = ServerProcess.connect(state, _ -> {})) {
      // After a scale-down to 0, the files of the remaining pods are about to be deleted.
      return kube.find(set.ref())
          .filter(_ -> set.replicas() > 0)
          .map(found -> new SandboxTls(state, set.namespace(), MongoSet.template(kube, found)))
          .flatMap(tls ->
              set.pods(kube).stream()
                  .filter(pod -> !Json.terminating(pod))
                  .map(Json::name)
                  .flatMap(pod -> tls.settings(pod).stream())
                  .filter(SandboxTls::exist)
                  .findFirst())
          .or(() ->
              new SidecarSecrets(kube, state.secrets()).complete(set, MongodAccess.OPEN).tls());
    }
  }

  private static boolean exist(TlsSettings files) {
    return Stream.concat(files.ca().stream(), files.certificate().stream()).allMatch(Files::exists);
  }

  /**
   * The settings for the mongod of a pod. Empty if other members connect to it without TLS, or
   * without checking its certificate.
   */
  public Optional<TlsSettings> settings(String pod) {
    return template
        .server()
        .filter(mongod -> mongod.tlsMode().connectsWithTls())
        .flatMap(mongod ->
            file(pod, mongod, "--tlsCAFile", "--sslCAFile").map(ca -> settings(pod, mongod, ca)));
  }

  private TlsSettings settings(String pod, MongodSpec mongod, Path ca) {
    return new TlsSettings(
        Optional.of(ca),
        file(pod, mongod, "--tlsCertificateKeyFile", "--sslPEMKeyFile"),
        Optional.empty(),
        mongod.value("--tlsCertificateKeyFilePassword", "--sslPEMKeyPassword"),
        Optional.empty(),
        mongod.has("--tlsAllowInvalidCertificates", "--sslAllowInvalidCertificates"),
        mongod.has("--tlsAllowInvalidHostnames", "--sslAllowInvalidHostnames"));
  }

  private Optional<Path> file(String pod, MongodSpec mongod, String... flags) {
    return mongod
        .value(flags)
        .flatMap(path ->
            mongod
                .mount(template.spec(), path)
                .filter(SandboxTls::isCopy)
                .map(mount ->
                    state
                        .volumeOfPod(namespace, pod, Json.text(mount.mount(), "name"))
                        .resolve(mount.inVolume(path))));
  }

  /** Whether the sandbox writes the files of a volume itself, when a container starts. */
  private static boolean isCopy(MongodSpec.Mount mount) {
    return Stream.of("secret", "configMap", "projected").anyMatch(mount.volume()::has);
  }
}
