package io.setkeeper.keeper.access;

import static io.setkeeper.core.state.MemberState.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.Mongod;
import io.setkeeper.keeper.Ends;
import io.setkeeper.keeper.Sets;
import io.setkeeper.kubernetes.exit.MongodTermination;
import io.setkeeper.observe.ExitedMongods;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExitedMongodsTest {
  private static final Mongod REFUSED = new Mongod.Unknown("Connection refused", true);
  private static final Mongod SILENT = new Mongod.Unknown("no answer in time", false);
  private static final String WHY =
      "it exited because its volume is full (No space left on device)";

  private static Mongod explained(Mongod answer, MongodTermination end) {
    return ExitedMongods.explained(Map.of("mongo-0", answer), Map.of("mongo-0", end))
        .getOrDefault("mongo-0", SILENT);
  }

  @Test
  void theReasonForItsEndStandsInPlaceOfTheRefusedConnection() {
    assertThat(explained(REFUSED, Ends.fullVolume("1"))).isEqualTo(new Mongod.Unknown(WHY, true));
    assertThat(explained(REFUSED, Ends.restarted("1"))).isEqualTo(new Mongod.Unknown(WHY, true));
  }

  @Test
  void anUnreachableMongodIsExplainedByItsEndOnlyWhileItDoesNotRun() {
    assertThat(explained(SILENT, Ends.fullVolume("1"))).isEqualTo(new Mongod.Unknown(WHY, false));
    assertThat(explained(SILENT, Ends.restarted("1"))).isEqualTo(SILENT);
  }

  @Test
  void aMongodThatAnswersHasGotOverItsEnd() {
    Mongod member = Sets.inSet(0, PRIMARY);
    assertThat(explained(member, Ends.restarted("1"))).isEqualTo(member);
  }
}
