package io.setkeeper.e2e.history;

import static com.mongodb.MongoException.TRANSIENT_TRANSACTION_ERROR_LABEL;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoException;
import com.mongodb.MongoTimeoutException;
import io.setkeeper.e2e.history.Event.Outcome;
import org.junit.jupiter.api.Test;

class ClientTest {
  private final MongoException timeout = new MongoTimeoutException("no primary");
  private final MongoException noSuchTransaction = new MongoException(251, "no such transaction");

  @Test
  void aTransactionWithoutACommitHasFailed() {
    assertThat(Client.outcome(false, timeout)).isEqualTo(Outcome.FAILED);
  }

  @Test
  void aCommitWithoutAnAnswerIsUnknownWhateverTheDriverCallsIt() {
    timeout.addLabel(TRANSIENT_TRANSACTION_ERROR_LABEL);

    assertThat(Client.outcome(true, timeout)).isEqualTo(Outcome.UNKNOWN);
  }

  @Test
  void aTransactionThatThePrimaryDoesNotKnowHasFailedOnlyIfItMayRunAgain() {
    assertThat(Client.outcome(true, noSuchTransaction)).isEqualTo(Outcome.UNKNOWN);

    noSuchTransaction.addLabel(TRANSIENT_TRANSACTION_ERROR_LABEL);

    assertThat(Client.outcome(true, noSuchTransaction)).isEqualTo(Outcome.FAILED);
  }
}
