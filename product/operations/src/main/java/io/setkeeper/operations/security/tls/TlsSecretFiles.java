package io.setkeeper.operations.security.tls;

import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.TlsSecret;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.PrivateDirectory;
import io.setkeeper.remote.cluster.Ref;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * The files in a Secret for TLS.
 *
 * @param certificate that of all members, with its key
 * @param ca the CAs that the members trust
 */
record TlsSecretFiles(CertificateText certificate, CertificateText ca) {
  /**
   * Reads the Secret.
   *
   * @throws BlockedException if it does not exist, or lacks a file
   */
  static TlsSecretFiles read(Kube kube, String namespace, TlsSecret secret) {
    ObjectNode object =
        kube.find(Ref.to(Kind.SECRET, namespace, secret.name()))
            .orElseThrow(() ->
                new BlockedException(
                    TlsReason.NO_SECRET.with(secret.name(), secret.certificate(), secret.ca())));
    Map<String, String> files = Fields.strings(object, "data");
    return new TlsSecretFiles(
        text(secret, files, secret.certificate()), text(secret, files, secret.ca()));
  }

  private static CertificateText text(TlsSecret secret, Map<String, String> files, String key) {
    if (!files.containsKey(key)) {
      TlsReason code = key.equals(secret.ca()) ? TlsReason.NO_CA_KEY : TlsReason.NO_CERTIFICATE_KEY;
      throw new BlockedException(
          code.with(secret.name(), key, files.keySet().stream().sorted().toList()));
    }
    byte[] text = Base64.getDecoder().decode(files.getOrDefault(key, ""));
    return new CertificateText(key, new String(text, StandardCharsets.UTF_8));
  }

  /** Does some work with the files, which are deleted at its end. */
  <T> T with(Function<TlsSettings, T> work) {
    try (PrivateDirectory directory = PrivateDirectory.create()) {
      return work.apply(
          new TlsSettings(
              Optional.of(directory.write(ca.name(), ca.text())),
              Optional.of(directory.write(certificate.name(), certificate.text())),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              false,
              false));
    }
  }
}
