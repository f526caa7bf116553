package io.setkeeper.operations.security.rotate;

import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.certificate.CertificateSecrets;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.CertificateView;
import io.setkeeper.remote.cluster.Kube;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The entries of Secrets that are the mongods' certificate and the CAs that they trust.
 *
 * @param isSeenBySidecar whether the sidecar has the same certificate, and so notices a new one
 */
public record CertificateEntries(
    Kube kube, String namespace, SecretEntry certificate, SecretEntry ca, boolean isSeenBySidecar) {
  private static final String[] CERTIFICATE = {"--tlsCertificateKeyFile", "--sslPEMKeyFile"};
  private static final String[] CA = {"--tlsCAFile", "--sslCAFile"};

  /** Both files as they are now. */
  public record Read(
      ObservedSecret certificateSecret,
      CertificateText certificate,
      ObservedSecret caSecret,
      CertificateText ca) {
    public CertificateView view() {
      return certificate.view(ca);
    }
  }

  /**
   * Finds the files of a set.
   *
   * @throws BlockedException if the mongods do not use TLS, or if a file does not come from a
   *     Secret
   */
  public static CertificateEntries of(Kube kube, String namespace, PodTemplate template) {
    MongodSpec member =
        template
            .server()
            .filter(it -> it.value(CERTIFICATE).isPresent())
            .orElseThrow(() -> new BlockedException(RotationReason.NO_CERTIFICATE.with()));
    SecretEntry certificate = entry(template, member, CERTIFICATE);
    return new CertificateEntries(
        kube,
        namespace,
        certificate,
        entry(template, member, CA),
        isSeenBySidecar(template, member, certificate));
  }

  /** Does the same; empty instead of a refusal. */
  public static Optional<CertificateEntries> find(OperationTarget target, PodTemplate template) {
    try {
      return Optional.of(of(target.kube(), target.set().namespace(), template));
    } catch (BlockedException fromElsewhere) {
      return Optional.empty();
    }
  }

  private static SecretEntry entry(PodTemplate template, MongodSpec member, String... flags) {
    String path =
        member
            .value(flags)
            .orElseThrow(() -> new BlockedException(RotationReason.NO_CA_FILE.with()));
    return SecretEntry.ofFile(template.spec(), member.container(), path)
        .orElseThrow(() ->
            new BlockedException(
                RotationReason.FILE_FROM_ELSEWHERE.with(
                    path, member.container().name(), RotationReason.CERTIFICATE_BY_HAND.with())));
  }

  /** Kubernetes never updates a mount with a subPath. */
  private static boolean isSeenBySidecar(
      PodTemplate template, MongodSpec member, SecretEntry certificate) {
    boolean isUpdated =
        member
            .mount(template.spec(), member.value(CERTIFICATE).orElseThrow())
            .filter(mount -> !Json.has(mount.mount(), "subPath"))
            .filter(mount -> !Json.has(mount.volume(), "emptyDir"))
            .isPresent();
    return isUpdated
        && template.sidecars().stream()
            .flatMap(sidecar ->
                sidecar.variable("MONGO_TLS_CERT").stream()
                    .flatMap(path -> SecretEntry.ofFile(template.spec(), sidecar, path).stream()))
            .anyMatch(certificate::equals);
  }

  public List<SecretEntry> both() {
    return List.of(certificate, ca);
  }

  public Read read() {
    ObservedSecret first = ObservedSecret.read(kube, namespace, certificate.secret());
    ObservedSecret second =
        ca.secret().equals(certificate.secret())
            ? first
            : ObservedSecret.read(kube, namespace, ca.secret());
    return new Read(first, text(first, certificate), second, text(second, ca));
  }

  /** Writes the certificate. Entries that have the former one and its key apart follow it. */
  public void writeCertificate(Read now, CertificateText next) {
    ObservedSecret secret = now.certificateSecret();
    Map<String, Optional<String>> texts = new HashMap<>();
    boolean hasCopy =
        Stream.of(CertificateSecrets.CERTIFICATE, CertificateSecrets.KEY)
            .allMatch(key ->
                secret
                    .text(key)
                    .filter(it -> now.certificate().text().contains(it.strip()))
                    .isPresent());
    if (hasCopy && !ca.key().equals(CertificateSecrets.CERTIFICATE)) {
      CertificateSecrets.apart(next).forEach((key, text) -> texts.put(key, Optional.of(text)));
    }
    texts.put(certificate.key(), Optional.of(next.text()));
    secret.write(texts, AnnotationPatch.NONE);
  }

  private static CertificateText text(ObservedSecret secret, SecretEntry entry) {
    return new CertificateText(
        "The entry %s of Secret %s".formatted(entry.key(), entry.secret()),
        secret.required(entry.key()));
  }
}
