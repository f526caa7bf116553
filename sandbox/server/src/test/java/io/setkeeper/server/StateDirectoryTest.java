package io.setkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.remote.Environment;
import io.setkeeper.remote.ErrorLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateDirectoryTest {
  private static final Environment ANN = new Environment(Map.of("HOME", "/home/ann"));

  private static String option(String path, Environment environment) {
    return new StateDirectory(Path.of(path)).option(environment);
  }

  @Test
  void aPrintedCommandNamesTheDirectoryUnlessItIsTheDefaultOne() {
    assertThat(option("/home/ann/.local/state/setkeeper", ANN)).isEmpty();
    assertThat(option("/srv/box", ANN)).isEqualTo(" --state /srv/box");
    assertThat(option("/srv/ann's box", ANN)).isEqualTo(" --state '/srv/ann'\\''s box'");
    assertThat(option("/srv/box", new Environment(Map.of()))).isEqualTo(" --state /srv/box");
  }

  @Test
  void theStackTraceOfAnErrorIsInNoStateDirectory(@TempDir Path home) throws IOException {
    Environment environment = new Environment(Map.of("HOME", home.toString()));

    assertThat(ErrorLog.write(new IllegalStateException("odd"), environment))
        .content()
        .contains("IllegalStateException: odd");
    assertThat(environment.stateHome()).doesNotExist();
  }
}
