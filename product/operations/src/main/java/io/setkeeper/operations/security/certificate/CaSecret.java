package io.setkeeper.operations.security.certificate;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.engine.certificate.CertificateSecrets;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.operations.security.rotate.ObservedSecret;
import io.setkeeper.operations.security.rotate.SecretOwner;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The Secret with the CA that Setkeeper, or its chart, has made for a set.
 *
 * <p>A new CA replaces the former one here before any member learns of it, so its key can't be
 * lost. Until the members have dropped the former CA, an entry has that one's certificate.
 *
 * @param secret empty if it is lost
 */
record CaSecret(Kube kube, Ref ref, SetNames names, Optional<ObservedSecret> secret) {
  static final String FORMER = "former-ca.crt";

  /**
   * Reads the Secret that the members' Secret names.
   *
   * @throws BlockedException if somebody else has made their certificate
   */
  static CaSecret of(ObservedSecret members, SetNames names) {
    Optional<String> managed = members.annotation(WellKnownKeys.CERTIFICATE_NAME);
    if (managed.isPresent()) {
      throw new BlockedException(RenewalReason.BY_CERT_MANAGER.with(members.name(), managed.get()));
    }
    String name =
        members
            .annotation(Annotations.CA_SECRET)
            .orElseThrow(() -> new BlockedException(RenewalReason.NOT_OURS.with(members.name())));
    return read(members.kube(), names, name);
  }

  static CaSecret read(Kube kube, SetNames names, String name) {
    Ref ref = Ref.to(Kind.SECRET, names.namespace(), name);
    return new CaSecret(kube, ref, names, ObservedSecret.find(kube, ref.namespace(), name));
  }

  /**
   * The CA.
   *
   * @throws BlockedException if it is lost
   */
  CertificateAuthority authority() {
    try {
      return CertificateSecrets.authorityIn(
          secret
              .orElseThrow(() -> new BlockedException(RenewalReason.NO_CA.with(ref.name())))
              .object());
    } catch (IllegalArgumentException e) {
      throw new BlockedException(RenewalReason.CA_UNUSABLE.with(String.valueOf(e.getMessage())));
    }
  }

  /** The CA that is being replaced; empty if none is. */
  Optional<CertificateText> former() {
    return secret.flatMap(it -> it.text(FORMER)).map(it -> new CertificateText(FORMER, it));
  }

  boolean isAnnounced(CertificateAuthority ca) {
    return secret
        .flatMap(it -> it.annotation(Annotations.ANNOUNCED_CA))
        .equals(Optional.of(ca.text().hash()));
  }

  /** What keeps the Secret from getting another CA. */
  Optional<StepReason> obstacle() {
    return secret.flatMap(it ->
        CertificateSecrets.isCaOf(names, it.object())
            ? SecretOwner.obstacleToCertificate(it)
            : Optional.of(RenewalReason.CA_OF_ANOTHER.with(it.name())));
  }

  /** Stores a new CA, unless the Secret has changed since it was read. */
  void beginChange(CertificateAuthority next, CertificateText former) {
    ObjectNode object = CertificateSecrets.ofCa(names, next);
    Json.with(object, "data").put(FORMER, former.text().getBytes(StandardCharsets.UTF_8));
    if (!kube.find(ref).equals(secret.map(ObservedSecret::object))) {
      throw new BlockedException(RenewalReason.CA_CHANGED.with(ref.name()));
    }
    if (secret.isPresent()) {
      kube.patch(ref, Kube.patchOf(secret.get().object()).set("data", object.path("data")));
    } else {
      Json.with(object, "metadata").put("name", ref.name());
      kube.create(ref, object);
    }
  }

  void announce(CertificateAuthority ca) {
    readAgain().write(Map.of(), AnnotationPatch.set(Annotations.ANNOUNCED_CA, ca.text().hash()));
  }

  void endChange() {
    readAgain().write(Map.of(FORMER, Optional.empty()), AnnotationPatch.NONE);
  }

  private ObservedSecret readAgain() {
    return ObservedSecret.read(kube, ref.namespace(), ref.name());
  }
}
