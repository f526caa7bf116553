package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Operations on a set with a delayed member. The former release must be 6.0 or later. */
@Tag("long")
@Needs({Need.MONGOD, Need.FORMER_MONGOD})
class DelayedMemberIT {
  private static final String FOURTH = "setkeeper.io/member-3";
  private static final String DELAYED = "{\"hidden\": true, \"delay\": 3600}";

  @RegisterExtension
  private final TestSet set = TestSet.inSandbox().mongod(Need.FORMER_MONGOD).modernized().build();

  private void addFourthMember(String settings) {
    set.annotate(FOURTH, settings);
    set.scale(4);
    Status.awaitMembers(set.cli(), 4);
  }

  private void setFeatures(int major) {
    Document change = new Document("setFeatureCompatibilityVersion", major + ".0");
    boolean confirms = InstalledVersion.of(Need.FORMER_MONGOD).isSince(7, 0);
    set.runOnPrimary(confirms ? change.append("confirm", true) : change);
  }

  @Test
  void theNextReleaseWaitsUntilItHasAppliedTheFeatureCompatibilityVersion() {
    int major = InstalledVersion.of(Need.FORMER_MONGOD).major();
    setFeatures(major - 1);
    addFourthMember(DELAYED);
    List<String> pods = set.uids();
    String to = "--to=" + (major + 1) + ".0";

    assertThat(set.cli().run("upgrade", to, "--mongod", Cli.MONGOD, "--timeout=15s").all())
        .contains("Setting the feature compatibility version", "mongo-3 reports", "delay");
    assertThat(set.uids()).isEqualTo(pods);

    set.annotate(FOURTH, "{\"hidden\": true, \"delay\": 1}");
    set.cli().ok("upgrade", to, "--mongod", Cli.MONGOD);
    assertThat(set.restarts("mongo-3", "mongo")).isZero();
  }

  @Test
  void authenticationIsRequiredInASetThatAlsoHasAnArbiter() {
    set.runOnPrimary(
        Document.parse("{setDefaultRWConcern: 1, defaultWriteConcern: {w: 'majority'}}"));
    set.annotate("setkeeper.io/member-2", DELAYED);
    addFourthMember("{\"arbiter\": true}");

    assertThat(
            set.cli()
                .ok(
                    "auth",
                    "on",
                    "--require",
                    "--ignore-clients",
                    "--accept-double-writes",
                    "--timeout=90s"))
        .contains("majority writes wait", "mongo-2 gets new users", "without --transitionToAuth");
  }

  @Test
  void itSurvivesARestartAfterAllMembersHaveMovedToNewVolumes() {
    addFourthMember(DELAYED);

    assertThat(set.cli().ok("resize", "--storage=500Gi", "--new-volumes"))
        .containsSubsequence("mongo-3 is delayed by", "resume token", "Replacing the volume");
    String uid = set.pod("mongo-3").getMetadata().getUid();
    set.delete("mongo-3");
    set.awaitSuccessor("mongo-3", uid);
    set.annotate(FOURTH, "{\"hidden\": true}");
    set.orders().add("last");

    try (MongoClient fourth = set.connect(3)) {
      TestSet.patiently("the last order")
          .ignoreExceptions()
          .until(() -> Orders.of(fourth).countDocuments() == 1);
    }
  }
}
