package io.setkeeper.manifests.drift;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The credentials that a pod template has as literal values, instead of in a Secret. */
final class InlineCredentials {
  private static final String HIDDEN = "KEEP-YOUR-VALUE";
  private static final String OPTION = "--\\w*[Pp]assword";
  private static final Pattern VARIABLE =
      Pattern.compile("(PASS(WORD|PHRASE)?|SECRET|TOKEN|_SAS|(ACCESS|ACCOUNT|API)_KEY)$");
  private static final Pattern IN_URL = Pattern.compile("://[^\\s:/@]*:\\S*@");
  private static final Pattern IN_COMMAND =
      Pattern.compile("(" + OPTION + "(?:=| +))(?:'[^']*'|\"[^\"]*\"|\\S+)");

  private InlineCredentials() {}

  /** Whether an environment variable has one. */
  static boolean isIn(JsonNode variable) {
    return variable.has("value")
        && (VARIABLE.matcher(Json.text(variable, "name")).find()
            || IN_URL.matcher(Json.text(variable, "value")).find());
  }

  /** Replaces those in the variables and options of a manifest with a placeholder. */
  static void hide(ObjectNode manifest) {
    manifest.findParents("env").stream()
        .flatMap(container -> Fields.objects(container, "env").stream())
        .filter(InlineCredentials::isIn)
        .forEach(it -> it.put("value", HIDDEN));
    manifest.findValues("command").forEach(InlineCredentials::hideOptions);
    manifest.findValues("args").forEach(InlineCredentials::hideOptions);
  }

  private static void hideOptions(JsonNode list) {
    if (list instanceof ArrayNode words) {
      for (int i = 0; i < words.size(); i++) {
        boolean isValue = i > 0 && words.path(i - 1).asString("").matches(OPTION);
        String word = words.path(i).asString("");
        words.set(i, isValue ? HIDDEN : IN_COMMAND.matcher(word).replaceAll("$1" + HIDDEN));
      }
    }
  }
}
