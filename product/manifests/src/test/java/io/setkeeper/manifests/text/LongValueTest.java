package io.setkeeper.manifests.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that are much longer than the parser's smallest buffer. */
class LongValueTest {
  private static final int LENGTH = 4_000_000;

  private static String valueIn(String text) {
    return ParsedFile.of("f.yaml", text).trees().getFirst().path("a").asString();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a: %s", "a: '%s'", "a: \"%s\"", "a: |-\n  %s", "a: >-\n  %s", "{\"a\":\"%s\"}"})
  void aLongValueIsReadInEveryStyle(String style) {
    String value = "v".repeat(LENGTH);

    assertThat(valueIn(style.formatted(value)).equals(value)).isTrue();
  }

  @Test
  void aLongCommentIsSkipped() {
    assertThat(valueIn("#" + "v".repeat(LENGTH) + "\na: b")).isEqualTo("b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"a\":{}}\n", "{\"a\":{}}", "{\"a\":\n{}}\n"})
  void manyJsonObjectsInARowAreRead(String object) {
    assertThat(ParsedFile.of("f.json", object.repeat(1000)).trees()).hasSize(1000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a: ", "a:  "})
  void aSurrogatePairIsReadAcrossTheEndOfTheBuffer(String key) {
    String value = Character.toString(0x1F600).repeat(100_000);

    assertThat(valueIn(key + value).equals(value)).isTrue();
  }
}
