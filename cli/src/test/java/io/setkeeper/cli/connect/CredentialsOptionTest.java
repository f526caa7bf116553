package io.setkeeper.cli.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CredentialsOptionTest {
  @ParameterizedTest
  @CsvSource({
    "'', '', false",
    "--login, '', true",
    "'', python -u mongo.py, true",
    "'', mongoexport --uri $MONGODB_URI | sort -u, true",
    "'', mongodump --uri $MONGODB_URI -u ann, false",
    "'', mongosh --username=ann $MONGODB_URI, false",
    "--no-login, npm test, false"
  })
  void aCommandGetsCredentialsUnlessItHasItsOwn(String option, String command, boolean expected) {
    CredentialsOption credentials =
        CommandLine.populateCommand(new CredentialsOption(), option.lines().toArray(String[]::new));

    assertThat(credentials.appliesTo(command.isEmpty() ? List.of() : List.of("sh", "-c", command)))
        .isEqualTo(expected);
  }
}
