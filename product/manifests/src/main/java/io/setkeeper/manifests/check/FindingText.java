package io.setkeeper.manifests.check;

import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The output of findings, for people and as JSON. */
public final class FindingText {
  private FindingText() {}

  /** Two lines: the problem, which stands out, and its remedy. */
  public static List<String> lines(Finding finding) {
    return List.of(
        "%s %s: %s: %s [%s]"
            .formatted(
                finding.severity().toString().toUpperCase(Locale.ROOT),
                finding.file(),
                finding.object(),
                finding.problem(),
                finding.check()),
        "  " + finding.remedy());
  }

  /** The finding as a JSON object. */
  public static ObjectNode json(Finding finding) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("check", finding.check())
        .put("severity", finding.severity().toString())
        .put("file", finding.file())
        .put("object", finding.object())
        .put("problem", finding.problem())
        .put("remedy", finding.remedy());
  }
}
