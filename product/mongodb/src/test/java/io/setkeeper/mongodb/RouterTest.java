package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoSocketReadException;
import com.mongodb.ServerAddress;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.sharding.ClusterAction;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.connection.ErrorCodes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RouterTest {
  private static final HostPort DEAD = HostPort.parse("config-2:27017");

  private static Script waitingFor(String member, String pool) {
    return new Script()
        .reply(
            "connPoolStats",
            """
            {replicaSets: {config: {hosts: [
               {addr: 'config-0:27017', ok: true, ismaster: true, secondary: false},
               {addr: 'config-1:27017', ok: true, ismaster: false, secondary: true},
               {addr: 'config-2:27017', ok: false, ismaster: false, secondary: false}]}},
             pools: {'NetworkInterfaceTL-%s': {poolInUse: 1, '%s:27017': {inUse: 1}}}}
            """
                .formatted(pool, member));
  }

  private static List<HostPort> stuckOn(Script mongos) {
    return new Router(mongos).pools().orElseThrow().stuckOn();
  }

  @Test
  void anAdditionThatHangsEndsWithAnUnknownOutcome() {
    Script mongos = new Script().error("addShard", ErrorCodes.MAX_TIME_EXPIRED, "time limit");

    assertThat(new Router(mongos).perform(new ClusterAction.AddShard("a", List.of(DEAD))))
        .isInstanceOf(Outcome.Unknown.class);
    assertThat(mongos.told).singleElement().matches(it -> it.containsKey("maxTimeMS"));
  }

  @Test
  void aMoveHasNoTimeLimit() {
    Script mongos = new Script().reply("movePrimary", "{ok: 1}");

    assertThat(new Router(mongos).perform(new ClusterAction.MovePrimary("shop", "a")))
        .isEqualTo(new Outcome.Done());
    assertThat(mongos.told).singleElement().matches(it -> !it.containsKey("maxTimeMS"));
  }

  @Test
  void aClientOperationOnAnUnavailableMemberIsStuckWithoutASecondCommand() {
    Script mongos = waitingFor("config-2", "TaskExecutorPool-0");
    assertThat(stuckOn(mongos)).containsExactly(DEAD);
    assertThat(mongos.asked).containsExactly("connPoolStats");
  }

  @Test
  void aMetadataReadOnAWorkingMemberIsNotStuck() {
    Script mongos = waitingFor("config-1", "ShardRegistry");
    assertThat(stuckOn(mongos)).isEmpty();
    assertThat(mongos.asked).containsExactly("connPoolStats");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ShardRegistry", "Sharding-Fixed"})
  void aMetadataReadThatBlocksTheTestCommandIsStuck(String pool) {
    Script mongos =
        waitingFor("config-2", pool)
            .error("aggregate", ErrorCodes.MAX_TIME_EXPIRED, "operation exceeded time limit");
    assertThat(stuckOn(mongos)).containsExactly(DEAD);
    assertThat(mongos.told).singleElement().matches(it -> it.containsKey("maxTimeMS"));
  }

  @Test
  void aMetadataReadThatBlocksNothingIsNotStuck() {
    assertThat(stuckOn(waitingFor("config-2", "ShardRegistry").reply("aggregate", "{ok: 1}")))
        .isEmpty();
  }

  @Test
  void aRefusedTestCommandIsNoEvidence() {
    Script mongos =
        waitingFor("config-2", "ShardRegistry")
            .error("aggregate", ErrorCodes.UNAUTHORIZED, "not authorized on admin");
    assertThat(stuckOn(mongos)).isEmpty();
  }

  @Test
  void anUnansweredTestCommandLeavesThePoolsUnknown() {
    Script mongos =
        waitingFor("config-2", "ShardRegistry")
            .fails("aggregate", new MongoSocketReadException("closed", new ServerAddress()));
    assertThat(new Router(mongos).pools()).isEmpty();
  }
}
