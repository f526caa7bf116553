package io.setkeeper.standin.replset;

import static org.assertj.core.api.Assertions.assertThat;

import de.bwaldvogel.mongo.bson.Document;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StepDownTest {

  @Test
  void aStepDownLastsAMinuteByDefault() {
    assertThat(StepDown.of(primary(), new Document("replSetStepDown", true)))
        .isEqualTo(new StepDown.Begin(Duration.ofSeconds(60), Duration.ofSeconds(10), false));
  }

  @Test
  void aForcedStepDownDoesNotWaitForTheOthers() {
    Document command = new Document("replSetStepDown", 5).append("force", true);

    assertThat(StepDown.of(primary(), command))
        .isEqualTo(new StepDown.Begin(Duration.ofSeconds(5), Duration.ZERO, true));
  }

  @Test
  void aSecondaryCannotStepDown() {
    ReplicaSetState secondary =
        Configs.member(Configs.initiated(Configs.member(0)), MemberState.SECONDARY);

    assertThat(StepDown.of(secondary, new Document("replSetStepDown", 20)))
        .isEqualTo(
            new StepDown.Refused(
                new Refusal(MongoError.NOT_WRITABLE_PRIMARY, "not primary so can't step down")));
  }

  private static ReplicaSetState.Member primary() {
    return Configs.member(Configs.initiated(Configs.member(0)), MemberState.PRIMARY);
  }
}
