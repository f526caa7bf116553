package io.setkeeper.status.diagnosis;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.ActiveTlsSecret;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.status.problem.StatusCode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The comparison of a TLS Secret with the certificates in use. mongod keeps the files that it has
 * started with, so a wrong Secret does no harm until a pod restarts. Pure.
 *
 * @param servers those that take their files from these keys, and have presented a certificate
 * @param starting the {@linkplain StartingPod starting pods} that take their files from these keys
 */
record TlsProblems(
    Subject subject,
    ObjectLookup objects,
    SecretEntry certificate,
    SecretEntry ca,
    Optional<ActiveTlsSecret> active,
    List<Server> servers,
    List<String> starting) {
  private static final String[] CERTIFICATE = {"--tlsCertificateKeyFile", "--sslPEMKeyFile"};
  private static final String[] CA = {"--tlsCAFile", "--sslCAFile"};

  /**
   * The comparison for a pod template; empty unless its members verify each other with files from
   * Secrets.
   */
  static Optional<TlsProblems> of(
      Subject subject,
      ObjectLookup objects,
      PodTemplate template,
      List<Server> all,
      List<StartingPod> allStarting) {
    Optional<SecretEntry> certificate = template.serverFile(CERTIFICATE);
    Optional<SecretEntry> ca = template.serverFile(CA);
    if (certificate.isEmpty()
        || ca.isEmpty()
        || template
            .server()
            .orElseThrow()
            .has("--tlsAllowInvalidCertificates", "--sslAllowInvalidCertificates")) {
      return Optional.empty();
    }
    List<Server> servers =
        all.stream()
            .filter(it -> it.certificate().isPresent() && it.spec().serverFile(CA).equals(ca))
            .toList();
    List<String> starting =
        allStarting.stream()
            .filter(it -> it.spec().serverFile(CA).equals(ca))
            .map(StartingPod::name)
            .toList();
    return Optional.of(
        new TlsProblems(
            subject,
            objects,
            certificate.get(),
            ca.get(),
            ActiveTlsSecret.of(template),
            servers,
            starting));
  }

  Optional<Diagnostic> problem(Instant now) {
    return read(ca)
        .flatMap(trusted ->
            read(certificate)
                .flatMap(next ->
                    unusable(next, trusted)
                        .or(() -> mismatch(trusted))
                        .or(() -> expired(next, trusted, now))));
  }

  private Optional<Diagnostic> unusable(CertificateText next, CertificateText trusted) {
    return fault(next, trusted)
        .map(why ->
            StatusCode.CERTIFICATE_UNUSABLE.error(
                object(certificate),
                "a pod that restarts can't use TLS: " + why,
                reissue()
                    .orElse(
                        "Restore the previous content of the Secret before any pod restarts"
                            + thenRestart(List.of()))));
  }

  /**
   * An init container may add the private key to the file, and mongod may have a password for it.
   */
  private static Optional<String> fault(CertificateText next, CertificateText trusted) {
    try {
      if (next.text().contains("PRIVATE KEY") && !next.text().contains("ENCRYPTED")) {
        next.checkKey();
      }
      return next.view(trusted).authority().isPresent()
          ? Optional.empty()
          : Optional.of(
              "the CA in %s has not signed the certificate in %s".formatted(trusted, next));
    } catch (IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** The remedy restarts the smaller group, so that a working majority stays up. */
  private Optional<Diagnostic> mismatch(CertificateText trusted) {
    List<Server> others = notSignedBy(trusted);
    if (others.isEmpty()) {
      return Optional.empty();
    }
    List<Server> matching = servers.stream().filter(it -> it.isSignedBy(trusted)).toList();
    String cause =
        "its CA has not signed the certificate in use on %s, so %s"
            .formatted(
                Server.names(others),
                matching.isEmpty()
                    ? "a pod or client that restarts will fail the TLS handshake"
                    : "TLS handshakes with " + Server.names(matching) + " fail");
    String restart =
        subject.commands().restartMembers(Server.pods(others), others.getFirst().spec());
    if (others.size() < matching.size()) {
      return Optional.of(
          StatusCode.CA_MISMATCH.error(
              object(ca),
              cause,
              "Restart the pods that use a CA that is not in the Secret: "
                  + restart
                  + thenRestart(List.of())));
    }
    return Optional.of(
        StatusCode.CA_MISMATCH.error(
            object(ca),
            cause,
            reissue()
                .filter(_ -> ownCa().filter(own -> others.getFirst().isSignedBy(own)).isPresent())
                .orElseGet(() ->
                    "To avoid downtime, restore the previous content of the Secret"
                        + (starting.isEmpty()
                            ? ", and run this command again"
                            : thenRestart(List.of()))
                        + "\nOr switch to the new CA, which all clients then need. This causes a short downtime: "
                        + restart)));
  }

  private Optional<Diagnostic> expired(CertificateText next, CertificateText trusted, Instant now) {
    return Optional.of(next.view(trusted).until())
        .filter(now::isAfter)
        .map(until ->
            StatusCode.CERTIFICATE_EXPIRED.error(
                object(certificate),
                "its certificate expired at %s, so TLS handshakes with a pod that uses it fail"
                    .formatted(until),
                ownCa().filter(it -> it.trusts(next)).isPresent()
                    ? "Renew it: " + subject.command("rotate certificates")
                    : "Write a renewed certificate from the same CA into the Secret"));
  }

  /**
   * The remedy that rebuilds the Secret from Setkeeper's CA; empty unless the servers use that CA.
   */
  Optional<String> reissue() {
    return ownCa()
        .map(this::notSignedBy)
        .filter(foreign -> foreign.size() * 2 <= servers.size())
        .map(foreign ->
            "Issue a new certificate from the original CA in Secret %s-ca: %s%s"
                .formatted(
                    subject.name(), subject.command("rotate certificates"), thenRestart(foreign)));
  }

  /** The step that follows a repair of the Secret; empty if no pod needs a restart. */
  private String thenRestart(List<Server> foreign) {
    List<String> pods = Stream.concat(Server.pods(foreign).stream(), starting.stream()).toList();
    if (pods.isEmpty()) {
      return "";
    }
    return "\nThen restart the pods that %s: %s"
        .formatted(
            starting.isEmpty() ? "have loaded the other CA" : "may have loaded the wrong files",
            servers.isEmpty()
                ? subject.commands().deletePods(pods)
                : subject.commands().restartMembers(pods, servers.getFirst().spec()));
  }

  /** The CA that {@code create}, {@code tls on} or the chart has generated for this Secret. */
  Optional<CertificateText> ownCa() {
    String name = subject.name() + "-ca";
    return Optional.of(name)
        .filter(_ ->
            certificate.secret().equals(subject.name() + "-tls")
                && ca.secret().equals(certificate.secret()))
        .flatMap(_ -> objects.find(Kind.SECRET, name))
        .filter(it -> Meta.annotation(it, Annotations.CA_OF).equals(subject.name()))
        .flatMap(_ -> read(new SecretEntry(name, "tls.crt")));
  }

  private List<Server> notSignedBy(CertificateText authority) {
    return servers.stream().filter(it -> !it.isSignedBy(authority)).toList();
  }

  Optional<CertificateText> read(SecretEntry entry) {
    return objects.text(mounted(entry)).map(text -> new CertificateText(entry.key(), text));
  }

  private SecretEntry mounted(SecretEntry entry) {
    return active
        .map(it -> it.resolve(entry, copy -> objects.text(copy).isPresent()))
        .orElse(entry);
  }

  private String object(SecretEntry entry) {
    return "secret/" + mounted(entry).secret();
  }
}
