package io.setkeeper.engine.certificate;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.TlsSecret;
import io.setkeeper.mongodb.tls.CertificateText;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The two Secrets of a set with its own CA. They have the same entries as cert-manager's. */
public final class CertificateSecrets {

  public static final String TYPE = "kubernetes.io/tls";
  public static final String CERTIFICATE = "tls.crt";
  public static final String KEY = "tls.key";
  public static final String COMBINED = TlsSecret.CERTIFICATE;
  public static final String TRUSTED = TlsSecret.CA;

  private CertificateSecrets() {}

  /** The Secret of a CA. */
  public static ObjectNode ofCa(SetNames names, CertificateAuthority ca) {
    ObjectNode secret = secret(names, names.caSecret(), apart(ca.text()));
    Json.with(secret, "metadata", "annotations").put(Annotations.CA_OF, names.statefulSet());
    return secret;
  }

  /** Whether Setkeeper has made a Secret as the CA of this set. */
  public static boolean isCaOf(SetNames names, JsonNode secret) {
    return Json.text(secret, "metadata", "annotations", Annotations.CA_OF)
        .equals(names.statefulSet());
  }

  /** The members' Secret, with a new certificate. */
  public static ObjectNode ofMembers(SetNames names, CertificateAuthority ca, Instant now) {
    return ofMembers(names, ca, ca.issue("CN=" + names.statefulSet(), names.hosts(), now));
  }

  /** The members' Secret, with a certificate that the CA has issued. */
  public static ObjectNode ofMembers(
      SetNames names, CertificateAuthority ca, CertificateText certificate) {
    ObjectNode secret = secret(names, names.secret(), entries(certificate, ca.certificate()));
    Json.with(secret, "metadata", "annotations").put(Annotations.CA_SECRET, names.caSecret());
    return secret;
  }

  /** The members' Secret, with a certificate that somebody else has issued. */
  static ObjectNode ofGiven(SetNames names, CertificateText certificate, CertificateText trusted) {
    return secret(names, names.secret(), entries(certificate, trusted));
  }

  /** Replaces the trusted CAs in the members' Secret, and returns it. */
  static ObjectNode trusting(ObjectNode secret, CertificateText trusted) {
    fill(secret, entries(new CertificateText(Json.name(secret), text(secret, COMBINED)), trusted));
    return secret;
  }

  /**
   * Puts a new CA into a CA's Secret, and a certificate from it, with the same names, into each
   * Secret of members.
   *
   * @throws IllegalArgumentException if one of these has no certificate
   */
  public static void replaceKeys(ObjectNode ofCa, List<ObjectNode> ofMembers, Instant now) {
    CertificateAuthority ca = CertificateAuthority.create(now);
    fill(ofCa, apart(ca.text()));
    for (ObjectNode secret : ofMembers) {
      CertificateText former =
          new CertificateText("Secret " + Json.name(secret), text(secret, COMBINED));
      fill(secret, entries(ca.renew(former, List.of(), now), ca.certificate()));
    }
  }

  private static Map<String, String> entries(CertificateText certificate, CertificateText trusted) {
    Map<String, String> entries = new HashMap<>(apart(certificate));
    entries.put(COMBINED, certificate.text());
    entries.put(TRUSTED, trusted.text());
    return entries;
  }

  /** A certificate and its key as two entries. */
  public static Map<String, String> apart(CertificateText both) {
    return Map.of(CERTIFICATE, both.withoutKey().text(), KEY, both.keyText());
  }

  /**
   * Reads the CA in a Secret.
   *
   * @throws IllegalArgumentException if it has no CA with its key
   */
  public static CertificateAuthority authorityIn(JsonNode secret) {
    CertificateText text =
        new CertificateText(
            "Secret " + Json.name(secret), text(secret, CERTIFICATE) + "\n" + text(secret, KEY));
    if (text.certificates().getFirst().getBasicConstraints() < 0) {
      throw new IllegalArgumentException(
          text.name() + " has a certificate that is not a CA certificate");
    }
    return new CertificateAuthority(text);
  }

  private static String text(JsonNode secret, String key) {
    return new String(
        Base64.getDecoder().decode(Json.text(secret, "data", key)), StandardCharsets.UTF_8);
  }

  private static ObjectNode secret(SetNames names, String name, Map<String, String> entries) {
    ObjectNode secret = names.object("v1", "Secret", name).put("type", TYPE);
    fill(secret, entries);
    return secret;
  }

  private static void fill(ObjectNode secret, Map<String, String> entries) {
    ObjectNode data = secret.putObject("data");
    new TreeMap<>(entries)
        .forEach((key, text) ->
            data.put(
                key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
  }
}
