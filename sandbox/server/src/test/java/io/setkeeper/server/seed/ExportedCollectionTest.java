package io.setkeeper.server.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.Environment;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExportedCollectionTest {
  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @CsvSource({
    "UTF-8, true, 0",
    "UTF-16LE, true, 0",
    "UTF-8, true, 2200000",
    "UTF-8, false, 2200000",
    "UTF-16LE, true, 1100000"
  })
  void smallAndLargeFilesAreReadAsWindowsSavesThem(Charset charset, boolean hasMark, int emptyLines)
      throws IOException {
    for (var file : Map.of("a.JSON", "[{\"tea\":%s\"grün\"}]", "a.csv", "tea%sgrün").entrySet()) {
      String text =
          (hasMark ? "\uFEFF" : "") + file.getValue().replace("%s", "\r\n".repeat(emptyLines + 1));
      Path path = Files.writeString(directory.resolve(file.getKey()), text, charset);
      List<BsonDocument> documents = new ArrayList<>();

      ExportedCollection.at(path, Optional.empty()).orElseThrow().read(documents::add);

      assertThat(documents).containsExactly(BsonDocument.parse("{tea: 'grün'}"));
    }
  }

  @Test
  void aFileThatIsNotUtf8IsRefused() throws IOException {
    Path path =
        Files.writeString(directory.resolve("a.csv"), "tea\ngrün", StandardCharsets.ISO_8859_1);
    ExportedCollection collection = ExportedCollection.at(path, Optional.empty()).orElseThrow();

    assertThatThrownBy(() -> collection.read(_ -> {})).hasMessage("it is not UTF-8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.json | {}~{"a": 1 "b": 2}      | line 2 is not valid JSON
          a.json | [{},~{}                 | line 2 is not valid JSON
          a.json | {"a": ObjectId("1")}    | line 1 is not valid JSON
          a.json | {"a": 1, "a": 2}        | Duplicate
          a.json | [{},~1]                 | line 2 has a value that is not a document
          a.json | ~{"a": {"$oid": "1"}}   | line 2 has the invalid value {"$oid":"1"}
          a.json | {"a": {"$date": "May"}} | line 1 has the invalid value
          a.csv  | a;b~1;2                 | line 1 does not separate its fields with commas
          a.csv  | Orders~a,b              | line 2 has 2 values, and the header has 1
          a.csv  | a,a.b                   | has the field 'a' twice
          a.csv  | a,,b                    | has the invalid field name
          a.csv  | a.int32()               | needs --columnsHaveTypes
          a.csv  | a~"b~c                  | line 2 has a quote that is never closed
          a.csv  | a~b"c"                  | line 2 has a quote inside a value
          """)
  void aMistakeIsNamedBeforeAnythingIsLoaded(String name, String text, String message)
      throws IOException {
    Files.writeString(directory.resolve(name), text.replace('~', '\n'));

    assertThatThrownBy(
            () -> SeedData.find(List.of(directory), Optional.empty(), new Environment(Map.of())))
        .hasMessageContainingAll(name, message, "mongoimport");
  }
}
