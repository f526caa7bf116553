package io.setkeeper.remote.kubeconfig;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.setkeeper.manifests.json.Json;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The credential that a plugin has returned: a token, a client certificate or both.
 *
 * @param expires when the plugin has to be asked again; if empty, when the API server refuses it
 */
record PluginCredential(
    Optional<String> token, Optional<Certificate> certificate, Optional<Instant> expires) {

  /** A client certificate with its key, both in PEM. */
  record Certificate(String certificate, String key) {
    @Override
    public String toString() {
      return "a client certificate";
    }
  }

  /**
   * Reads a plugin's output.
   *
   * @param apiVersion the version that the kubeconfig demands
   * @throws IllegalArgumentException if it is not a credential; the message says why
   */
  static PluginCredential parse(String output, String apiVersion) {
    JsonNode root = read(output);
    if (!Json.text(root, "apiVersion").equals(apiVersion)) {
      throw new IllegalArgumentException(
          "it returned apiVersion '%s' instead of %s"
              .formatted(Json.text(root, "apiVersion"), apiVersion));
    }
    String certificate = Json.text(root, "status", "clientCertificateData");
    String key = Json.text(root, "status", "clientKeyData");
    if (certificate.isEmpty() != key.isEmpty()) {
      throw new IllegalArgumentException("it returned a certificate or a key, but not both");
    }
    PluginCredential credential =
        new PluginCredential(
            KubeconfigContext.text(Json.text(root, "status", "token")),
            KubeconfigContext.text(certificate).map(c -> new Certificate(c, key)),
            KubeconfigContext.text(Json.text(root, "status", "expirationTimestamp"))
                .map(PluginCredential::time));
    if (credential.token().isEmpty() && credential.certificate().isEmpty()) {
      throw new IllegalArgumentException("it returned neither a token nor a certificate");
    }
    return credential;
  }

  private static JsonNode read(String output) {
    try {
      return Optional.ofNullable(Serialization.unmarshal(output, JsonNode.class))
          .orElseGet(Json::object);
    } catch (RuntimeException e) {
      throw new IllegalArgumentException("its output is not an ExecCredential", e);
    }
  }

  private static Instant time(String text) {
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "its expirationTimestamp '%s' is not a time".formatted(text), e);
    }
  }

  boolean isValidAt(Instant now) {
    return expires.filter(end -> !now.isBefore(end)).isEmpty();
  }

  /** Says what there is, without the secrets. */
  @Override
  public String toString() {
    return "credential[token=%s, certificate=%s, expires=%s]"
        .formatted(token.isPresent(), certificate.isPresent(), expires);
  }
}
