package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class AuthCommandsTest {
  private final Script mongod = new Script();

  @Test
  void clientsAreListedWithAndWithoutAuthenticationButNoMembersOrThreads() {
    mongod.reply(
        "aggregate",
        """
        {cursor: {id: 0, firstBatch: [
          {},
          {client: "10.0.0.2:1", driver: "NetworkInterfaceTL-ReplNetwork"},
          {client: "10.0.0.2:2", driver: "MongoDB Internal Client", appName: "OplogFetcher"},
          {client: "[fd00::7]:3", driver: "PyMongo"},
          {client: "10.0.0.8:4", driver: "nodejs", appName: "shop", session: 1,
           effectiveUsers: [{user: "app", db: "shop"}]}]}}
        """);

    assertThat(new AuthCommands(mongod).connections().orElseThrow())
        .containsExactly(
            new ClientConnection("[fd00::7]", "", "PyMongo", Optional.empty(), false),
            new ClientConnection("10.0.0.8", "shop", "nodejs", Optional.of("app@shop"), true));
  }

  @Test
  void aListThatIsNotCompleteIsUnknown() {
    mongod.reply("aggregate", "{cursor: {id: 7, firstBatch: []}}");

    assertThat(new AuthCommands(mongod).connections()).isEmpty();
  }

  @Test
  void theOldShellAndAUserWithoutADriversNameAreClients() {
    mongod.reply(
        "aggregate",
        """
        {cursor: {id: 0, firstBatch: [
          {client: "a:1", driver: "MongoDB Internal Client", appName: "MongoDB Shell"},
          {client: "b:1", effectiveUsers: [{user: "app", db: "shop"}]},
          {client: "c:1", effectiveUsers: [{user: "__system", db: "local"}]}]}}
        """);

    assertThat(new AuthCommands(mongod).connections().orElseThrow())
        .extracting(ClientConnection::host)
        .containsExactly("a", "b");
  }
}
