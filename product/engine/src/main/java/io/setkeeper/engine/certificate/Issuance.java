package io.setkeeper.engine.certificate;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The way to the members' Secret in a cluster. It only creates objects that are missing, and never
 * changes one. So it can stop anywhere, and go on later.
 */
public record Issuance(Kube kube, SetNames names, CertificateSource source, InstantSource clock) {

  /**
   * The steps that are left; empty if the Secret is ready. It changes nothing.
   *
   * @throws BlockedException if another object is in the way, or cert-manager can't do it
   */
  public List<StepReason> left() {
    List<StepReason> steps = new ArrayList<>();
    missing().forEach(object -> steps.add(about(IssuanceReason.CREATE, object)));
    if (pending().isPresent()) {
      steps.add(IssuanceReason.AWAIT.with(names.secret()));
    }
    return steps;
  }

  /**
   * Creates the next object, or says why cert-manager is not done. Empty if the Secret is ready.
   */
  public Optional<StepResult> step() {
    return missing().stream()
        .findFirst()
        .map(this::create)
        .or(() -> pending().map(StepResult.Waiting::new));
  }

  /** Whether Setkeeper issues the certificate itself. */
  public boolean isOwn() {
    return source instanceof CertificateSource.OwnCa;
  }

  private StepResult create(ObjectNode object) {
    if (isOwn()) {
      kube.create(secret(Json.name(object)), object);
    } else {
      certManager().create(object);
    }
    return new StepResult.Applied(about(IssuanceReason.CREATED, object));
  }

  private List<ObjectNode> missing() {
    return isOwn() ? missingSecrets() : certManager().missing(source, objects());
  }

  private Optional<StepReason> pending() {
    return isOwn() ? Optional.empty() : certManager().pending(source, objects());
  }

  private List<ObjectNode> missingSecrets() {
    if (kube.find(secret(names.secret())).isPresent()) {
      return List.of();
    }
    if (certManager().hasCertificate(names.secret())) {
      throw new BlockedException(IssuanceReason.CERTIFICATE_EXISTS.with(names.secret()));
    }
    return kube.find(secret(names.caSecret()))
        .map(ca -> List.of(CertificateSecrets.ofMembers(names, authority(ca), clock.instant())))
        .orElseGet(this::objects);
  }

  private CertificateAuthority authority(JsonNode secret) {
    if (!CertificateSecrets.isCaOf(names, secret)) {
      throw new BlockedException(IssuanceReason.CA_NAME_TAKEN.with(names.caSecret()));
    }
    try {
      return CertificateSecrets.authorityIn(secret);
    } catch (IllegalArgumentException e) {
      throw new BlockedException(
          IssuanceReason.CA_UNUSABLE.with(names.caSecret(), String.valueOf(e.getMessage())));
    }
  }

  private List<ObjectNode> objects() {
    return source.objects(names, clock.instant());
  }

  private CertManager certManager() {
    return new CertManager(kube, names.namespace());
  }

  private Ref secret(String name) {
    return Ref.to(Kind.SECRET, names.namespace(), name);
  }

  static StepReason about(IssuanceReason code, JsonNode object) {
    return code.with(Json.text(object, "kind"), Json.name(object));
  }
}
