package io.setkeeper.manifests.drift;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.manifests.text.Patch;
import io.setkeeper.manifests.users.SecretData;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** The copy of rotated credentials from a live Secret to its manifest. */
public final class SecretPatch {
  private static final Pattern PLACEHOLDER =
      Pattern.compile(
          "\\$\\{.*}|\\$\\(.*\\)|\\$[A-Z_][A-Z_\\d]*|\\{\\{.*}}|<.*>|#\\{.*}#?"
              + "|(ref\\+\\w+|op)://.*|vault:.*|(ENC|EJ)\\[.*]");

  private static final Pattern DUMMY =
      Pattern.compile("(?i)|(change|replace)[-_ ]?(me|it|this)|todo|placeholder|x{3,}");

  private static final Pattern CREDENTIAL =
      Pattern.compile("(?i).*(password|secret|token|key|sas|credentials|uri|\\.pem|\\.json)");

  private SecretPatch() {}

  /** The names of the Secrets that have an aspect of a live StatefulSet. */
  public static List<String> names(Aspect aspect, JsonNode statefulSet, LiveNamespace live) {
    if (!aspect.isSecret()) {
      return List.of();
    }
    PodTemplate pod = live.template(statefulSet);
    Stream<String> names =
        switch (aspect) {
          case KEY_FILE -> ofFiles(pod, "--keyFile");
          case PASSWORD ->
              pod.sidecars().stream()
                  .flatMap(it -> SecretEntry.ofPassword(it).stream())
                  .map(SecretEntry::secret);
          case CERTIFICATES ->
              ofFiles(
                      pod,
                      "--tlsCertificateKeyFile",
                      "--sslPEMKeyFile",
                      "--tlsCAFile",
                      "--sslCAFile")
                  .flatMap(name -> Stream.concat(Stream.of(name), authority(name, live).stream()));
          default ->
              UserAnnotations.of(Fields.strings(statefulSet, "metadata", "annotations"))
                  .secrets(Principal.Kind.USER)
                  .stream();
        };
    return names.toList();
  }

  private static Stream<String> ofFiles(PodTemplate pod, String... flags) {
    return Stream.of(flags)
        .flatMap(flag -> pod.serverFile(flag).stream())
        .map(SecretEntry::secret)
        .distinct();
  }

  private static Optional<String> authority(String secret, LiveNamespace live) {
    return live.find(Kind.SECRET, secret)
        .flatMap(it -> Fields.optional(it, "metadata", "annotations", Annotations.CA_SECRET));
  }

  /** Whether a manifest is encrypted or has placeholders. It must not get credentials in clear. */
  public static boolean isConcealed(JsonNode declared) {
    return declared.has("sops")
        || Stream.concat(
                Fields.strings(declared, "data").values().stream().map(SecretPatch::decoded),
                Fields.strings(declared, "stringData").values().stream())
            .map(String::strip)
            .anyMatch(PLACEHOLDER.asMatchPredicate());
  }

  /** Whether a manifest has a real password or key in clear. */
  public static boolean hasCredentials(JsonNode declared) {
    SecretData data = new SecretData(declared);
    return !isConcealed(declared)
        && data.keys().stream()
            .filter(CREDENTIAL.asMatchPredicate())
            .flatMap(it -> data.text(it).stream())
            .anyMatch(it -> !DUMMY.matcher(it.strip()).matches());
  }

  /** Whether a patch would put credentials where a manifest has a dummy value, or none. */
  static boolean replacesDummy(Patch patch) {
    return patch.fields().stream()
        .filter(field -> !Json.text(patch.result().at(field)).isEmpty())
        .map(field -> Json.text(patch.original().at(field)))
        .flatMap(value -> Stream.of(value, decoded(value)))
        .anyMatch(value -> DUMMY.matcher(value.strip()).matches());
  }

  /** Some tools expect a placeholder under {@code data} in base64, and others as plain text. */
  private static String decoded(String value) {
    try {
      return new String(Base64.getDecoder().decode(value.strip()), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException notBase64) {
      return value;
    }
  }

  /** The patch of a manifest. It adds no entry that the manifest does not have. */
  public static Patch of(Aspect aspect, JsonNode declared, JsonNode live) {
    Patch patch = new Patch(declared);
    SecretData written = new SecretData(declared);
    SecretData running = new SecretData(live);
    boolean isUser = aspect == Aspect.USER_PASSWORDS;
    // A rotation changes the username. Another password alone is an edit that awaits its apply.
    boolean keeps =
        isUser
            && written.text("username").equals(running.text("username"))
            && Meta.annotation(live, Annotations.USER_MARK).isEmpty();
    for (String section : List.of("data", "stringData")) {
      for (String key : declared.path(section).propertyNames()) {
        JsonPointer field = JsonPointer.compile("/" + section).appendProperty(key);
        Optional<byte[]> value = running.bytes(key);
        if (value.isEmpty() || (isUser && !key.matches("username|password"))) {
          continue;
        }
        boolean isSame =
            written.bytes(key).filter(it -> Arrays.equals(it, value.get())).isPresent();
        patch.set(field, keeps || isSame ? declared.at(field) : encoded(section, value.get()));
      }
    }
    patch.refresh("/metadata/annotations", key -> key.startsWith(Annotations.ROTATE_PREFIX), live);
    return patch;
  }

  private static JsonNode encoded(String section, byte[] value) {
    return StringNode.valueOf(
        section.equals("data")
            ? Base64.getEncoder().encodeToString(value)
            : new String(value, StandardCharsets.UTF_8));
  }
}
