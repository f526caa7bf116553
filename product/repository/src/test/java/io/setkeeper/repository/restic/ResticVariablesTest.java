package io.setkeeper.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The variables that older releases ignore. A script stands for restic, so nothing is contacted.
 */
class ResticVariablesTest {
  private static final String POD_IDENTITY = "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE";
  @TempDir private Path directory = Path.of("");

  private String run(String script, Map<String, String> variables) throws InterruptedException {
    return new Restic(List.of("/bin/sh", "-c", script, "restic"), variables, false)
        .run(directory, List.of("snapshots"));
  }

  private Throwable failure(String release, String address, String... names) {
    Map<String, String> variables = new HashMap<>(Map.of("RESTIC_REPOSITORY", address));
    List.of(names).forEach(name -> variables.put(name, "set"));
    String script =
        "[ $1 = version ] || { echo 'Fatal: Access Denied.' >&2; exit 1; }; echo 'restic %s compiled with go'"
            .formatted(release);
    return catchThrowable(() -> run(script, variables));
  }

  @Test
  void aPrivateAuthorityBecomesTheOptionThatEveryReleaseKnows() throws Exception {
    assertThat(run("echo \"$*;$RESTIC_CACERT\"", Map.of("RESTIC_CACERT", "/ca/one.pem,two.pem")))
        .isEqualTo(
            "snapshots --cacert=/ca/one.pem --cacert="
                + Path.of("two.pem").toAbsolutePath()
                + ";\n");
  }

  @ParameterizedTest
  @CsvSource({
    "0.14.0, s3:bucket, AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE, 0.18.0",
    "0.17.3, s3:bucket, AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE, 0.18.0",
    "0.14.0, azure:shop:/, AZURE_FEDERATED_TOKEN_FILE, 0.16.0"
  })
  void aReleaseThatIsTooOldForAnIdentityIsNamedWithTheRemedy(
      String release, String address, String variable, String needed) {
    assertThat(failure(release, address, variable))
        .hasMessageContaining(
            "(%s) needs restic %s or later, and this is restic %s", variable, needed, release)
        .hasMessageContaining("docs/deploy/images.md")
        .hasMessageEndingWith("restic says: Access Denied.");
  }

  @Test
  void theReleaseIsNotBlamedIfItIsNewEnoughOrTheIdentityIsNotUsed() {
    assertThat(
            List.of(
                failure("0.18.0", "s3:bucket", POD_IDENTITY),
                failure("0.14.0", "s3:bucket", POD_IDENTITY, "AWS_ACCESS_KEY_ID"),
                failure("0.14.0", "/backups", POD_IDENTITY)))
        .extracting(Throwable::getMessage)
        .containsOnly("the repository can't be used: Access Denied.");
  }
}
