package io.setkeeper.manifests.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The content of files, which is what kubectl 1.32 reads from them. */
class KubectlReadingTest {
  private static JsonNode read(String yaml) {
    return ParsedFile.of("f.yaml", yaml).trees().getFirst();
  }

  private static JsonNode json(String json) {
    return JsonMapper.shared().readTree(json.replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      value = {
        "yes, true",
        "y, true",
        "On, true",
        "off, false",
        "n, false",
        "tRue, 'tRue'",
        "~, null",
        "NULL, null",
        "0755, 493",
        "0o17, 15",
        "08, 8",
        "012345678, 12345678",
        "0x1F, 31",
        "-0x10, -16",
        "0b11, 3",
        "1_000, 1000",
        "_1, '_1'",
        "+5, 5",
        "1e3, 1000",
        "1.10, 1.1",
        ".5, 0.5",
        "5., 5",
        "3.0e0, 3",
        "1e400, '1e400'",
        "12345678901, 12345678901",
        "2001-12-14, '2001-12-14'",
        "1:30, '1:30'",
        "=, '='",
        "'yes', 'yes'",
        "!!str yes, 'yes'",
        "!!int '5', 5",
        "!!binary aGk=, 'hi'",
        "!own bar, 'bar'",
      })
  void aWordMeansWhatItMeansForKubectl(String word, String value) {
    assertThat(read("v: " + word)).isEqualTo(json("{'v': " + value + "}"));
  }

  @Test
  void aKeyIsATextWhateverItsWordMeans() {
    assertThat(read("yes: 1\n0755: 2\n1.10: 3\n12: 4\n"))
        .isEqualTo(json("{'true': 1, '493': 2, '1.1': 3, '12': 4}"));
  }

  @Test
  void anAliasIsACopy() {
    assertThat(read("a: &x {b: [1]}\nc: *x\n"))
        .isEqualTo(json("{'a': {'b': [1]}, 'c': {'b': [1]}}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{<<: *x, a: own}|{'a': 'own', 'b': 2}",
        "{a: own, <<: *x}|{'a': 1, 'b': 2}",
        "{<<: [{b: 3}, *x]}|{'a': 1, 'b': 3}",
        "{'<<': c}|{'<<': 'c'}",
      })
  void aMergeKeyAddsEntries(String merged, String value) {
    assertThat(read("x: &x {a: 1, b: 2}\nv: " + merged).path("v")).isEqualTo(json(value));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a:\tb\n",
        "a:\t\"b\" \t# a comment\n",
        "a\t:\tb\t\n",
        "{\n\t\"a\":\t\"b\"\n}\n",
        "\t{\n\t  \"a\": \n  \t \"b\"}",
        "%YAML 1.1\n---\na: b\n",
        "# first\n%YAML 1.1\n# then\n\n---\na: b\n",
        "---\t# a comment\na: b\n...\n",
        "a: b",
        "a: b\r",
        "# first\r\na: b\r\n",
      })
  void theSameObjectIsReadFromEachWayOfWritingIt(String text) {
    assertThat(read(text)).isEqualTo(json("{'a': 'b'}"));
  }

  @Test
  void tabsWithinTextsStay() {
    assertThat(read("a:\t|\n  all:\n  \tcc\t-o x\t\n\nb: \"1\t2\"\nc: 3\t4\n"))
        .isEqualTo(json("{'a': 'all:\\n\\tcc\\t-o x\\t\\n', 'b': '1\\t2', 'c': '3\\t4'}"));
  }

  @Test
  void jsonObjectsInARowAreObjects() {
    assertThat(
            ParsedFile.of("f.json", "{\"a\": 1}\n{\"b\": \"\\/ \\ud83d\\ude00\"} {\"c\": 3}")
                .trees())
        .containsExactly(json("{'a': 1}"), json("{'b': '/ \uD83D\uDE00'}"), json("{'c': 3}"));
  }

  @Test
  void theItemsOfAListAreObjects() {
    String items =
        "apiVersion: v1\nkind: ConfigMapList\nitems:\n- a: 1\n-\n  # the second\n  b: 2\n";
    assertThat(ParsedFile.of("f.yaml", items + "---\nc: 3\n").trees())
        .containsExactly(json("{'a': 1}"), json("{'b': 2}"), json("{'c': 3}"));
  }

  @Test
  void ofARepeatedKeyTheLastValueCountsAndTheFileIsRemarked() {
    ParsedFile file = ParsedFile.of("f.yaml", "a: 1\n---\na: 1\nb: 2\na: 3\n");
    assertThat(file.trees().getLast()).isEqualTo(json("{'a': 3, 'b': 2}"));
    assertThat(file.remarks())
        .containsExactly(new Remark(5, "'a' appears twice, and the last value is used"));
  }
}
