package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.fixture.Access;
import io.setkeeper.fixture.Mongods;
import io.setkeeper.fixture.Route;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tests of {@code setkeeper rotate}, in a set with a key file, authentication and TLS. On a
 * real cluster, {@link LifecycleIT} replaces them.
 */
@Tag("sandbox")
@ClusterNeeds(ClusterNeeds.Thing.MONGOD)
@Order(2)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RotationIT {
  private static final String USER = "app";

  @RegisterExtension
  private static final TestSet secured =
      TestSet.inNamespace("rotation").secured(Authority.rsa()).build();

  private static final TestSet set = secured.as(USER + ":" + USER);

  /** The client that writes is another user than the sidecars, whose password changes. */
  @BeforeAll
  static void createTheUser() {
    secured.awaitWhole(3, 3);
    Document user =
        new Document("createUser", USER).append("pwd", USER).append("roles", List.of("root"));
    assertThat(secured.mongods().run(secured.pod(secured.primary()), user)).containsKey("ok");
  }

  /** The clients' connections live for a moment only, so they log in all the time. */
  @Test
  @Order(0)
  void aDeclaredUserGetsAnotherPasswordWithoutAFailedAuthentication(@TempDir Path directory)
      throws Exception {
    String[] rotate = {"rotate", "password", "--user", "shop"};
    String[] finish = {"rotate", "password", "--user", "shop", "--finish"};
    Cli setkeeper = set.cli();
    Declared declared = new Declared(set, directory);
    declared.user("shop-app", "shop", "sesame :/?#[]@%2F+&$ äⅨ密", "readWrite");
    set.annotate(Annotations.USERS, "shop-app");
    declared.applyCompanions();

    try (Writer former = loggingIn(declared.awaitRoute("shop-app", "shop"), "former")) {
      setkeeper.killAt("Wrote the user", rotate);
      assertThat(setkeeper.ok(rotate))
          .contains("is already in progress", "has the credentials of the new user");
      try (Writer next = loggingIn(declared.awaitRoute("shop-app", "shop-alt"), "next")) {
        Run early = setkeeper.run(finish);
        assertThat(early.err())
            .contains("still authenticated as shop@story", "(former)")
            .doesNotContain("(next)");
        assertThat(early.exitCode()).isEqualTo(2);
        former.awaitMore(20);
        Writes.assertFlawless("the former login", former);

        setkeeper.killAt("Asked the sidecar", finish);
        assertThat(setkeeper.ok(finish)).contains("shop-alt@story is the only user");
        next.awaitMore(20);
        Writes.assertFlawless("the new login", next);
      }
    }
    assertThat(declared.stored("system.users")).doesNotContainKey("story.shop");
    assertThat(declared.published())
        .contains("Dropping user shop@story")
        .doesNotContain("sesame", declared.connection("shop-app", "password"));
  }

  private static Writer loggingIn(Route route, String name) {
    return route.named(name + "&maxLifeTimeMS=3000").startCounters(name);
  }

  @Test
  @Order(1)
  void theMembersGetAnotherKeyInSpiteOfInterruptions() throws Exception {
    Scenario.underAWriter(
        set,
        "another key file",
        () ->
            assertThat(new Interruptions(set).survivedBy("rotate", "key-file"))
                .contains("is already in progress", "with the new key"));

    set.awaitWhole(3, 3);
  }

  /** The password that changes is the one with which the command authenticates. */
  @Test
  @Order(2)
  void aRotationToAGivenPasswordThatWasKilledResumes(@TempDir Path directory) throws Exception {
    String next = "battery-staple";
    String[] rotate = {"rotate", "password", "--password-stdin"};
    Cli setkeeper =
        set.cli()
            .with(Map.of("MONGODB_USERNAME", Access.USER, "MONGODB_PASSWORD", Access.PASSWORD))
            .reading(Files.writeString(directory.resolve("password"), next + "\n"));
    set.awaitReady(3);

    Scenario.underAWriter(
        set,
        "a given password",
        () -> {
          setkeeper.killAt("Replacing the pods", rotate);
          Run result = setkeeper.run(rotate);
          String said = result.out() + result.err();
          assertThat(result.exitCode()).as(said).isZero();
          assertThat(said)
              .contains("is already in progress", "with the new password")
              .doesNotContain(next);
        });

    Pod primary = set.pod(set.awaitWhole(3, 3).self());
    try (Mongods mongods = new Mongods(set.client(), Access.USER + ":" + next)) {
      assertThat(mongods.run(primary, new Document("ping", 1))).containsEntry("ok", 1.0);
    }
  }
}
