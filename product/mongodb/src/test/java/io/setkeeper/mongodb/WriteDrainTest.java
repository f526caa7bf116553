package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoTimeoutException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteDrainTest {
  private static final String TICKETS = "ingressAdmissionControllerTicketPoolSize";

  private final Script mongod =
      new Script()
          .reply("getParameter", "{%s: 500}".formatted(TICKETS))
          .reply("setParameter", "{}")
          .reply("replSetStepDown", "{}");

  private WriteDrain.Result stepDown(String writes) {
    mongod.reply("aggregate", "{cursor: {id: 0, firstBatch: [%s]}}".formatted(writes));
    return WriteDrain.stepDown(mongod, Duration.ZERO);
  }

  private List<String> changes() {
    return mongod.told.stream()
        .map(it ->
            it.containsKey(TICKETS) ? "admit " + it.getInt32(TICKETS).getValue() : it.getFirstKey())
        .toList();
  }

  @Test
  void aTransactionWhoseNextStatementIsHeldCantCommit() {
    assertThat(
            stepDown(
                    "{type: 'op', queue: 'ingress', session: 1}, {type: 'idleSession', session: 1}")
                .risk())
        .isEmpty();
    assertThat(changes()).containsExactly("admit 0", "replSetStepDown", "admit 500");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{type: 'op', session: 1}",
        "{type: 'op', queue: 'execution', session: 1}",
        "{type: 'idleSession', session: 1}, {type: 'op', queue: 'ingress', session: 2}"
      })
  void aWriteThatOutlastsTheWaitIsReported(String writes) {
    assertThat(stepDown(writes).risk().orElseThrow()).contains("have not finished");
    assertThat(changes()).containsExactly("admit 0", "replSetStepDown", "admit 500");
  }

  @ParameterizedTest
  @ValueSource(strings = {"setParameter", "aggregate", "replSetStepDown"})
  void clientsAreAdmittedAgainWhateverFails(String command) {
    mongod.fails(command, new MongoTimeoutException("no answer"));

    stepDown("");

    assertThat(changes()).endsWith("admit 500");
  }

  @Test
  void aQueueThatAKilledSidecarHasClosedIsOpened() {
    mongod.reply("getParameter", "{%s: 0}".formatted(TICKETS));

    stepDown("");

    assertThat(changes()).endsWith("admit 1000000");
  }

  @Test
  void anOlderMongodOnlyStepsDown() {
    mongod.error("getParameter", 72, "no option found to get");

    assertThat(stepDown("").risk().orElseThrow()).contains("8.0");
    assertThat(changes()).containsExactly("replSetStepDown");
  }
}
