package io.setkeeper.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepositoryVariablesTest {
  private static RepositoryVariables of(String pairs) {
    return new RepositoryVariables(
        Stream.of(pairs.split(" ", -1))
            .map(it -> it.split("=", 2))
            .collect(Collectors.toMap(it -> it[0], it -> it[1])));
  }

  @Test
  void theSecondRepositoryInheritsSettingsAndThePodsIdentityButNoCredentials() {
    assertThat(
            of("RESTIC_REPOSITORY=s3:a RESTIC_PASSWORD_FILE=p RESTIC_CACERT=ca AWS_SESSION_TOKEN=t AWS_ROLE_ARN=r TZ=UTC SECOND_RESTIC_REPOSITORY=s3:b")
                .second())
        .contains(of("RESTIC_REPOSITORY=s3:b AWS_ROLE_ARN=r TZ=UTC"));
  }

  @Test
  void aDrillKeepsOutOfTheOriginalsSecondRepository() {
    assertThat(
            of("RESTIC_REPOSITORY=s3:a/restored-20261217-140307 SECOND_RESTIC_REPOSITORY=s3:b")
                .second())
        .contains(of("RESTIC_REPOSITORY=s3:b/restored-20261217-140307"));
  }

  @ParameterizedTest
  @CsvSource({
    "s3:b AWS_ACCESS_KEY_ID=1 RESTIC_PASSWORD=other, true",
    "azure:b AZURE_ACCOUNT_KEY=2, true",
    "s3:b AWS_ACCESS_KEY_ID=2, false",
    "s3:b, false",
    "azure:b RESTIC_CACERT=ca, false"
  })
  void oneProcessOpensBothUnlessTheirCredentialsCollide(String second, boolean expected) {
    assertThat(
            of("RESTIC_REPOSITORY=" + second)
                .canBeOpenedWith(of("RESTIC_REPOSITORY=s3:a AWS_ACCESS_KEY_ID=1")))
        .isEqualTo(expected);
  }
}
