package io.setkeeper.server.mongod;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.CommandException;
import io.setkeeper.server.RecordedMongod;
import io.setkeeper.server.StateDirectory;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which release of MongoDB a sandbox may start with, given the one that wrote its volumes. */
class VolumeReleaseTest {
  @TempDir private Path directory = Path.of("");

  private StateDirectory writtenBy(String version) {
    StateDirectory state = new StateDirectory(directory);
    RecordedMongod.write(state, mongod(version));
    return state;
  }

  private static MongodProgram mongod(String version) {
    return new MongodProgram.Native(Path.of("/opt/mongod"), version);
  }

  @Test
  void theNextMajorReleaseOpensTheVolumes() {
    assertThatNoException()
        .isThrownBy(() -> RecordedMongod.check(writtenBy("5.0.7"), mongod("6.0.1")));
  }

  @Test
  void aReleaseThatIsTooNewIsRefusedWithTheUpgradePath() {
    assertThatThrownBy(() -> RecordedMongod.check(writtenBy("5.0.7"), mongod("8.0.4")))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("written by MongoDB 5.0, which MongoDB 8.0 can't open")
        .hasMessageContaining("--mongod 5.0, and upgrade it: setkeeper upgrade --to 8.0");
  }

  @Test
  void anOlderReleaseMayBeTheWayBack() {
    assertThatNoException()
        .isThrownBy(() -> RecordedMongod.check(writtenBy("8.0.4"), mongod("7.0.2")));
  }
}
