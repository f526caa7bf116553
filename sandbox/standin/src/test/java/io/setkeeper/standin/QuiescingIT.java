package io.setkeeper.standin;

import static io.setkeeper.standin.InProcessSet.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.event.ServerDescriptionChangedEvent;
import com.mongodb.event.ServerListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shutdown sequence after SIGTERM, beyond what the recording {@code quiesce} shows. */
@Tag("long")
class QuiescingIT {
  /** A timeout so long that a test that waits for it fails. */
  private static final Duration TOO_LONG = Duration.ofMinutes(10);

  @TempDir Path directory;

  /**
   * The driver sends its next hello only after ten minutes, unless the pending one is answered
   * before.
   */
  @Test
  void anAwaitableHelloIsAnsweredAtOnceWhenTheMemberShutsDown() throws Exception {
    AtomicBoolean answers = new AtomicBoolean();
    ServerListener listener =
        new ServerListener() {
          @Override
          public void serverDescriptionChanged(ServerDescriptionChangedEvent event) {
            answers.set(event.getNewDescription().isOk());
          }
        };
    try (InProcessSet set = new InProcessSet(directory, 95)) {
      set.grow();
      try (MongoClient _ = patient(set.host(2), listener)) {
        await().atMost(LONG).untilTrue(answers);
        set.terminate(2);
        await().atMost(LONG).untilFalse(answers);
      }
    }
  }

  @Test
  void aPrimaryStepsDownAndIsReportedAsSecondaryUntilItEnds() throws Exception {
    try (InProcessSet set = new InProcessSet(directory, 96)) {
      set.grow(60_000); // no election except the one that it requests
      set.terminate(1);
      await().atMost(LONG).until(() -> set.primary(2, 3) != 0);
      int follows = set.primary(2, 3);
      await().atMost(LONG).until(() -> set.states(follows).getFirst().equals("SECONDARY"));
      assertThat(set.states(follows)).containsOnlyOnce("PRIMARY");
    }
  }

  @Test
  void theOnlyMemberOfASetEndsAtOnce() throws Exception {
    try (InProcessSet set = new InProcessSet(directory, 97);
        OwnProcess alone = OwnProcess.start(set.ip(1), newDirectory(set, 1), TOO_LONG)) {
      await().atMost(LONG).until(() -> set.listens(1));
      set.initiate(1);
      alone.terminate();
      assertThat(alone.awaitEnd()).isZero();
    }
  }

  @Test
  void aSecondaryQuiescesForTheTimeoutThatWasSetLast() throws Exception {
    try (InProcessSet set = new InProcessSet(directory, 98)) {
      set.grow();
      set.stop(3);
      try (OwnProcess ends = OwnProcess.start(set.ip(3), set.dbpath(3), TOO_LONG)) {
        await().atMost(LONG).until(() -> set.listens(3));
        await().atMost(LONG).until(() -> set.states(3).getLast().equals("SECONDARY"));
        assertThat(set.ask(3, shutdownTimeout(200)).get("was")).isEqualTo(600_000);
        ends.terminate();
        assertThat(ends.awaitEnd()).isZero();
        assertThat(ends.log()).contains("Quiescing");
      }
    }
  }

  private static Path newDirectory(InProcessSet set, int number) throws IOException {
    return Files.createDirectories(set.dbpath(number));
  }

  private static Document shutdownTimeout(int millis) {
    return new Document("setParameter", 1)
        .append("shutdownTimeoutMillisForSignaledShutdown", millis);
  }

  private static MongoClient patient(String host, ServerListener listener) {
    return MongoClients.create(
        MongoClientSettings.builder()
            .applyConnectionString(
                new ConnectionString("mongodb://%s/?directConnection=true".formatted(host)))
            .applyToServerSettings(server ->
                server
                    .heartbeatFrequency(TOO_LONG.toMinutes(), TimeUnit.MINUTES)
                    .addServerListener(listener))
            .build());
  }
}
