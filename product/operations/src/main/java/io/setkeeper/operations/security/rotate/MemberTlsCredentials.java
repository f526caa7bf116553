package io.setkeeper.operations.security.rotate;

import io.setkeeper.engine.OperationTarget;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.remote.cluster.PrivateDirectory;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The use of TLS with members, also while their certificates and CAs change. It takes the files
 * from the members' Secrets, because the user need not have any.
 *
 * @param given the credentials that are used, and the user's settings for TLS
 * @param files empty if the members use no TLS, or have their files from elsewhere
 * @param next the members' next certificate; empty if they keep theirs
 * @param directory has the trusted CAs, and the members' certificate
 */
public record MemberTlsCredentials(
    MongodAccess given,
    Optional<CertificateEntries> files,
    Optional<CertificateText> next,
    PrivateDirectory directory,
    InstantSource clock)
    implements AutoCloseable {
  private static final String TRUSTED = "ca.pem";

  /** The access to members that keep their certificates. */
  public static MemberTlsCredentials of(
      OperationTarget target, PodTemplate template, MongodAccess given) {
    return template
        .member()
        .map(MongodSpec::tlsMode)
        .filter(mode -> mode.connectsWithTls())
        .flatMap(_ -> CertificateEntries.find(target, template))
        .map(files -> of(given, files, files.read().ca(), Optional.empty(), target.clock()))
        .orElseGet(() ->
            new MemberTlsCredentials(
                given,
                Optional.empty(),
                Optional.empty(),
                PrivateDirectory.create(),
                target.clock()));
  }

  /**
   * The access to members that change their certificates.
   *
   * @param cas the former and the new ones
   */
  public static MemberTlsCredentials of(
      MongodAccess given,
      CertificateEntries files,
      CertificateText cas,
      Optional<CertificateText> next,
      InstantSource clock) {
    PrivateDirectory directory = PrivateDirectory.create();
    directory.write(TRUSTED, cas.text());
    return new MemberTlsCredentials(given, Optional.of(files), next, directory, clock);
  }

  /** What all members accept now. */
  Optional<TlsSettings> now() {
    return files.map(it -> settings(it.read())).or(given::tls);
  }

  /** The same with the credentials: those of the key file, or else the given ones. */
  MongodAccess access(Optional<KeyFileEntry> keyFile) {
    return new MongodAccess(
        keyFile.map(it -> it.read().credentials()).or(given::credentials), now());
  }

  /** The user's own certificate is needed only to log in with it. */
  private TlsSettings settings(CertificateEntries.Read read) {
    Optional<TlsSettings> own =
        given.tls().filter(_ -> given.credentials().filter(Credentials::isCertificate).isPresent());
    return new TlsSettings(
        Optional.of(directory.path().resolve(TRUSTED)),
        own.isPresent() ? own.flatMap(TlsSettings::certificate) : Optional.of(ofMembers(read)),
        own.flatMap(TlsSettings::key),
        own.flatMap(TlsSettings::keyPassword),
        given.tls().flatMap(TlsSettings::crl),
        given.tls().filter(TlsSettings::allowInvalidCertificates).isPresent(),
        given.tls().filter(TlsSettings::allowInvalidHostnames).isPresent());
  }

  /**
   * The members' certificate. No mongod accepts an expired one, but perhaps the next one. Another
   * certificate gets another file, so that new connections are made with it.
   */
  private Path ofMembers(CertificateEntries.Read read) {
    boolean isExpired = clock.instant().isAfter(read.view().until());
    CertificateText certificate = next.filter(_ -> isExpired).orElse(read.certificate());
    return directory.write(certificate.hash() + ".pem", certificate.text());
  }

  @Override
  public void close() {
    directory.close();
  }
}
