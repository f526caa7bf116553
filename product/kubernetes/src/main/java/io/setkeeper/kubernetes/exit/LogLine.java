package io.setkeeper.kubernetes.exit;

import io.setkeeper.manifests.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A line that mongod has written. Its log is JSON since 4.4, and was text before. Standard error,
 * where it reports a refused option, is text in every version.
 *
 * @param severity F, E, W, I or D; {@code -} if the line is not part of the log proper, or lacks
 *     its beginning
 * @param component such as {@code STORAGE}; empty without a severity
 * @param whole the line as it is, but with unescaped quotes
 * @param text what it says to a person
 */
public record LogLine(char severity, String component, String whole, String text) {
  private static final char NONE = '-';
  private static final int LONGEST = 400;

  /** A line before 4.4: {@code 2020-11-20T07:45:36.428+0000 E STORAGE [initandlisten] …}. */
  private static final Pattern TEXT =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\S+ ([FEWID])\\d? +(\\S+) +\\[[^]]*] (.*)");

  /** The attributes that say nothing to a person, or nothing that others do not say. */
  private static final Set<String> LEFT_OUT =
      Set.of(
          "codeName",
          "file",
          "thread",
          "category",
          "verbose_level",
          "session_name",
          "session_dhandle_name");

  /** The messages that follow every fatal error. */
  private static final Pattern FOLLOWS =
      Pattern.compile(
          "\\*\\*\\*aborting after .*|Fatal assertion|Writing fatal message.*|.*the process must exit and restart.*");

  /** A line of a stack trace, or of the hex dump of a corrupt block, which has users' data. */
  private static final Pattern DUMP =
      Pattern.compile(
          "(?: [0-9a-f]{2}){16}|\\(chunk \\d+ of \\d+\\)|\"msg\":\" *(?:Frame|BACKTRACE)");

  /** The time and the thread at the beginning of WiredTiger's messages. */
  private static final Pattern WIREDTIGER = Pattern.compile("^\\[\\d+:\\d+]\\[[^]]*], ");

  /** Reads a line. */
  public static LogLine of(String line) {
    String whole = line.replace("\\\"", "\"");
    Matcher old = TEXT.matcher(line);
    if (old.matches()) {
      return new LogLine(old.group(1).charAt(0), old.group(2), whole, shortened(old.group(3)));
    }
    return entry(line)
        .map(entry ->
            new LogLine(Json.text(entry, "s").charAt(0), Json.text(entry, "c"), whole, text(entry)))
        .orElseGet(() -> new LogLine(NONE, "", whole, shortened(line.strip())));
  }

  private static Optional<JsonNode> entry(String line) {
    if (!line.startsWith("{")) {
      return Optional.empty();
    }
    try {
      return Optional.of(Json.MAPPER.readTree(line))
          .filter(entry -> !Json.text(entry, "s").isEmpty());
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }

  private static String text(JsonNode entry) {
    List<String> words = new ArrayList<>();
    collect(entry.path("attr"), words);
    String message = Json.text(entry, "msg").strip();
    return shortened(words.isEmpty() ? message : message + ": " + String.join(", ", words));
  }

  private static void collect(JsonNode attributes, List<String> words) {
    attributes.properties().stream()
        .filter(attribute -> !LEFT_OUT.contains(attribute.getKey()))
        .forEach(attribute -> {
          if (attribute.getValue().isString()) {
            words.add(WIREDTIGER.matcher(attribute.getValue().asString().strip()).replaceFirst(""));
          }
          collect(attribute.getValue(), words);
        });
  }

  private static String shortened(String text) {
    return text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "…";
  }

  /** Whether it reports an error, and not only that mongod ends because of one. */
  public boolean isError() {
    return (severity == 'E' || severity == 'F') && !FOLLOWS.matcher(text).matches() && !isDump();
  }

  /** Whether it is part of a hex dump or a stack trace. */
  public boolean isDump() {
    return DUMP.matcher(whole).find();
  }

  /** Whether it is a whole line of standard error. */
  boolean isPlain() {
    return severity == NONE && !whole.endsWith("}");
  }

  /**
   * Whether it may have the reason for the end. Other lines may quote what clients have sent. The
   * log of a key file that can't be read has the severity I.
   */
  boolean matters() {
    return (severity != 'I' && severity != 'D') || component.equals("ACCESS");
  }
}
