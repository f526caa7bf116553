package io.setkeeper.manifests.text;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.StringNode;

/**
 * The values of scalars, as kubectl reads them. It uses YAML 1.1, where {@code yes} is true and
 * {@code 0755} is an octal number.
 */
final class ScalarValue {
  private static final String CORE_TAG = "tag:yaml.org,2002:";
  private static final Map<String, JsonNode> WORDS = words();
  private static final Pattern INTEGER =
      Pattern.compile(
          "(?<sign>[-+]?)(?:0[xX](?<hex>\\p{XDigit}+)|0[bB](?<binary>[01]+)"
              + "|0[oO]?(?<octal>[0-7]+)|(?<decimal>0|[1-9][0-9]*))");
  private static final Map<String, Integer> RADIX =
      Map.of("hex", 16, "binary", 2, "octal", 8, "decimal", 10);
  private static final Pattern DECIMAL =
      Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");

  private ScalarValue() {}

  private static Map<String, JsonNode> words() {
    Map<String, JsonNode> words = new HashMap<>(Map.of("", NullNode.getInstance()));
    List.of("~", "null", "Null", "NULL").forEach(w -> words.put(w, NullNode.getInstance()));
    for (String word : List.of("y", "yes", "true", "on")) {
      spellings(word).forEach(w -> words.put(w, BooleanNode.TRUE));
    }
    for (String word : List.of("n", "no", "false", "off")) {
      spellings(word).forEach(w -> words.put(w, BooleanNode.FALSE));
    }
    return Map.copyOf(words);
  }

  private static List<String> spellings(String word) {
    String capital = word.substring(0, 1).toUpperCase(java.util.Locale.ROOT) + word.substring(1);
    return List.of(word, capital, word.toUpperCase(java.util.Locale.ROOT));
  }

  static JsonNode of(ScalarEvent event) {
    String text = event.getValue();
    String tag = event.getTag().orElse(event.isPlain() ? CORE_TAG : "!");
    return switch (tag) {
      case CORE_TAG + "str" -> StringNode.valueOf(text);
      case CORE_TAG + "binary" ->
          StringNode.valueOf(
              new String(Base64.getMimeDecoder().decode(text), StandardCharsets.UTF_8));
      default -> tag.startsWith(CORE_TAG) ? ofWord(text) : StringNode.valueOf(text);
    };
  }

  /** The value of a word without quotes. */
  private static JsonNode ofWord(String word) {
    JsonNode known = WORDS.get(word);
    if (known != null) {
      return known;
    }
    if ("+-.0123456789".indexOf(word.charAt(0)) < 0) {
      return StringNode.valueOf(word);
    }
    String digits = word.startsWith(".") ? word : word.replace("_", "");
    return integer(digits).or(() -> decimal(digits)).orElseGet(() -> StringNode.valueOf(word));
  }

  private static Optional<JsonNode> integer(String digits) {
    Matcher matcher = INTEGER.matcher(digits);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    return RADIX.entrySet().stream()
        .filter(radix -> matcher.start(radix.getKey()) >= 0)
        .findFirst()
        .flatMap(radix ->
            number(matcher.group("sign") + matcher.group(radix.getKey()), radix.getValue()));
  }

  private static Optional<JsonNode> number(String digits, int radix) {
    try {
      return Optional.of(number(Long.parseLong(digits, radix)));
    } catch (NumberFormatException e) {
      return Optional.empty(); // too long
    }
  }

  private static JsonNode number(long value) {
    return value == (int) value ? IntNode.valueOf((int) value) : LongNode.valueOf(value);
  }

  private static Optional<JsonNode> decimal(String digits) {
    if (!DECIMAL.matcher(digits).matches()) {
      return Optional.empty();
    }
    double value = Double.parseDouble(digits);
    if (Double.isInfinite(value)) {
      return Optional.empty();
    }
    long whole = (long) value;
    return Optional.of(
        whole == value && whole != Long.MAX_VALUE ? number(whole) : DoubleNode.valueOf(value));
  }
}
