package io.setkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.sandbox.image.ContainerRequest;
import io.setkeeper.server.mongod.MongodProgram;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ImagesTest {
  private static final String FTDC = "--setParameter=diagnosticDataCollectionEnabled=";
  private static final String BUFFER = "--setParameter=oplogNetworkTimeoutBufferSeconds=";
  private static final String RESTARTS =
      "--setParameter=oplogFetcherSteadyStateMaxFetcherRestarts=0";

  private static List<String> parameters(String version, boolean quickFailover, String... options) {
    ContainerRequest request =
        new ContainerRequest(
            "default",
            "mongo-0",
            "127.79.1.10",
            "mongo",
            "mongo",
            List.of("mongod", "--replSet=rs0"),
            List.of(options),
            Map.of(),
            Map.of(),
            Path.of("/pod"));
    return Images.of(new MongodProgram.Native(Path.of("/bin/mongod"), version), quickFailover)
        .launch(request)
        .command()
        .stream()
        .filter(it -> it.startsWith("--setParameter"))
        .toList();
  }

  @Test
  void mongodGetsTheFailoverParametersThatItsManifestLacks() {
    assertThat(parameters("8.0.4", true)).containsExactly(FTDC + false, BUFFER + 1, RESTARTS);
    assertThat(parameters("8.0.4", true, BUFFER + 9))
        .containsExactly(BUFFER + 9, FTDC + false, RESTARTS);
  }

  @Test
  void aManifestCanEnableDiagnosticData() {
    assertThat(parameters("8.0.4", false, FTDC + true)).containsExactly(FTDC + true);
  }

  @Test
  void aSandboxForTestsAndAnOldVersionGetNoFailoverParameters() {
    assertThat(parameters("8.0.4", false)).containsExactly(FTDC + false);
    assertThat(parameters("4.4.29", true)).containsExactly(FTDC + false);
  }
}
