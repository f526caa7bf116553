package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bson.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A machine with an empty cache that can't reach MongoDB's server, but has micromamba. */
@Needs(Need.CONDA)
class CondaForgeIT {
  private static final Pattern ANNOUNCED =
      Pattern.compile("(?m)^mongod: mongod (8\\.0\\.\\d+) at (.*)$");

  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  @Test
  void upInstallsMongoDbFromCondaForgeAndATransactionCommits() {
    try (ClosedPort closed = ClosedPort.reserve()) {
      Cli setkeeper =
          set.cli().with(Map.of("SETKEEPER_MONGODB_URL", "http://127.0.0.1:" + closed.number()));
      String said =
          setkeeper.ok("up", "--detach", "--mongod", "8.0", "--replicas", "1", "--timeout", "180");

      Matcher announced = ANNOUNCED.matcher(said);
      assertThat(said).contains("from conda-forge with micromamba");
      assertThat(announced.find()).as(said).isTrue();
      Path mongos = Path.of(announced.group(2)).resolveSibling("mongos");
      assertThat(mongos).startsWith(set.directory().resolve(".cache/setkeeper/mongodb"));
      assertThat(Run.of(new ProcessBuilder(mongos.toString(), "--version")).out())
          .contains("mongos version v" + announced.group(1));
      assertThat(ordersAfterATransaction(setkeeper.ok("uri"))).isEqualTo(2);
    }
  }

  private static long ordersAfterATransaction(String uri) {
    try (MongoClient client = MongoClients.create(uri);
        ClientSession session = client.startSession()) {
      MongoCollection<Document> orders = Orders.of(client);
      session.withTransaction(
          () -> orders.insertMany(session, List.of(new Document("n", 1), new Document("n", 2))));
      return orders.countDocuments();
    }
  }
}
