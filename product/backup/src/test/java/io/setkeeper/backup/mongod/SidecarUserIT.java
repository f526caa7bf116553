package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.testkit.BareMongod;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.nio.file.Path;
import java.util.Optional;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The current credentials of the sidecars, in data with the users of an earlier second. */
@Needs(Need.MONGOD)
@Timeout(120)
class SidecarUserIT {
  @Test
  void onlyTheSidecarsUserIsChangedAndOnlyAsFarAsItNeeds(@TempDir Path files) throws Exception {
    HostPort host = new HostPort("127.0.0.1", ClosedPort.free());
    try (CloneMongod mongod = BackedUpMongod.open(files, host.port(), "--replSet=rs0")) {
      run(mongod, BareMongod.initiation("rs0", host.port()));
      mongod.awaitPrimary();
      RestoredSidecarUser user = new RestoredSidecarUser(mongod);

      assertThat(user.admit(Optional.empty())).isEmpty();
      assertThat(admit(user, Credentials.of("keeper", "first")))
          .contains("had no users", "keeper was created");
      run(mongod, "{createUser: 'shop', pwd: 'then', roles: []}");
      assertThat(admit(user, Credentials.of("keeper", "first")))
          .isEqualTo("Users and passwords were restored as they were at the target time");
      assertThat(admit(user, Credentials.of("keeper", "second")))
          .endsWith("keeper keeps its current password");
      assertThat(admit(user, Credentials.of("keeper", "second"))).doesNotContain("keeper");
      assertThat(admit(user, Credentials.of("shop", "then")))
          .endsWith("user shop was granted the role root");

      Credentials certificate =
          new Credentials("CN=keeper,O=shop", "", "admin", Optional.of("MONGODB-X509"));
      assertThat(admit(user, certificate)).contains("was created");
      assertThat(mongod.run("$external", BsonDocument.parse("{usersInfo: 1}")).getArray("users"))
          .hasSize(1);
      assertThat(admit(user, certificate)).doesNotContain("CN=keeper");
    }
  }

  private static String admit(RestoredSidecarUser user, Credentials credentials) {
    return user.admit(Optional.of(credentials)).orElseThrow();
  }

  private static void run(CloneMongod mongod, String command) {
    var _ = mongod.run("admin", BsonDocument.parse(command));
  }
}
