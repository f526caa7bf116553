package io.setkeeper.operations.security.rotate;

import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.OperationKind;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.engine.cluster.ClusterTarget;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.status.problem.RemedyCommands;
import java.util.Optional;

/** The operation that replaces a secret of a running set. */
public final class Rotation {
  private Rotation() {}

  /** The rotation that a request asks for. */
  public static Operation of(OperationTarget target, RotationRequest request) {
    return new Operation(
        () -> {
          ClusterTarget.refusePart(target, ClusterReason.ONLY_TOGETHER, verb(request));

          return open(new RotationScope(target, Optional.empty()), request);
        });
  }

  /** The same for all parts of a sharded cluster. */
  public static Operation of(ClusterTarget cluster, RotationRequest request) {
    return new Operation(
        () -> {
          cluster.refuseHalfConverted();
          return open(new RotationScope(cluster.config(), Optional.of(cluster)), request);
        });
  }

  private static String verb(RotationRequest request) {
    return switch (request) {
      case RotationRequest.KeyFile _ -> "rotate key-file";
      case RotationRequest.Password _ -> "rotate password";
      case RotationRequest.Certificates _, RotationRequest.OwnCertificates _ ->
          "rotate certificates";
    };
  }

  private static OperationKind kind(RotationRequest request) {
    return switch (request) {
      case RotationRequest.KeyFile _ -> OperationKind.KEY_ROTATION;
      case RotationRequest.Password _ -> OperationKind.PASSWORD_ROTATION;
      case RotationRequest.Certificates _, RotationRequest.OwnCertificates _ ->
          OperationKind.CERTIFICATE_ROTATION;
    };
  }

  private static SetProcedure open(RotationScope scope, RotationRequest request) {
    OperationGuard.of(scope.target()).admit(kind(request), verb(request));
    return switch (request) {
      case RotationRequest.KeyFile(var key) -> keyFile(scope, key.map(NewKey::of));
      case RotationRequest.Password(var password) -> password(scope, password.map(NewPassword::of));
      case RotationRequest.Certificates given -> certificates(scope, given);
      case RotationRequest.OwnCertificates(boolean newCa) -> renewal(scope, newCa);
    };
  }

  private static SetProcedure keyFile(RotationScope scope, Optional<String> wanted) {
    OperationTarget target = scope.target();
    PodTemplate template = target.template();
    KeyFileEntry file = KeyFileEntry.of(target.kube(), target.set().namespace(), template);
    scope.requireShared(it -> KeyFileEntry.of(file.kube(), file.namespace(), it), true);
    MongodAccess given = new MongodAccess(Optional.empty(), target.access().tls());
    Members members =
        scope.open(MemberTlsCredentials.of(target, template, given), Optional.of(file), _ -> false);
    return new RotationProcedure<>(
        target, template, members, new KeyRotator(file, wanted, target.patches()));
  }

  private static SetProcedure password(RotationScope scope, Optional<String> wanted) {
    OperationTarget target = scope.target();
    PodTemplate template = target.template();
    PasswordEntry password = PasswordEntry.of(target.kube(), target.set().namespace(), template);
    scope.requireShared(it -> PasswordEntry.of(password.kube(), password.namespace(), it), false);
    MongodAccess own = target.access();
    // The sidecars' own user gets another password meanwhile.
    MongodAccess given =
        new MongodAccess(
            own.credentials().filter(it -> !it.user().equals(password.user())), own.tls());
    Optional<KeyFileEntry> keyFile = keyFileIf(scope.prefersKey(given), target, template);
    Members members =
        scope.open(MemberTlsCredentials.of(target, template, given), keyFile, _ -> false);
    return new RotationProcedure<>(
        target,
        template,
        members,
        new PasswordRotator(password, wanted, members, target.patches(), target.clock()));
  }

  private static SetProcedure certificates(
      RotationScope scope, RotationRequest.Certificates given) {
    OperationTarget target = scope.target();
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
    return certificates(scope, template, files, ca, certificate);
  }

  private static RotationProcedure<?, ?> certificates(
      RotationScope scope,
      PodTemplate template,
      CertificateEntries files,
      CertificateText ca,
      Optional<NewCertificate> certificate) {
    OperationTarget target = scope.target();
    scope.requireShared(
        it -> CertificateEntries.of(files.kube(), files.namespace(), it).both(), true);
    CertificateEntries.Read present = files.read();
    if (!ca.text().equals(present.ca().text())) {
      OperationGuard.of(target)
          .admit(OperationKind.CA_ROTATION, "rotate certificates with another CA");
    }
    certificate.ifPresent(
        it -> it.check(present.view(), scope.hostNames(), target.clock().instant()));
    MongodAccess own = target.access();
    boolean hasKeyFile = template.member().filter(it -> it.has("--keyFile")).isPresent();
    Optional<KeyFileEntry> keyFile =
        keyFileIf(scope.prefersKey(own) && hasKeyFile, target, template);
    MemberTlsCredentials tls =
        MemberTlsCredentials.of(
            own,
            files,
            joined(present.ca(), ca),
            certificate.map(NewCertificate::text),
            target.clock());
    Members members =
        scope.open(
            tls,
            keyFile,
            set -> !CertificateRotator.covers(present.view(), set.hostNames().getFirst()));
    return new RotationProcedure<>(
        target,
        template,
        members,
        new CertificateRotator(files, ca, certificate, members, target.patches(), target.clock()));
  }

  private static SetProcedure renewal(RotationScope scope, boolean wantsNewCa) {
    OperationTarget target = scope.target();
    String namespace = target.set().namespace();
    PodTemplate template = target.template();
    CertificateEntries files = CertificateEntries.of(target.kube(), namespace, template);
    Optional<SetProcedure> repair = wantsNewCa ? Optional.empty() : SecretRepair.of(scope, files);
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
        certificates(scope, template, files, renewal.trusted(), renewal.certificate()),
        new RemedyCommands(target.place(), namespace));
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
