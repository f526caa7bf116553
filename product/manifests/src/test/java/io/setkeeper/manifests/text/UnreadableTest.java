package io.setkeeper.manifests.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.UnusableManifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that can't be read. The message names the line, and what people overlook in it. */
class UnreadableTest {
  private static void isRefused(String text, String why) {
    assertThatThrownBy(() -> ParsedFile.of("f.yaml", text))
        .isInstanceOf(UnusableManifest.class)
        .hasMessageContaining("f.yaml can't be read: " + why);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a:\\n\\tb: 1|line 2: it is indented with a tab",
        "a:\\n  b: 1\\n\\tc: 1|line 3: it is indented with a tab",
        "a:\\r\\n  b: c\\r\\n\\td: 1|line 3: it is indented with a tab",
        "x: 1\\n---\\na:\\n  b: c\\n\\td: 1|line 5: it is indented with a tab",
        "a: 1\\nb: {{ .Values.b }}|line 2: it belongs to a template",
        "```yaml\\na: 1\\n```|line 1: it is the fence of a code block",
        "a: 1\\nb:\u00a02|line 2: it has a no-break space (U+00A0)",
        "a:\\n  b:\u00a02|line 2: it has a no-break space (U+00A0)",
        "a: 1\\nb: \\u0007|line 2: the character U+0007 is not allowed",
        "a: *b|line 1: the alias *b has no anchor &b above it",
        "a: 1\\n<<: 2|line 2: a merge key (<<) needs a mapping",
      })
  void theLineAndTheCauseAreNamed(String text, String why) {
    isRefused(
        text.replace("\\r", "\r")
            .replace("\\n", "\n")
            .replace("\\t", "\t")
            .replace("\\u0007", "\u0007"),
        why);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[", "{a: ", "- ", "? "})
  void nestingBeyondTheLimitIsRefusedWithIt(String opening) {
    isRefused(opening.repeat(10_000), "line 1: it is nested deeper than the limit of 100 levels");
  }

  @Test
  void nestingUpToTheLimitIsRead() {
    String text = "{a: ".repeat(100) + "1" + "}".repeat(100);
    assertThat(ParsedFile.of("f.yaml", text).trees()).hasSize(1);
  }
}
