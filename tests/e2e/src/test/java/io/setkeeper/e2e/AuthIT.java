package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.setkeeper.fixture.Route;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Writer;
import java.time.Duration;
import java.time.Instant;
import org.bson.Document;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The tests of {@code setkeeper auth}, under clients that would notice a write that counts twice.
 */
@ClusterNeeds(ClusterNeeds.Thing.MONGOD)
@Tag("long")
@Order(0)
class AuthIT {
  private static final String CREDENTIALS = "shop:secret";
  private static final String REPLACING = "Replacing the pods";

  @Test
  void aRunningSetGetsAuthenticationInSpiteOfKillsAndEachWriteCountsOnce() {
    try (TestSet set = TestSet.inNamespace("auth").start()) {
      Cli setkeeper = withAUser(set);
      assertThat(setkeeper.ok("status"))
          .contains("Warning: authentication is disabled (setkeeper auth on ");

      try (Writer old = Route.to(set).named("old-shop").startCounters("old")) {
        setkeeper.killAt("Created the Secret", "auth", "on");
        setkeeper.killAt(REPLACING, "auth", "on");
        assertThat(setkeeper.ok("auth", "on")).contains("auth on --require");

        assertThat(set.refused("auth", "on", "--require").err())
            .contains("without authentication", "(old-shop)", "--ignore-clients");
        eachWriteCountedOnce("auth on", old);
      }
      try (Writer shop = Route.to(set).as(CREDENTIALS).named("shop").startCounters("shop")) {
        awaitNoAnonymousClient(setkeeper);
        setkeeper.killAt("1 of 3 pods", "auth", "on", "--require");
        assertThat(setkeeper.ok("auth", "on", "--require")).contains("clients must authenticate");
        eachWriteCountedOnce("auth on --require", shop);
      }

      requiresAuthentication(set);
    }
  }

  @Test
  void backupsContinueWhileAuthenticationComesAndGoes() {
    try (TestSet set = TestSet.inNamespace("auth-backups").backups().start()) {
      Cli setkeeper = withAUser(set);
      PodTemplateSpec before = set.statefulSet().get().getSpec().getTemplate();

      try (Writer shop = Route.to(set).as(CREDENTIALS).named("shop").startCounters("shop")) {
        long first = awaitRestorableUntilNow(setkeeper);
        awaitNoAnonymousClient(setkeeper);
        assertThat(setkeeper.ok("auth", "on", "--require"))
            .contains("shop@admin (readWrite@story)");
        assertThat(awaitRestorableUntilNow(setkeeper)).isEqualTo(first);

        applyAndAwaitItsFirstPod(set, before);
        assertThat(setkeeper.ok("auth", "on"))
            .contains("clients must authenticate")
            .doesNotContain("and --transitionToAuth");

        setkeeper.killAt(REPLACING, "auth", "off");
        assertThat(setkeeper.ok("auth", "off")).contains("without --keyFile");
        assertThat(awaitRestorableUntilNow(setkeeper)).isEqualTo(first);
        eachWriteCountedOnce("auth on and off", shop);
      }

      assertThat(set.statefulSet().get().getSpec().getTemplate()).isEqualTo(before);
    }
  }

  /**
   * Creates the application's user, and ends the test's own connections, which are not
   * authenticated.
   */
  private static Cli withAUser(TestSet set) {
    set.awaitWhole(3, 3);
    set.runOnPrimary(
        Document.parse(
            "{createUser: 'shop', pwd: 'secret', roles: [{role: 'readWrite', db: 'story'}]}"));
    set.mongods().close();
    Cli setkeeper = set.cli();
    Status.pollUntilHealthy(setkeeper);
    return setkeeper;
  }

  /** Does what an apply of an outdated manifest does. */
  private static void applyAndAwaitItsFirstPod(TestSet set, PodTemplateSpec template) {
    String last = set.uids().getLast();
    set.edit(it -> it.edit().editSpec().withTemplate(template).endSpec().build());
    TestSet.patiently("a pod of that template")
        .until(set::uids, uids -> uids.size() == 3 && !uids.contains(last));
  }

  /** A port-forward may keep the connection of a client that has ended. */
  private static void awaitNoAnonymousClient(Cli setkeeper) {
    TestSet.patiently("no obstacle")
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> setkeeper.ok("auth", "on", "--require", "--dry-run"),
            plan -> !plan.contains("First:"));
  }

  /** Returns the first second from which the backups have no gap. */
  private static long awaitRestorableUntilNow(Cli setkeeper) {
    long now = Instant.now().getEpochSecond();
    return TestSet.patiently("the present in the backups")
        .until(
            () -> Status.of(setkeeper).at("/backup/restorable"),
            window -> window.path("to").asLong(0) >= now)
        .path("from")
        .asLong();
  }

  private static void eachWriteCountedOnce(String scenario, Writer writer) {
    writer.awaitMore(20);
    Writer.Result result = writer.finish();
    Writes.printFigures(scenario, result);
    assertThat(result.failedExceptForUnsignedClusterTimes()).isEmpty();
  }

  private static void requiresAuthentication(TestSet set) {
    assertThat(set.cli().ok("status")).contains("Warning: TLS is disabled");
    assertThatThrownBy(() -> set.mongods().run(set.pod("mongo-0"), new Document("usersInfo", 1)))
        .hasMessageContaining("requires authentication");
  }
}
