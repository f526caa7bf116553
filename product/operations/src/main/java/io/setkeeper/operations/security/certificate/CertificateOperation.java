package io.setkeeper.operations.security.certificate;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.operations.security.rotate.CertificateEntries;
import io.setkeeper.operations.security.rotate.KeyFileEntry;
import io.setkeeper.operations.security.rotate.MemberTlsCredentials;
import io.setkeeper.operations.security.rotate.Rotation;
import io.setkeeper.operations.security.rotate.RotationClient;
import io.setkeeper.operations.security.rotate.RotationMembers;
import io.setkeeper.operations.security.rotate.RotationProcedure;
import io.setkeeper.operations.security.rotate.RotationReason;
import io.setkeeper.operations.security.rotate.SecretInput;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.status.problem.RemedyCommands;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The operations that replace the members' certificate, and the CAs that they trust. */
public final class CertificateOperation {
  private CertificateOperation() {}

  /**
   * Rotates to the user's files, which are in PEM.
   *
   * @param certificate the new certificate; empty to trust a CA in addition
   * @param key its key; empty if {@code certificate} has it
   * @param ca the CAs to trust; empty for the present ones
   */
  public static Operation rotate(
      OperationTarget target,
      Optional<SecretInput> certificate,
      Optional<SecretInput> key,
      Optional<SecretInput> ca) {
    return new Operation(() -> {
      target.admit(OperationKind.CERTIFICATE_ROTATION, "rotate certificates");
      if (certificate.isEmpty() && (ca.isEmpty() || key.isPresent())) {
        throw new BlockedException(RotationReason.NO_NEW_CERTIFICATE.with());
      }
      Rotation rotation = new Rotation(target, target.template());
      CertificateEntries files = entries(target, rotation.template());
      CertificateText trusted =
          ca.map(NewCertificate::authorities).orElseGet(() -> files.read().ca());
      return procedure(
          rotation, files, trusted, certificate.map(it -> NewCertificate.of(it, key, trusted)));
    });
  }

  /**
   * Renews a certificate that Setkeeper has issued, or repairs its Secret.
   *
   * @param wantsNewCa whether its CA is replaced too, although it does not expire soon
   */
  public static Operation renew(OperationTarget target, boolean wantsNewCa) {
    return new Operation(() -> renewal(target, wantsNewCa));
  }

  private static SetProcedure renewal(OperationTarget target, boolean wantsNewCa) {
    target.admit(OperationKind.CERTIFICATE_ROTATION, "rotate certificates");
    Rotation rotation = new Rotation(target, target.template());
    CertificateEntries files = entries(target, rotation.template());
    Optional<SetProcedure> repair =
        wantsNewCa ? Optional.empty() : TlsSecretRepair.of(target, files);
    if (repair.isPresent()) {
      return repair.get();
    }
    CertificateEntries.Read present = files.read();
    CaSecret stored = CaSecret.of(present.certificateSecret(), SetNames.of(target));
    Renewal renewal =
        Renewal.of(
            present,
            stored,
            wantsNewCa,
            target.policy().certificateLifetime(),
            target.clock().instant());
    return new RenewalProcedure(
        renewal,
        stored,
        files,
        procedure(rotation, files, renewal.trusted(), renewal.certificate()),
        new RemedyCommands(target.runtime(), target.set().namespace()));
  }

  private static RotationProcedure<?, ?> procedure(
      Rotation rotation,
      CertificateEntries files,
      CertificateText ca,
      Optional<NewCertificate> certificate) {
    OperationTarget target = rotation.target();
    rotation.requireShared(it -> entries(target, it).both(), true);
    CertificateEntries.Read present = files.read();
    if (!ca.text().equals(present.ca().text())) {
      OperationGuard.of(target)
          .admit(OperationKind.CA_ROTATION, "rotate certificates with another CA");
    }
    List<String> hosts =
        target.deployment().statefulSets().stream().flatMap(it -> it.hostNames().stream()).toList();
    certificate.ifPresent(it -> it.check(present.view(), hosts, target.clock().instant()));
    MongodAccess own = target.access();
    Optional<KeyFileEntry> keyFile =
        rotation
            .template()
            .member()
            .filter(it -> it.has("--keyFile"))
            .flatMap(_ -> rotation.keyFileInsteadOf(own));
    CertificateText cas = Access.using(() -> present.ca().with(ca));
    MemberTlsCredentials tls =
        MemberTlsCredentials.of(
            own, files, cas, certificate.map(NewCertificate::text), target.clock());
    Predicate<MongoSet> lacksNames =
        set -> !CertificateRotator.covers(present.view(), set.hostNames().getFirst());
    RotationMembers members = new RotationClient(target, tls, keyFile, lacksNames);
    return rotation.procedure(
        members,
        new CertificateRotator(files, ca, certificate, members, target.patches(), target.clock()));
  }

  private static CertificateEntries entries(OperationTarget target, PodTemplate template) {
    return CertificateEntries.of(target.kube(), target.set().namespace(), template);
  }
}
