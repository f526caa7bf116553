package io.setkeeper.operations.tls;

import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.Mongod;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * What a pod, or its template, says about TLS.
 *
 * @param secret the Secret with mongod's files; empty if it has none, or has them from elsewhere
 * @param anyClient whether clients need no certificate
 */
record PresentTls(TlsUse use, Optional<TlsSecret> secret, boolean anyClient) {
  /** The sidecar's variables that switch TLS on. */
  static final List<String> SWITCHES = List.of("MONGO_SSL_ENABLED", "MONGO_TLS");

  /** A file of mongod, as a key in a Secret. */
  private record Source(String secret, String key) {}

  static PresentTls of(PodTemplate template) {
    boolean sidecars =
        template.sidecars().stream().findFirst().filter(PresentTls::isSwitchedOn).isPresent();
    return template
        .member()
        .map(
            mongod ->
                new PresentTls(
                    new TlsUse(mongod.tlsMode(), sidecars),
                    secret(template.spec(), mongod),
                    mongod.has(
                        "--tlsAllowConnectionsWithoutCertificates",
                        "--sslAllowConnectionsWithoutCertificates")))
        .orElseGet(
            () -> new PresentTls(new TlsUse(TlsMode.DISABLED, sidecars), Optional.empty(), false));
  }

  /** Whether a container that connects to the mongods uses TLS. */
  static boolean isSwitchedOn(Container client) {
    return client.variable(SWITCHES).filter("true"::equals).isPresent();
  }

  private static Optional<TlsSecret> secret(JsonNode pod, Mongod mongod) {
    return source(pod, mongod, "--tlsCertificateKeyFile", "--sslPEMKeyFile")
        .flatMap(
            certificate ->
                source(pod, mongod, "--tlsCAFile", "--sslCAFile")
                    .filter(ca -> ca.secret().equals(certificate.secret()))
                    .map(ca -> new TlsSecret(ca.secret(), certificate.key(), ca.key())));
  }

  private static Optional<Source> source(JsonNode pod, Mongod mongod, String... flags) {
    return mongod
        .value(flags)
        .flatMap(
            path ->
                mongod
                    .mount(pod, path)
                    .filter(mount -> isWhole(mount.volume()))
                    .map(
                        mount ->
                            new Source(
                                Json.text(mount.volume(), "secret", "secretName"),
                                mount.inVolume(path))));
  }

  /** Whether a volume has each key of a Secret as a file of the same name. */
  static boolean isWhole(JsonNode volume) {
    return Json.has(volume, "secret", "secretName") && !Json.has(volume, "secret", "items");
  }
}
