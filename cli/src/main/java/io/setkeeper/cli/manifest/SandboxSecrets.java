package io.setkeeper.cli.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.rule.Yaml;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.operations.certificate.CertificateSecrets;
import io.setkeeper.server.manifest.SourceFile;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What a sandbox gets of the Secrets in a {@link SetFolder}, which are those of production. */
public final class SandboxSecrets {
  private SandboxSecrets() {}

  /**
   * Adds the Secrets of each such folder, unless the user has named their file.
   *
   * @param files what was read for the names
   * @param out receives a line for each added file
   */
  public static List<SourceFile> addTo(
      List<SourceFile> files, List<String> names, Consumer<String> out) {
    List<SourceFile> all = new ArrayList<>(files);
    for (SourceFile file : SourceReader.read(SetFolder.unreadSecrets(names, files))) {
      String name = file.source().name();
      all.add(SourceFile.made(name, text(ParsedFile.of(name, file.source().text()).trees())));
      out.accept(name + ": the sandbox gets other passwords and another key file");
    }
    return all;
  }

  private static String text(List<JsonNode> secrets) {
    List<String> authorities =
        secrets.stream()
            .map(it -> Json.text(it, "metadata", "annotations", CertificateSecrets.CA_SECRET))
            .toList();
    return secrets.stream()
        .filter(it -> !authorities.contains(Json.name(it)))
        .filter(
            it ->
                it.findValue("RESTIC_REPOSITORY") == null
                    && it.findValue("RESTIC_PASSWORD") == null)
        .map(it -> Yaml.block(withOtherLogin(it)) + "\n")
        .collect(Collectors.joining("---\n"));
  }

  private static JsonNode withOtherLogin(JsonNode secret) {
    JsonNode copy = secret.deepCopy();
    if (copy.path("metadata").path("annotations") instanceof ObjectNode annotations) {
      annotations.remove(CertificateSecrets.CA_SECRET);
    }
    for (String key : List.of("password", "key")) {
      if (copy.path("stringData") instanceof ObjectNode entries && entries.has(key)) {
        entries.put(key, derived(entries.path(key).toString()));
      }
    }
    return copy;
  }

  /** A hash, because a second {@code up} must bring the values that the set has already. */
  private static String derived(String value) {
    try {
      return HexFormat.of()
          .formatHex(
              MessageDigest.getInstance("SHA-256").digest(("sandbox:" + value).getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
