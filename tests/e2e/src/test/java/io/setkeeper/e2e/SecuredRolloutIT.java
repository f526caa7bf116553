package io.setkeeper.e2e;

import io.setkeeper.fixture.Access;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Authority;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The tests of rollouts with mistakes in the Secrets, in a set with a key file and TLS. The new
 * mongods start but can't join.
 */
@Tag("long")
@ClusterNeeds(ClusterNeeds.Thing.MONGOD)
@Order(4)
class SecuredRolloutIT {
  private static final Authority CA = Authority.rsa();

  @RegisterExtension
  private static final TestSet set = TestSet.inNamespace("secured").secured(CA).build();

  @BeforeEach
  void isWhole() {
    set.awaitWhole(3, 3);
  }

  @Test
  void aCertificateForOtherNamesStopsTheRollout() throws Exception {
    rollOut(
        () -> Access.put(set, "tls.pem", CA.memberPem("db.example.com")),
        () -> Access.put(set, "tls.pem", CA.memberPem(Access.names(set.namespace()))));
  }

  @Test
  void anotherKeyFileStopsTheRollout() throws Exception {
    rollOut(() -> Access.put(set, "key", "another"), () -> Access.put(set, "key", Access.KEY));
  }

  private void rollOut(Runnable mistake, Runnable correction) throws Exception {
    new BadRollout(set)
        .stopsAtItsFirstPod(
            () -> {
              mistake.run();
              set.statefulSet().rolling().restart();
            },
            "the set has a primary",
            correction);
  }
}
