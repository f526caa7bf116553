package io.setkeeper.web;

import io.setkeeper.manifests.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ArrayNode;

/**
 * A part of a remedy: a sentence, and the command that it ends with. Pure.
 *
 * @param command empty if the sentence has none
 */
public record RemedyStep(String text, String command) {
  /** A command follows a colon, and ends with its sentence. Punctuation in quotes belongs to it. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?:^|(?<=:) )((?:setkeeper|kubectl|helm) (?:'[^']*+'|\"[^\"]*+\"|(?![.;,](?: |$)|"
              + " \\().)++)[.;,]?");

  /** Splits a remedy at its lines and after its commands. */
  public static List<RemedyStep> of(String remedy) {
    List<RemedyStep> steps = new ArrayList<>();
    for (String line : remedy.lines().map(String::strip).toList()) {
      Matcher command = COMMAND.matcher(line);
      int end = 0;
      while (command.find()) {
        steps.add(new RemedyStep(line.substring(end, command.start()).strip(), command.group(1)));
        end = command.end();
      }
      if (end < line.length()) {
        steps.add(new RemedyStep(line.substring(end).strip(), ""));
      }
    }
    return List.copyOf(steps);
  }

  /** A remedy, with a last line if it names no command. */
  static String withCommand(String remedy, String otherwise) {
    return of(remedy).stream().allMatch(step -> step.command.isEmpty())
        ? remedy + "\n" + otherwise
        : remedy;
  }

  /** The array for these steps. */
  public static ArrayNode json(List<RemedyStep> steps) {
    return Json.MAPPER.valueToTree(steps);
  }
}
