package io.setkeeper.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Run;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublishOptionsIT {
  @ParameterizedTest
  @CsvSource({
    "1.2.0, name a version and a registry",
    "1.2 localhost/db, 1.2 is not a version",
    "1.2.0+7 localhost/db, is not a version",
    "1.2.0-rc.01 localhost/db, is not a version",
    "v1.2.0-rc.1 oci://localhost/db, is not a registry's host",
    "1.2.0 localhost/Db, in lower case",
    "--url=files, --url needs a URL",
    "--jdk docs, with release and jmods/",
    "-Dimage.tag=other, omit -Dimage.tag=other",
    "1.2.0 registry.invalid/db -Dimage.restic=installed, a release always has the pinned restic"
  })
  void aMistakeIsRefusedBeforeTheBuild(String arguments, String message) {
    List<String> command = List.of(("deploy/release/publish " + arguments).split(" ", -1));

    Run run = Run.of(Checkout.ROOT, Map.of(), command);

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.all()).contains(message).hasLineCount(1);
  }
}
