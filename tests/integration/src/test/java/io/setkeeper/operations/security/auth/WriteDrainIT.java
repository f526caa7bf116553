package io.setkeeper.operations.security.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.UpdateOneModel;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.WriteDrain;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.DirectClient;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.CounterMain;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.bson.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two real mongods, of which one requires authentication, switch over to each other under writers.
 * The figures of tests/benchmarks/README.md are from here.
 */
@Needs(Need.MONGOD)
class WriteDrainIT {
  private static final String KEY = "TheMembersKnowEachOtherByThis";
  private static final int SWITCHOVERS = 10;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final MongodAccess BY_KEY =
      new MongodAccess(Optional.of(Credentials.ofMembers(KEY)), Optional.empty());

  private record Server(HostPort address, Background process, MongoClient client)
      implements AutoCloseable {
    static Server start(Path key, String option) throws IOException {
      HostPort address = new HostPort("127.0.0.1", ClosedPort.free());
      Path data = key.resolveSibling("data" + option);
      Background mongod =
          BareMongod.start(data, address.port(), "--replSet=rs0", "--keyFile=" + key, option);
      return new Server(address, mongod, DirectClient.open(address, BY_KEY, "test", TIMEOUT));
    }

    Document run(String command) {
      return client.getDatabase("admin").runCommand(Document.parse(command));
    }

    boolean admitsNothing() {
      String tickets = "ingressAdmissionControllerTicketPoolSize";
      return run("{getParameter: 1, %s: 1}".formatted(tickets)).getInteger(tickets) == 0;
    }

    boolean isPrimary() {
      return run("{hello: 1}").getBoolean("isWritablePrimary");
    }

    @Override
    public void close() {
      client.close();
      process.close();
    }
  }

  @Test
  void aPlainStepDownDoublesWritesAndADrainedOneDoesNot(@TempDir Path directory)
      throws IOException {
    Path key = Files.writeString(directory.resolve("key"), KEY);
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("r--------"));
    try (Server open = Server.start(key, "--transitionToAuth");
        Server strict = Server.start(key, "--auth");
        Mongods mongods = new Mongods(BY_KEY, Timeouts.HERE, HostPort::host, () -> {})) {
      initiate(open, strict);
      assertThat(mongods.authCommands(open.address()).mode()).contains(AuthMode.TRANSITION);
      assertThat(mongods.authCommands(strict.address()).mode()).contains(AuthMode.REQUIRED);

      Writer.Result plain = switchovers("plain", open, strict, mongods::stepDown);
      Writer.Result drained =
          switchovers("drained", open, strict, at -> mongods.drainAndStepDown(at).outcome());

      assertThat(plain.failed()).anyMatch(line -> line.contains(" counts "));
      assertThat(drained.failedExceptForUnsignedClusterTimes()).isEmpty();
      aBatchThatWaitsForAHeldTransactionEnds(open.isPrimary() ? open : strict, mongods);
    }
  }

  private static void initiate(Server first, Server second) {
    second.run("{ping: 1}");
    first.run(
        """
        {replSetInitiate: {_id: 'rs0', settings: {heartbeatIntervalMillis: 300},
                           members: [{_id: 0, host: '%s'}, {_id: 1, host: '%s'}]}}
        """
            .formatted(first.address(), second.address()));
    await("an election")
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() -> first.run("{replSetStepUp: 1}"));
    await("a primary").atMost(TIMEOUT).until(first::isPrimary);
    first.run("{createUser: 'shop', pwd: 'secret', roles: [{role: 'readWrite', db: 'story'}]}");
  }

  private static Writer.Result switchovers(
      String name, Server one, Server other, Function<HostPort, Outcome> stepDown) {
    String uri =
        "mongodb://shop:secret@%s,%s/?replicaSet=rs0".formatted(one.address(), other.address());
    List<Long> millis = new ArrayList<>();
    try (Writer writer =
        Writer.start(
            new ProcessBuilder(
                Writer.command(CounterMain.class, List.of(), uri, name, Duration.ofMillis(1))))) {
      for (int i = 0; i < SWITCHOVERS; i++) {
        writer.awaitMore(100);
        Server primary = one.isPrimary() ? one : other;
        long start = System.nanoTime();
        assertThat(stepDown.apply(primary.address())).isEqualTo(new Outcome.Done());
        millis.add(Duration.ofNanos(System.nanoTime() - start).toMillis());
        primary.run("{replSetFreeze: 0}");
      }
      writer.awaitMore(100);
      Writer.Result result = writer.finish();
      System.out.printf("Figures: %s step-downs took %s ms: %s%n", name, millis, result);
      return result;
    }
  }

  /** The transaction sends its second statement only when the queue is closed. */
  private static void aBatchThatWaitsForAHeldTransactionEnds(Server primary, Mongods mongods) {
    try (MongoClient shop =
            MongoClients.create(
                "mongodb://shop:secret@%s/?replicaSet=rs0&w=majority"
                    .formatted(primary.address()));
        ExecutorService threads = Executors.newCachedThreadPool();
        ClientSession session = shop.startSession()) {
      MongoCollection<Document> pair = shop.getDatabase("story").getCollection("pair");
      List<Document> both = List.of(new Document("_id", 1), new Document("_id", 2));
      Document increment = Document.parse("{$inc: {n: 1}}");
      pair.insertMany(both);
      session.startTransaction();
      pair.updateOne(session, both.getLast(), increment);
      Future<?> batch =
          threads.submit(() ->
              pair.bulkWrite(
                  both.stream().map(it -> new UpdateOneModel<Document>(it, increment)).toList()));
      await("half of the batch")
          .atMost(TIMEOUT)
          .until(() -> pair.countDocuments(new Document("n", 1)) == 1);

      Future<WriteDrain.Result> drain =
          threads.submit(() -> mongods.drainAndStepDown(primary.address()));
      await("a closed queue").atMost(TIMEOUT).until(primary::admitsNothing);
      pair.updateOne(session, both.getLast(), increment);
      session.commitTransaction();

      assertThat(drain)
          .succeedsWithin(TIMEOUT)
          .isEqualTo(new WriteDrain.Result(new Outcome.Done(), Optional.empty()));
      assertThat(batch).succeedsWithin(TIMEOUT);
      assertThat(
              pair.find()
                  .sort(new Document("_id", 1))
                  .map(it -> it.getInteger("n"))
                  .into(new ArrayList<>()))
          .containsExactly(1, 3);
    }
  }
}
