package io.setkeeper.operations.rotate;

import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.CertificateText;
import io.setkeeper.mongodb.MongodAccess;
import io.setkeeper.operations.BlockedException;
import io.setkeeper.operations.Operation;
import io.setkeeper.operations.OperationTarget;
import io.setkeeper.operations.Procedure;
import io.setkeeper.operations.certificate.SetNames;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.status.problem.Commands;
import java.util.Optional;

/** The operation that replaces a secret of a running set. */
public final class Rotation {
  private Rotation() {}

  /** The rotation that a request asks for. */
  public static Operation of(OperationTarget target, RotationRequest request) {
    return new Operation(
        () ->
            switch (request) {
              case RotationRequest.KeyFile(var key) -> keyFile(target, key.map(NewKey::of));
              case RotationRequest.Password(var password) ->
                  password(target, password.map(NewPassword::of));
              case RotationRequest.Certificates given -> certificates(target, given);
              case RotationRequest.OwnCertificates(boolean newCa) -> renewal(target, newCa);
            });
  }

  private static Procedure keyFile(OperationTarget target, Optional<String> wanted) {
    PodTemplate template = target.template();
    KeyFileEntry file = KeyFileEntry.of(target.kube(), target.set().namespace(), template);
    MongodAccess given = new MongodAccess(Optional.empty(), target.access().tls());
    Members members =
        new RotationClient(
            target, MemberTlsCredentials.of(target, template, given), Optional.of(file));
    return new RotationProcedure<>(
        target, template, members, new KeyRotator(file, wanted, target.patches()));
  }

  private static Procedure password(OperationTarget target, Optional<String> wanted) {
    PodTemplate template = target.template();
    PasswordEntry password = PasswordEntry.of(target.kube(), target.set().namespace(), template);
    MongodAccess own = target.access();
    // The sidecars' own user gets another password meanwhile.
    MongodAccess given =
        new MongodAccess(
            own.credentials().filter(it -> !it.user().equals(password.user())), own.tls());
    Optional<KeyFileEntry> keyFile = keyFileIf(given.credentials().isEmpty(), target, template);
    Members members =
        new RotationClient(target, MemberTlsCredentials.of(target, template, given), keyFile);
    return new RotationProcedure<>(
        target,
        template,
        members,
        new PasswordRotator(password, wanted, members, target.patches(), target.clock()));
  }

  private static Procedure certificates(
      OperationTarget target, RotationRequest.Certificates given) {
    if (given.certificate().isEmpty() && (given.ca().isEmpty() || given.key().isPresent())) {
      throw new BlockedException(RotationReason.NO_NEW_CERTIFICATE.with());
    }
    PodTemplate template = target.template();
    CertificateEntries files =
        CertificateEntries.of(target.kube(), target.set().namespace(), template);
    CertificateText ca =
        given.ca().map(NewCertificate::authorities).orElseGet(() -> files.read().ca());
    Optional<NewCertificate> certificate =
        given.certificate().map(it -> NewCertificate.of(it, given.key(), ca));
    return certificates(target, template, files, ca, certificate);
  }

  private static Procedure certificates(
      OperationTarget target,
      PodTemplate template,
      CertificateEntries files,
      CertificateText ca,
      Optional<NewCertificate> certificate) {
    CertificateEntries.Read present = files.read();
    certificate.ifPresent(
        it ->
            it.check(
                present.certificate().view(present.ca()),
                target.set().hostNames(),
                target.clock().instant()));
    MongodAccess own = target.access();
    boolean hasKeyFile = template.member().filter(it -> it.has("--keyFile")).isPresent();
    Optional<KeyFileEntry> keyFile =
        keyFileIf(own.credentials().isEmpty() && hasKeyFile, target, template);
    MemberTlsCredentials tls =
        MemberTlsCredentials.of(
            own,
            files,
            joined(present.ca(), ca),
            certificate.map(NewCertificate::text),
            target.clock());
    Members members = new RotationClient(target, tls, keyFile);
    return new RotationProcedure<>(
        target,
        template,
        members,
        new CertificateRotator(files, ca, certificate, members, target.patches(), target.clock()));
  }

  private static Procedure renewal(OperationTarget target, boolean wantsNewCa) {
    String namespace = target.set().namespace();
    PodTemplate template = target.template();
    CertificateEntries files = CertificateEntries.of(target.kube(), namespace, template);
    CertificateEntries.Read present = files.read();
    CaSecret stored = CaSecret.of(present.certificateSecret(), SetNames.of(target));
    Renewal renewal = Renewal.of(present, stored, wantsNewCa, target.clock().instant());
    return new RenewalProcedure(
        renewal,
        stored,
        files,
        certificates(target, template, files, renewal.trusted(), renewal.certificate()),
        new Commands(target.place(), namespace));
  }

  private static Optional<KeyFileEntry> keyFileIf(
      boolean isNeeded, OperationTarget target, PodTemplate template) {
    return isNeeded
        ? Optional.of(KeyFileEntry.of(target.kube(), target.set().namespace(), template))
        : Optional.empty();
  }

  private static CertificateText joined(CertificateText one, CertificateText other) {
    try {
      return one.with(other);
    } catch (IllegalArgumentException e) {
      throw Access.unusable(e);
    }
  }
}
