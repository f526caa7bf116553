package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OtherSite;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.CertificateView;
import io.setkeeper.remote.cluster.Kube;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * The Secret {@code access}, and the one member of a {@link FakeSet} that reads it at its start.
 */
public final class RotatingMembers implements RotationMembers {
  private static final String SECRET = "/api/v1/namespaces/shop/secrets/access";

  public final FakeSet set;

  /** The members of the other site that fail every test. */
  public List<String> unprepared = List.of("far");

  private final List<String> history = new ArrayList<>();
  private final ObjectNode secret = Meta.create("v1", "Secret", "shop", "access");
  private Iterator<Outcome> outcomes = List.<Outcome>of().iterator();
  private Map<String, String> readByMongod;

  public RotatingMembers(ProcedureFixture fixture, Map<String, String> texts) {
    set = new FakeSet(fixture, "db", 1);
    readByMongod = texts;
    texts.forEach((key, text) ->
        Json.with(secret, "data")
            .put(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
    Json.with(secret, "metadata").put("resourceVersion", "7");
    fixture.objects().put(SECRET, secret);
    fixture.objects().after("PATCH " + SECRET, _ -> history.add(texts().toString()));
    set.afterPatch(_ -> {
      history.add("pods");
      readByMongod = texts();
    });
  }

  /** The entries of the certificate and its CA in that Secret. */
  public static CertificateEntries certificateEntries(Kube kube) {
    return new CertificateEntries(
        kube,
        "shop",
        new SecretEntry("access", "tls.pem"),
        new SecretEntry("access", "ca.crt"),
        false);
  }

  public PodTemplate template() {
    return PodTemplate.of(set.statefulSet);
  }

  /** Prepares the answers to the attempts to change the user's password. */
  void answer(Outcome... outcomes) {
    this.outcomes = List.of(outcomes).iterator();
  }

  @Override
  public OtherSite otherSite() {
    return (_, _) -> Optional.of(unprepared);
  }

  public void fallIll() {
    set.isHealthy = false;
  }

  public void labelSecret(String name, String value) {
    Json.with(secret, "metadata", "labels").put(name, value);
  }

  public void annotateSecret(String name, String value) {
    Json.with(secret, "metadata", "annotations").put(name, value);
  }

  /** What was changed, in order: the Secret's texts, the user's password, and {@code pods}. */
  public List<String> history() {
    return history;
  }

  /** The texts in the Secret. */
  public Map<String, String> texts() {
    Map<String, String> texts = new TreeMap<>();
    Fields.strings(secret, "data")
        .forEach((key, base64) ->
            texts.put(key, new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8)));
    return texts;
  }

  @Override
  public ObservedSet read() {
    return set.isHealthy ? set.read() : set.read(FakeSet.NO_MEMBERS);
  }

  @Override
  public List<StepReason> warnings(ObservedSet seen) {
    return List.of();
  }

  @Override
  public Optional<SecretEntry> keyFile() {
    return Optional.empty();
  }

  @Override
  public Outcome changePassword(ObservedSet seen, Credentials next) {
    history.add("user=" + next.password());
    return outcomes.next();
  }

  @Override
  public List<Optional<CertificateView>> served(ObservedSet seen) {
    CertificateText certificate =
        new CertificateText("mongod", Objects.requireNonNull(readByMongod.get("tls.pem")));
    return List.of(Optional.of(certificate.view(certificate)));
  }

  @Override
  public void close() {}
}
