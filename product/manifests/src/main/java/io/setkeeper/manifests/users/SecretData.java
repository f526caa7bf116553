package io.setkeeper.manifests.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.text.Encoding;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The entries of a Secret, from a manifest or from the API server. */
public final class SecretData {
  private final JsonNode secret;

  public SecretData(JsonNode secret) {
    this.secret = secret;
  }

  public String name() {
    return Json.name(secret);
  }

  /** The keys of all entries, sorted. */
  public List<String> keys() {
    return Stream.of("data", "stringData")
        .flatMap(field -> secret.path(field).propertyNames().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * The bytes of an entry.
   *
   * @throws UnusableManifest if it is not base64
   */
  public Optional<byte[]> bytes(String key) {
    if (Json.has(secret, "stringData", key)) {
      if (Json.at(secret, "stringData", key).isContainer()) {
        throw fault(
            key, "is a list or a mapping, but a Secret has only text", "Put the value into quotes");
      }
      return Optional.of(Json.text(secret, "stringData", key).getBytes(UTF_8));
    }
    try {
      return secret.path("data").has(key)
          ? Optional.of(
              Base64.getDecoder().decode(Json.text(secret, "data", key).replaceAll("\\s", "")))
          : Optional.empty();
    } catch (IllegalArgumentException notBase64) {
      throw fault(key, "is not base64", "Write it under stringData");
    }
  }

  /**
   * The text of an entry, without the byte-order mark that its file may have had.
   *
   * @throws UnusableManifest if it is no text
   */
  public Optional<String> text(String key) {
    return bytes(key)
        .map(bytes ->
            Encoding.text(bytes)
                .orElseThrow(() -> fault(key, "is not Unicode text", "Save it as UTF-8")));
  }

  UnusableManifest fault(String key, String problem, String remedy) {
    return new UnusableManifest(
        "the key %s of Secret %s %s".formatted(key, name(), problem), remedy);
  }
}
