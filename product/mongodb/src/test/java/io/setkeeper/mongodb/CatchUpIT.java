package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The catch-up of a real mongod that can't fetch the former primary's last write. */
@Tag("long")
@Needs(Need.MONGOD)
class CatchUpIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Mongods mongods = new Mongods(() -> {});
  private final List<HostPort> hosts = new ArrayList<>();
  private final List<Background> processes = new ArrayList<>();
  private final List<MongoClient> clients = new ArrayList<>();

  @AfterEach
  void stop() {
    mongods.close();
    clients.forEach(MongoClient::close);
    processes.forEach(Background::close);
  }

  @Test
  void aNewPrimaryShowsWhomItWaitsForAndAcceptsWritesAfterTheAbort(@TempDir Path directory)
      throws IOException {
    form(directory);
    HostPort successor = hosts.get(1);
    orders(0).withWriteConcern(WriteConcern.W3).insertOne(new Document("_id", "replicated"));
    for (int i : List.of(1, 2)) {
      run(i, "{configureFailPoint: 'stopReplProducer', mode: 'alwaysOn'}");
    }
    orders(0).withWriteConcern(WriteConcern.W1).insertOne(new Document("_id", "stuck"));

    patiently().until(() -> mongods.stepUp(successor) instanceof Outcome.Done);

    patiently()
        .until(() ->
            mongods.ask(successor) instanceof Mongod.InSet it
                && it.state() == MemberState.PRIMARY
                && !it.writable()
                && it.peer(0).orElseThrow().applied().compareTo(it.applied()) > 0);
    assertThat(mongods.progress(successor).testWrite()).as("the test of its disk").isPresent();
    assertThat(mongods.abortCatchUp(successor)).isEqualTo(new Outcome.Done());
    for (int i : List.of(1, 2)) {
      run(i, "{configureFailPoint: 'stopReplProducer', mode: 'off'}");
    }
    BareMongod.awaitPrimary(clients.get(1), TIMEOUT);
    assertThat(orders(1).distinct("_id", String.class)).containsExactly("replicated");
    assertThat(mongods.abortCatchUp(successor)).isInstanceOf(Outcome.Stale.class);
  }

  /** Starts three members, of which the first is primary. */
  private void form(Path directory) throws IOException {
    for (int i = 0; i < 3; i++) {
      HostPort host = new HostPort("127.0.0.1", ClosedPort.free());
      hosts.add(host);
      processes.add(
          BareMongod.start(
              directory.resolve("member-" + i),
              host.port(),
              "--replSet=rs0",
              "--setParameter=enableTestCommands=1",
              "--setParameter=shutdownTimeoutMillisForSignaledShutdown=0"));
      clients.add(MongoClients.create("mongodb://%s/?directConnection=true".formatted(host)));
      run(i, "{ping: 1}");
    }
    run(
        0,
        """
        {replSetInitiate: {_id: 'rs0',
          settings: {electionTimeoutMillis: 600000, catchUpTakeoverDelayMillis: -1},
          members: [{_id: 0, host: '%s'}, {_id: 1, host: '%s'}, {_id: 2, host: '%s'}]}}
        """
            .formatted(hosts.get(0), hosts.get(1), hosts.get(2)));
    patiently().until(() -> mongods.stepUp(hosts.getFirst()) instanceof Outcome.Done);
    BareMongod.awaitPrimary(clients.getFirst(), TIMEOUT);
  }

  private void run(int member, String command) {
    clients.get(member).getDatabase("admin").runCommand(Document.parse(command));
  }

  private MongoCollection<Document> orders(int member) {
    return clients.get(member).getDatabase("shop").getCollection("orders");
  }

  private static ConditionFactory patiently() {
    return Awaitility.await().atMost(TIMEOUT);
  }
}
