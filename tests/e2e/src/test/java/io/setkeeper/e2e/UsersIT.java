package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.fixture.Mongods;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Shell;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Declared users and roles on a set without authentication, with the mistakes that people make. */
@ClusterNeeds(ClusterNeeds.Thing.MONGOD)
@Tag("long")
@Needs(Need.KUBECTL)
class UsersIT {
  private static final String PASSWORD = "sesame";

  @RegisterExtension private final TestSet set = TestSet.inNamespace("users").build();

  private final Declared declared = new Declared(set, set.directory());

  @Test
  void badDeclarationsHoldUpNothingAndWhatIsDeclaredIsKept() throws Exception {
    set.awaitWhole(3, 3);
    run("{createUser: 'ann', pwd: 'hers', roles: []}");
    run("{createRole: 'hers', privileges: [], roles: []}");
    List<Document> foreign = foreign();

    eachMistakeGetsItsMessage();
    theCommandFromStatusAddsTheFailoverOptions();
    changesByHandAreUndoneAlsoByTheNextPrimary();
    anOrderDropsOnce();

    assertThat(foreign()).isEqualTo(foreign);
    assertThat(declared.published()).contains("ends in a line break").doesNotContain(PASSWORD);
  }

  private void eachMistakeGetsItsMessage() throws IOException {
    role("clerk", "find");
    role("typo", "fnd");
    role("hers", "find");
    administrator("ann", "root");
    administrator("ops", "clerk");
    declared.user("newline", "newline", PASSWORD + "\n", "read");
    declared.user("unknown", "unknown", PASSWORD, "readwrite");
    set.annotate(Annotations.ROLES, "typo,hers,clerk");
    set.annotate(Annotations.USERS, "missing,newline,unknown,ann,ops");
    declared.applyCompanions();
    declared.awaitRoute("ops", "ops");

    TestSet.patiently("a healthy set with these problems")
        .untilAsserted(() -> {
          Run status = set.cli().run("status");
          assertThat(status.out())
              .contains(
                  "Secret missing does not exist",
                  "ends in a line break",
                  "Write readWrite@story",
                  "user ann@admin: it exists",
                  "role hers@admin: it exists",
                  "Correct Secret typo");
          assertThat(status.exitCode()).isZero();
        });
    role("typo", "find");
    TestSet.patiently("the corrected role")
        .until(() -> declared.stored("system.roles").containsKey("admin.typo"));
  }

  private void theCommandFromStatusAddsTheFailoverOptions() {
    Cli setkeeper = set.clusterCli();
    String before = declared.connection("ops", "uri");
    assertThat(before).endsWith("authSource=admin");
    String status =
        TestSet.patiently("the advice")
            .until(() -> setkeeper.run("status").out(), it -> it.contains("kubectl patch"));

    Shell.of(setkeeper).follow(status, "kubectl patch secret ops");

    TestSet.patiently("the options, and no more advice")
        .untilAsserted(() -> {
          assertThat(declared.connection("ops", "uri"))
              .isEqualTo(before + "&connectTimeoutMS=3000&heartbeatFrequencyMS=2000");
          assertThat(setkeeper.run("status").out())
              .contains("connection Secret ops-connection")
              .doesNotContain("kubectl patch");
        });
  }

  private void changesByHandAreUndoneAlsoByTheNextPrimary() {
    set.annotate(Annotations.PAUSED, "true");
    assertThat(set.cli().run("rotate", "password", "--user", "ops").err()).contains("paused");
    run("{updateUser: 'ops', pwd: 'other', roles: ['root']}");
    run(
        "{grantPrivilegesToRole: 'clerk', privileges: [{resource: {cluster: true}, actions:"
            + " ['top']}]}");
    run("{replSetStepDown: 60}");
    TestSet.patiently("explain shows the repair")
        .untilAsserted(() ->
            assertThat(set.cli().run("explain").out())
                .contains("Updating role clerk@admin", "in its password and roles"));

    set.annotate(Annotations.PAUSED, "false");

    TestSet.patiently("the declared roles").until(() -> !ops().toJson().contains("\"root\""));
    assertThat(declared.stored("system.roles").get("admin.clerk"))
        .asString()
        .contains("serverStatus")
        .doesNotContain("top");
    try (Mongods asOps = new Mongods(set.client(), "ops:" + PASSWORD)) {
      assertThat(asOps.run(set.pod(set.primary()), new Document("ping", 1))).containsKey("ok");
    }
  }

  private void anOrderDropsOnce() {
    set.annotate(Annotations.USERS, "");
    set.annotate(Annotations.ROLES, "clerk");
    String first = awaitOrder("ops");
    set.annotate(Annotations.DROP_ROLES, awaitOrder("typo"));
    set.annotate(Annotations.DROP_USERS, first);
    TestSet.patiently("both are dropped")
        .until(() -> ops().isEmpty() && !declared.stored("system.roles").containsKey("admin.typo"));

    set.annotate(Annotations.USERS, "ops");
    TestSet.patiently("the user is back").until(() -> !ops().isEmpty());
    set.annotate(Annotations.USERS, "");

    assertThat(awaitOrder("ops")).isNotEqualTo(first);
  }

  private String awaitOrder(String name) {
    Pattern order = Pattern.compile(name + "@admin/\\w+");
    return TestSet.patiently("the order for " + name)
        .until(() -> order.matcher(set.cli().status()).results().findFirst(), Optional::isPresent)
        .orElseThrow()
        .group();
  }

  private Document ops() {
    return declared.stored("system.users").getOrDefault("admin.ops", new Document());
  }

  private List<Document> foreign() {
    return List.of(
        declared.stored("system.users").get("admin.ann"),
        declared.stored("system.roles").get("admin.hers"));
  }

  private void role(String name, String action) {
    set.putSecret(
        name,
        Map.of(
            "role",
            name,
            "database",
            "admin",
            "privileges",
            """
            - {resource: {db: story, collection: ""}, actions: [insert, %s]}
            - {resource: {db: story, collection: ""}, actions: [update]}
            - {resource: {cluster: true}, actions: [serverStatus]}
            """
                .formatted(action)));
  }

  private void administrator(String name, String roles) {
    set.putSecret(
        name, Map.of("username", name, "password", PASSWORD, "database", "admin", "roles", roles));
  }

  private void run(String command) {
    assertThat(set.runOnPrimary(Document.parse(command))).containsKey("ok");
  }
}
