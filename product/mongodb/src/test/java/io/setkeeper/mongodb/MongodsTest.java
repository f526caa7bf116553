package io.setkeeper.mongodb;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.Timeouts;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.junit.jupiter.api.Test;

/** Tests of the driver's own heartbeat, over a real socket. */
class MongodsTest {
  private static final BsonDocument SECONDARY =
      BsonDocument.parse(
          """
          {topologyVersion: {processId: {$oid: "6b03c1e5bd7f58f620ce7826"},
            counter: {$numberLong: "0"}},
           helloOk: true, isWritablePrimary: false, ismaster: false, secondary: true,
           setName: "rs0", setVersion: 1, hosts: ["mongo-0.mongo:27017"], me: "mongo-0.mongo:27017",
           maxBsonObjectSize: 16777216, maxMessageSizeBytes: 48000000, maxWriteBatchSize: 100000,
           minWireVersion: 0, maxWireVersion: 13, ok: 1.0}
          """);

  private final Semaphore changes = new Semaphore(0);

  @Test
  void theEndOfAWatchedMongodsProcessIsReported() {
    try (FakeMongod mongod = FakeMongod.start(client -> command -> SECONDARY);
        Mongods mongods = new Mongods(changes::release)) {
      mongods.watch(mongod.address());
      await().atMost(1, MINUTES).until(() -> mongods.isConnected(mongod.address()));
      changes.drainPermits();
      mongod.kill();
      // The callback for the connection may be late, and the driver may have to wait for its
      // time-out.
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> changes.availablePermits() > 0 && !mongods.isConnected(mongod.address()));
    }
  }

  @Test
  void aWatchedMongodGetsNoCommands() {
    try (FakeMongod mongod = FakeMongod.start(client -> command -> SECONDARY);
        Mongods mongods = new Mongods(changes::release)) {
      mongods.watch(mongod.address());
      await().atMost(1, MINUTES).until(() -> mongods.isConnected(mongod.address()));
      assertThat(mongod.asked()).isEmpty();
    }
  }

  @Test
  void aMongodThatIsNoLongerWatchedIsDisconnected() {
    try (FakeMongod mongod = FakeMongod.start(client -> command -> SECONDARY);
        Mongods mongods = new Mongods(changes::release)) {
      mongods.watch(mongod.address());
      await().atMost(1, MINUTES).until(() -> mongods.isConnected(mongod.address()));
      mongods.keepOnly(Set.of());
      assertThat(mongods.isConnected(mongod.address())).isFalse();
    }
  }

  @Test
  void aMongodThatNobodyWatchesIsNotConnected() {
    try (Mongods mongods = new Mongods(changes::release)) {
      assertThat(mongods.isConnected(new HostPort("127.0.0.1", 1))).isFalse();
    }
  }

  @Test
  void aProbeWaitsAsLongAsItsTimeoutAllows() {
    Timeouts impatient = new Timeouts(Duration.ofMinutes(1), Duration.ofMillis(50));
    Timeouts patient = new Timeouts(Duration.ofMinutes(1), Duration.ofMinutes(1));
    CountDownLatch busy = new CountDownLatch(1);
    try (FakeMongod mongod = FakeMongod.start(client -> command -> whenDone(busy, command));
        Mongods near = new Mongods(MongodAccess.OPEN, impatient, HostPort::host, () -> {});
        Mongods far = new Mongods(MongodAccess.OPEN, patient, HostPort::host, () -> {})) {
      CompletableFuture<Mongod> answer =
          CompletableFuture.supplyAsync(() -> far.ask(mongod.address()));
      await().atMost(1, MINUTES).until(() -> !mongod.asked().isEmpty());
      assertThat(near.ask(mongod.address())).asString().contains("no answer in time");
      assertThat(answer).isNotDone();
      busy.countDown();
      assertThat(answer.join()).asString().doesNotContain("no answer in time");
    }
  }

  private static BsonDocument whenDone(CountDownLatch busy, BsonDocument command) {
    if (command.getFirstKey().equals("replSetGetStatus")) {
      try {
        busy.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    return SECONDARY;
  }

  /** The driver sends the time for which it will still wait. */
  @Test
  void aReconfigWithALongHeartbeatTimeoutOutlastsTheReadTimeoutAndMayHaveTakenEffect() {
    BsonDocument config =
        BsonDocument.parse(
            """
            {ok: 1, config: {_id: "rs0", version: 1, members: [{_id: 0, host: "mongo-0.mongo:27017"}],
             settings: {heartbeatTimeoutSecs: 20}}}
            """);
    BsonDocument expired = BsonDocument.parse("{ok: 0, code: 50, errmsg: 'exceeded time limit'}");
    Map<String, BsonDocument> replies =
        Map.of("replSetGetConfig", config, "replSetReconfig", expired);
    Timeouts patient = new Timeouts(Duration.ofMinutes(1), Duration.ofMinutes(1));
    try (FakeMongod mongod =
            FakeMongod.start(
                client -> command -> replies.getOrDefault(command.getFirstKey(), SECONDARY));
        Mongods mongods = new Mongods(MongodAccess.OPEN, patient, HostPort::host, () -> {})) {
      assertThat(mongods.raiseConfigVersion(mongod.address(), 2))
          .isInstanceOf(Outcome.Unknown.class);
      assertThat(mongod.asked().getLast().getNumber("maxTimeMS").longValue())
          .isBetween(15_001L, 23_000L);
    }
  }

  /** The driver can't open a connection then, and reports only how its hello failed. */
  @Test
  void aMongodThatRefusesHelloInItsQuiescePeriodIsShuttingDown() {
    BsonDocument refusal = Recordings.line("quiesce", 119).error();
    refusal.getDocument("topologyVersion").put("counter", new BsonInt64(5)); // JSON has one width
    try (FakeMongod mongod = FakeMongod.start(client -> command -> refusal);
        Mongods mongods = new Mongods(changes::release)) {
      assertThat(mongod.askedBy(mongods))
          .isEqualTo(new Mongod.Unknown("it is shutting down", false));
    }
  }

  /** Since 5.1, MongoDB refuses everything else in OP_QUERY. */
  @Test
  void onlyHelloUsesTheOldProtocol() {
    try (FakeMongod mongod = FakeMongod.start(client -> command -> SECONDARY);
        Mongods mongods = new Mongods(changes::release)) {
      mongod.askedBy(mongods);

      assertThat(mongod.asked()).isNotEmpty();
      assertThat(mongod.opQueries()).isSubsetOf("hello", "isMaster", "ismaster");
    }
  }
}
