package io.setkeeper.server.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.authoring.create.JoinSettings;
import io.setkeeper.authoring.create.ManifestDirectory;
import io.setkeeper.authoring.files.SourceFile;
import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.certificate.CertificateSecrets;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.text.Yaml;
import io.setkeeper.manifests.users.SecretData;
import io.setkeeper.remote.CommandException;
import io.setkeeper.status.backup.RepositoryAddress;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a sandbox gets of the Secrets in a {@link ManifestDirectory}, which are those of production.
 */
public final class SandboxSecrets {
  private SandboxSecrets() {}

  /**
   * Adds the Secrets of each such directory, unless the user has named their file.
   *
   * @param files what was read for the names
   * @param keepsBackups whether the sandbox may use repositories on other machines
   * @param out receives a line for each added file
   */
  public static List<SourceFile> addTo(
      List<SourceFile> files, List<String> names, boolean keepsBackups, Consumer<String> out) {
    List<SourceFile> all = new ArrayList<>(files);
    for (SourceFile file : SourceReader.read(ManifestDirectory.unreadSecrets(names, files))) {
      String name = file.source().name();
      List<JsonNode> production = ParsedFile.of(name, file.source().text()).trees();
      List<JsonNode> ofBackups = production.stream().filter(SandboxSecrets::isOfBackups).toList();
      List<ObjectNode> secrets =
          production.stream()
              .filter(it -> it.isObject() && !isOfBackups(it))
              .map(it -> (ObjectNode) it.deepCopy())
              .collect(Collectors.toCollection(ArrayList::new));
      if (!secrets.isEmpty() && files.stream().noneMatch(SandboxSecrets::joinsLocalSource)) {
        replaceValues(name, secrets);
        out.accept(name + ": the sandbox gets other passwords and keys");
      }
      if (keepsBackups || areOfDirectory(ofBackups)) {
        ofBackups.forEach(it -> secrets.add(it.asObject()));
      }
      if (secrets.isEmpty()) {
        continue;
      }
      all.add(
          SourceFile.made(
              name,
              secrets.stream()
                  .map(it -> Yaml.block(it) + "\n")
                  .collect(Collectors.joining("---\n"))));
    }
    return all;
  }

  /** Such a set needs the key and the CA of its source. */
  private static boolean joinsLocalSource(SourceFile file) {
    return ParsedFile.of(file.source().name(), file.source().text()).trees().stream()
        .anyMatch(it -> JoinSettings.isLocal(Fields.strings(it, "metadata", "annotations")));
  }

  private static boolean isOfBackups(JsonNode secret) {
    return secret.findValue("RESTIC_REPOSITORY") != null
        || secret.findValue("RESTIC_PASSWORD") != null;
  }

  /** Whether the Secrets name only repositories that are directories. */
  private static boolean areOfDirectory(List<JsonNode> secrets) {
    List<String> addresses =
        secrets.stream()
            .flatMap(it -> new SecretData(it).text("RESTIC_REPOSITORY").stream())
            .toList();
    return !addresses.isEmpty()
        && addresses.stream().allMatch(it -> new RepositoryAddress(it).directory().isPresent());
  }

  private static void replaceValues(String file, List<ObjectNode> secrets) {
    secrets.addAll(missingCas(secrets));
    for (ObjectNode secret : secrets) {
      replaceCredentials(secret);
      replaceCa(file, secret, secrets);
    }
  }

  /**
   * If the Secret is that of a CA, it and its certificates get new keys. A second {@code up} keeps
   * the first ones.
   */
  private static void replaceCa(String file, ObjectNode secret, List<ObjectNode> all) {
    List<ObjectNode> issued =
        all.stream()
            .filter(it -> Meta.annotation(it, Annotations.CA_SECRET).equals(Json.name(secret)))
            .toList();
    if (issued.isEmpty()) {
      return;
    }
    try {
      CertificateSecrets.replaceKeys(secret, issued, Instant.now());
    } catch (IllegalArgumentException e) {
      throw new CommandException(file + ": " + e.getMessage(), "Correct the file");
    }
  }

  /** An empty Secret for each CA that its owner keeps elsewhere. */
  private static List<ObjectNode> missingCas(List<ObjectNode> secrets) {
    List<String> present = secrets.stream().map(Json::name).toList();
    return secrets.stream()
        .map(it ->
            Meta.create(
                "v1", "Secret", Json.namespace(it), Meta.annotation(it, Annotations.CA_SECRET)))
        .filter(it -> !Json.name(it).isEmpty() && !present.contains(Json.name(it)))
        .distinct()
        .toList();
  }

  private static void replaceCredentials(ObjectNode secret) {
    for (String key : List.of("password", "key")) {
      if (secret.path("stringData") instanceof ObjectNode entries && entries.has(key)) {
        entries.put(key, derived(entries.path(key).toString()));
      }
    }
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
