package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The output of findings, for people and as JSON. */
public final class FindingText {
  private FindingText() {}

  /** The problem, which stands out, and its remedy. */
  public static List<String> lines(Diagnostic finding) {
    return List.of(
        "%s %s: %s: %s [%s]"
            .formatted(
                finding.severity().toString().toUpperCase(Locale.ROOT),
                finding.file(),
                finding.object(),
                finding.cause(),
                finding.code().label()),
        "  " + finding.remedy().replace("\n", "\n  "));
  }

  /** The finding as a JSON object. */
  public static ObjectNode json(Diagnostic finding) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("code", finding.code().label())
        .put("check", finding.code().label())
        .put("severity", finding.severity().toString())
        .put("file", finding.file())
        .put("object", finding.object())
        .put("problem", finding.cause())
        .put("remedy", finding.remedy());
  }
}
