package io.setkeeper.e2e;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tests of rollouts with mistakes in the Secrets, in a set with a key file and TLS. The new
 * mongods start but can't join.
 */
@Tag("long")
@ClusterNeeds(ClusterNeeds.Thing.MONGOD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Order(4)
class SecuredRolloutIT {
  private Secured secured;

  @BeforeAll
  void apply(@TempDir Path folder) throws Exception {
    secured = Secured.applied("secured", folder);
  }

  @BeforeEach
  void isWhole() {
    secured.set().awaitWhole(3, 3);
  }

  @AfterAll
  void end() {
    if (secured != null) {
      secured.set().close();
    }
  }

  @Test
  void aCertificateForOtherNamesStopsTheRollout() throws Exception {
    rollOut(
        () -> secured.certificateFor("db.example.com"),
        () -> secured.certificateFor(secured.names()));
  }

  @Test
  void anotherKeyFileStopsTheRollout() throws Exception {
    rollOut(() -> secured.key("another"), () -> secured.key(Secured.KEY));
  }

  private void rollOut(Runnable mistake, Runnable correction) throws Exception {
    new BadRollout(secured.set())
        .stopsAtItsFirstPod(
            () -> {
              mistake.run();
              secured.set().statefulSet().rolling().restart();
            },
            "the set has a primary",
            correction);
  }
}
