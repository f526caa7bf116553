package io.setkeeper.operations.security.certificate;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Pod;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetClient;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.engine.certificate.CertificateSecrets;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.operations.security.rotate.CertificateEntries;
import io.setkeeper.operations.security.rotate.ObservedSecret;
import io.setkeeper.operations.security.rotate.RotationReason;
import io.setkeeper.operations.security.rotate.SecretOwner;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PrivateDirectory;
import io.setkeeper.remote.cluster.Ref;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The repair of a TLS Secret that was deleted or overwritten, from the CA that Setkeeper has
 * generated for the set.
 *
 * <p>It applies only while a member still uses a certificate from that CA, or if no member runs and
 * the Secret does not belong to another CA. The new certificate has the same subject and names, so
 * those members accept it. It does not wait for a healthy set, and restarts no pod.
 *
 * @param damaged empty if the Secret does not exist
 */
record TlsSecretRepair(
    OperationTarget target,
    ObservedSet set,
    SetNames names,
    Optional<ObservedSecret> damaged,
    ObjectNode repaired)
    implements SetProcedure {
  /** The repair; empty if the Secret is intact, or if the set does not use a CA of Setkeeper's. */
  static Optional<SetProcedure> of(OperationTarget target, CertificateEntries files) {
    SetNames names = SetNames.of(target);
    if (!files
        .both()
        .equals(
            List.of(
                new SecretEntry(names.secret(), CertificateSecrets.COMBINED),
                new SecretEntry(names.secret(), CertificateSecrets.TRUSTED)))) {
      return Optional.empty();
    }
    Optional<ObservedSecret> secret =
        ObservedSecret.find(target.kube(), names.namespace(), names.secret());
    return Optional.of(CaSecret.read(target.kube(), names, names.caSecret()))
        .filter(it ->
            it.secret().filter(ca -> CertificateSecrets.isCaOf(names, ca.object())).isPresent()
                && it.former().isEmpty())
        .map(it -> it.authority().issuingFor(target.policy().certificateLifetime()))
        .filter(ca -> secret.filter(it -> isIntact(it, ca)).isEmpty())
        .flatMap(ca -> prepare(target, names, secret, ca));
  }

  /** A Secret that also has another CA is intact: a rotation to that one may be in progress. */
  static boolean isIntact(ObservedSecret secret, CertificateAuthority ca) {
    CertificateText trusted =
        new CertificateText(secret.name(), secret.text(CertificateSecrets.TRUSTED).orElse(""));
    CertificateText certificate =
        new CertificateText(secret.name(), secret.text(CertificateSecrets.COMBINED).orElse(""));
    try {
      certificate.checkKey();
      return trusted.contains(ca.certificate())
          && (ca.hasIssued(certificate) || trusted.trusts(certificate));
    } catch (IllegalArgumentException invalid) {
      return false;
    }
  }

  private static Optional<SetProcedure> prepare(
      OperationTarget target,
      SetNames names,
      Optional<ObservedSecret> secret,
      CertificateAuthority ca) {
    List<ObservedSet> sets = new ArrayList<>();
    List<CertificateText> served = new ArrayList<>();
    try (PrivateDirectory directory = PrivateDirectory.create()) {
      // The CA only spares the reading its timeouts. The certificates can be read without
      // credentials.
      MongodAccess access =
          new MongodAccess(
              Optional.empty(),
              Optional.of(
                  TlsSettings.trusting(directory.write("ca.pem", ca.certificate().text()))));
      for (MongoSet set : target.deployment().replicaSets()) {
        try (SetClient client = target.of(target.deployment().open(set)).open(access)) {
          sets.add(client.read());
          for (Pod pod : sets.getLast().snapshot().pods()) {
            client.send(pod, Mongods::servedChain).ifPresent(served::add);
          }
        }
      }
    }
    Instant now = target.clock().instant();
    return served.stream()
        .filter(ca::hasIssued)
        .findFirst()
        .map(it -> CertificateSecrets.ofMembers(names, ca, ca.renew(it, names.hosts(), now)))
        .or(() -> served.isEmpty() ? withoutMembers(names, secret, ca, now) : Optional.empty())
        .map(it -> new TlsSecretRepair(target, sets.getFirst(), names, secret, it));
  }

  /** The new Secret if no member shows its CA; empty if the intact entries are another CA's. */
  static Optional<ObjectNode> withoutMembers(
      SetNames names, Optional<ObservedSecret> secret, CertificateAuthority ca, Instant now) {
    Optional<CertificateText> certificate =
        secret.flatMap(it -> readable(it, CertificateSecrets.COMBINED));
    if (certificate.filter(ca::hasIssued).isPresent()) {
      return certificate.map(
          it -> CertificateSecrets.ofMembers(names, ca, ca.renew(it, names.hosts(), now)));
    }
    boolean isOwn =
        secret
            .flatMap(it -> readable(it, CertificateSecrets.TRUSTED))
            .map(it -> it.contains(ca.certificate()))
            .orElse(certificate.isEmpty());
    return isOwn ? Optional.of(CertificateSecrets.ofMembers(names, ca, now)) : Optional.empty();
  }

  private static Optional<CertificateText> readable(ObservedSecret secret, String key) {
    try {
      return secret
          .text(key)
          .map(it -> new CertificateText(key, it))
          .filter(it -> !it.certificates().isEmpty());
    } catch (IllegalArgumentException garbled) {
      return Optional.empty();
    }
  }

  @Override
  public ObservedSet read() {
    return set;
  }

  @Override
  public Plan plan(ObservedSet seen) {
    return new Plan(
        List.of(RenewalReason.REPAIR.with(names.secret(), names.caSecret())),
        List.of(new Plan.Step(RotationReason.WRITE_CERTIFICATE.with(names.secret()))),
        damaged.flatMap(SecretOwner::obstacleToCertificate).stream().toList(),
        List.of(),
        List.of());
  }

  @Override
  public StepResult step(ObservedSet seen) {
    List<StepReason> obstacles = plan(seen).obstacles();
    if (!obstacles.isEmpty()) {
      return StepResult.Blocked.before(obstacles, RotationReason.CANT_BEGIN::with);
    }
    if (!ObservedSecret.find(target.kube(), names.namespace(), names.secret()).equals(damaged)) {
      return StepResult.Blocked.refused(RenewalReason.CA_CHANGED.with(names.secret()));
    }
    if (damaged.isPresent()) {
      ObjectNode patch = Kube.patchOf(damaged.get().object()).set("data", repaired.path("data"));
      AnnotationPatch.set(Annotations.CA_SECRET, names.caSecret()).addTo(patch);
      target.kube().patch(damaged.get().ref(), patch);
    } else {
      target.kube().create(Ref.to(Kind.SECRET, names.namespace(), names.secret()), repaired);
    }
    return new StepResult.Done(
        List.of(
            RotationReason.CERTIFICATE_WRITTEN.with(names.secret()),
            RenewalReason.REPAIRED.with()));
  }
}
