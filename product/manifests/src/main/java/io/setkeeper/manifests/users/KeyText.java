package io.setkeeper.manifests.users;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.text.Yaml;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import tools.jackson.databind.JsonNode;

/** The content of a key file. mongod reads it as YAML: a key, or a list of keys. */
public final class KeyText {
  private static final int SHORTEST = 6;
  private static final int LONGEST = 1024;
  private static final String NOT_BASE64 = "has characters that are not valid in base64";

  /** What a tool replaces on the way to the cluster: a variable, or a reference to a store. */
  public static final Pattern PLACEHOLDER =
      Pattern.compile("\\$[{(]|\\{\\{|<path:|^(\\$\\w+$|<.+>$|(>>)?vault:|ref\\+\\w+://)");

  private KeyText() {}

  /** The text of a Secret's entry; empty if the manifest does not show it. */
  public static Optional<String> in(JsonNode secret, String key) {
    if (secret.has("sops")) {
      return Optional.empty(); // encrypted
    }
    try {
      return Fields.optional(secret, "stringData", key)
          .or(() ->
              Fields.optional(secret, "data", key)
                  .map(text -> Base64.getDecoder().decode(text.replaceAll("\\s", "")))
                  .map(bytes -> new String(bytes, StandardCharsets.UTF_8)));
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }

  /** Why mongod refuses a text. The answer shows no part of it. */
  public static Optional<String> fault(String text) {
    if (PLACEHOLDER.matcher(text).find()) {
      return Optional.empty();
    }
    try {
      return new Compose(Yaml.settingsFor(text).build())
          .composeString(text)
          .map(root -> root instanceof SequenceNode list ? list.getValue() : List.of(root))
          .map(keys -> keys.stream().flatMap(key -> fault(key).stream()).findFirst())
          .orElseGet(() -> Optional.of("is empty"));
    } catch (YamlEngineException e) {
      return Optional.of(NOT_BASE64);
    }
  }

  private static Optional<String> fault(Node node) {
    if (!(node instanceof ScalarNode scalar)) {
      return Optional.of(NOT_BASE64);
    }
    String key = scalar.getValue().replaceAll("\\s", "");
    if (!key.matches("[A-Za-z0-9+/=]*")) {
      return Optional.of(NOT_BASE64);
    }
    return key.length() < SHORTEST || key.length() > LONGEST
        ? Optional.of("has a key of %d characters".formatted(key.length()))
        : Optional.empty();
  }
}
