package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.DefaultWriteConcern;
import io.setkeeper.core.state.DefaultWriteConcern.Source;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LastErrorDefaultsTest {
  private static final DefaultWriteConcern OLD =
      new DefaultWriteConcern(Source.FIXED, Optional.of("{\"w\": 2}"));

  @Test
  void aWholeSetThatNoNewerMongodCouldServeIsWarnedWithTheCommands() {
    Scene scene = Scene.wholeSetOf(3).writeConcern(OLD);
    Expect.rests(scene);
    assertThat(scene.decision().reason().why())
        .contains(
            "db.adminCommand({setDefaultRWConcern: 1, defaultWriteConcern: {\"w\": 2}})",
            "rs.reconfig(cfg)");
  }

  @Test
  void theSetIsChangedAsEver() {
    Expect.reconfig(Scene.wholeSetOf(3).replicas(4).pod(3).empty(3).writeConcern(OLD));
  }

  @Test
  void aMemberThatIsDownMayHaveBeenUpgraded() {
    Expect.waits(Scene.wholeSetOf(3).down(2).writeConcern(OLD), "give its pod the old image again");
  }
}
