package io.setkeeper.engine.certificate;

import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.StatusConditions;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The way to the members' Secret in a cluster. It only creates objects that are missing, and never
 * changes one. So it can stop anywhere, and resume later.
 */
public record CertificateIssuance(
    Kube kube, SetNames names, CertificateSource source, InstantSource clock) {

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

  /** cert-manager's objects in a namespace of a cluster. */
  private record CertManager(Kube kube, String namespace) {
    private static final String API = "/apis/" + CertManagerObjects.API_VERSION;
    private static final String CERTIFICATE = "Certificate";

    /**
     * Those of the objects that don't exist.
     *
     * @throws BlockedException if they would not lead to a certificate, or would overwrite a Secret
     */
    List<ObjectNode> missing(CertificateSource source, List<ObjectNode> wanted) {
      if (kube.findAt(API).isEmpty()) {
        throw new BlockedException(IssuanceReason.NO_CERT_MANAGER.with());
      }
      Optional<ObjectNode> acme = issuer(source).filter(it -> Json.has(it, "spec", "acme"));
      if (acme.isPresent()) {
        throw new BlockedException(
            CertificateIssuance.about(IssuanceReason.PUBLIC_ISSUER, acme.get()));
      }
      wanted.stream()
          .filter(it -> Json.text(it, "kind").equals(CERTIFICATE))
          .forEach(this::requireNoRival);
      return wanted.stream().filter(it -> find(it).isEmpty()).toList();
    }

    /** A Certificate has the name of its Secret. */
    private void requireNoRival(ObjectNode certificate) {
      String name = Json.name(certificate);
      Optional<String> other =
          find(certificate)
              .map(CertManager::issuerOf)
              .filter(it -> !it.equals(issuerOf(certificate)));
      if (other.isPresent()) {
        throw new BlockedException(IssuanceReason.OTHER_ISSUER.with(name, other.get()));
      }
      boolean isTaken =
          kube.find(Ref.to(Kind.SECRET, namespace, name))
              .map(it -> Json.text(it, "metadata", "annotations", WellKnownKeys.CERTIFICATE_NAME))
              .filter(owner -> !owner.equals(name))
              .isPresent();
      if (isTaken) {
        throw new BlockedException(IssuanceReason.SECRET_TAKEN.with(name));
      }
    }

    private static String issuerOf(JsonNode certificate) {
      JsonNode issuer = Json.at(certificate, "spec", "issuerRef");
      return Fields.optional(issuer, "kind").orElse("Issuer") + " " + Json.text(issuer, "name");
    }

    /**
     * Why the last object is not ready. Each needs the one before it, so the first cause counts.
     */
    Optional<StepReason> pending(CertificateSource source, List<ObjectNode> wanted) {
      List<ObjectNode> present = wanted.stream().map(it -> find(it).orElse(it)).toList();
      return whyNotReady(present.getLast()).isEmpty()
          ? Optional.empty()
          : Stream.concat(issuer(source).stream(), present.stream())
              .flatMap(it -> whyNotReady(it).stream())
              .findFirst();
    }

    /** After a request has failed, only the condition Issuing has the cause. */
    private static Optional<StepReason> whyNotReady(JsonNode object) {
      if (message(object, "Ready", "True").isPresent()) {
        return Optional.empty();
      }
      return message(object, "Issuing", "False")
          .or(() -> message(object, "Ready", "False"))
          .map(
              it -> IssuanceReason.NOT_READY.with(Json.text(object, "kind"), Json.name(object), it))
          .or(() -> Optional.of(CertificateIssuance.about(IssuanceReason.NOT_SEEN, object)));
    }

    private static Optional<String> message(JsonNode object, String type, String status) {
      return StatusConditions.find(object, type, status).map(it -> Json.text(it, "message"));
    }

    /** The issuer that the user has named. One may use it without the right to read it. */
    private Optional<ObjectNode> issuer(CertificateSource source) {
      if (!(source instanceof CertificateSource.Issuer(String kind, String name))) {
        return Optional.empty();
      }
      return Kube.ifAllowed(() ->
          find(kind, name)
              .orElseThrow(() -> new BlockedException(IssuanceReason.NO_ISSUER.with(kind, name))));
    }

    /** Whether a Certificate is known to exist. */
    boolean hasCertificate(String name) {
      return Kube.ifAllowed(() -> find(CERTIFICATE, name).isPresent()).orElse(false);
    }

    void create(ObjectNode object) {
      kube.createAt(collection(Json.text(object, "kind")), object);
    }

    private Optional<ObjectNode> find(ObjectNode wanted) {
      return find(Json.text(wanted, "kind"), Json.name(wanted));
    }

    private Optional<ObjectNode> find(String kind, String name) {
      return kube.findAt(collection(kind) + "/" + name);
    }

    private String collection(String kind) {
      String scope = kind.equals("ClusterIssuer") ? "" : "/namespaces/" + namespace;
      return API + scope + "/" + kind.toLowerCase(Locale.ROOT) + "s";
    }
  }
}
