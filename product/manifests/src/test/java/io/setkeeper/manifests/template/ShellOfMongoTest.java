package io.setkeeper.manifests.template;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShellOfMongoTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "mongo --eval 1 | mongo:7.0 | mongo",
        "mongo --eval 1 | mongo | mongo",
        "mongo --eval 1 | mongo:4.4 | ''",
        "mongosh --host mongo | mongo:7.0 | ''",
        "mongosh --eval 1 | mongo:4.4 | mongosh",
        "mongo --eval 1 | our/database:1 | ''"
      })
  void aClientThatTheImageLacksIsFound(String command, String image, String missing) {
    assertThat(ShellOfMongo.missing(List.of(command.split(" ")), image).orElse(""))
        .isEqualTo(missing);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      value = {
        "until /usr/bin/mongo --eval 1; do sleep 1; done ~ mongo",
        "test $(mongo --quiet --eval 1) = 1 ~ mongo",
        "mongosh --eval 1 || mongo --eval 1 ~ ''",
        "echo mongo ~ ''"
      })
  void aScriptIsSearchedForTheProgramsThatItRuns(String script, String missing) {
    assertThat(ShellOfMongo.missing(List.of("sh", "-c", script), "mongo:8.0").orElse(""))
        .isEqualTo(missing);
  }
}
