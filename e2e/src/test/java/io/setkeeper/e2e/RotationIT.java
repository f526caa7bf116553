package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The tests of {@code setkeeper rotate}, in a set with a key file, a login and TLS. */
@ClusterNeeds(ClusterNeeds.Thing.MONGOD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Order(2)
class RotationIT {
  private static final String USER = "app";

  private MongoSet set;

  /** The client that writes is another user than the sidecars, whose password changes. */
  @BeforeAll
  void apply(@TempDir Path folder) throws Exception {
    MongoSet secured = Secured.applied("rotation", folder).set();
    secured.awaitWhole(3, 3);
    Document user =
        new Document("createUser", USER).append("pwd", USER).append("roles", List.of("root"));
    assertThat(secured.mongods().run(secured.pod(secured.primary()), user)).containsKey("ok");
    set = secured.as(USER + ":" + USER);
  }

  @AfterAll
  void end() {
    if (set != null) {
      set.close();
    }
  }

  @Test
  void theMembersGetAnotherKeyInSpiteOfInterruptions() throws Exception {
    Story.underAWriter(
        set, "another key file", () -> new Interruptions(set).survivedBy("rotate", "key-file"));

    set.awaitWhole(3, 3);
  }

  @Test
  void theSidecarsGetAnotherPasswordInSpiteOfInterruptions() throws Exception {
    Story.underAWriter(
        set, "another password", () -> new Interruptions(set).survivedBy("rotate", "password"));

    set.awaitWhole(3, 3);
  }
}
