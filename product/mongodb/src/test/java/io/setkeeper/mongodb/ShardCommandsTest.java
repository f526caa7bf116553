package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShardCommandsTest {
  private static String batch(String documents) {
    return "{cursor: {id: 0, firstBatch: [%s]}}".formatted(documents);
  }

  @Test
  void aCommandThatARouterPassesOnIsNoDirectClient() {
    Script shard =
        new Script()
            .reply(
                "aggregate",
                batch(
                    """
                    {client: "10.0.0.1:1", appName: "direct", driver: "PyMongo"},
                    {client: "10.0.0.2:1", appName: "routed", driver: "PyMongo", router: {}, effectiveUsers: [{user: "app", db: "admin"}]},
                    {client: "10.0.0.2:2", driver: "NetworkInterfaceTL-ShardRegistry"}
                    """));

    assertThat(new ShardCommands(shard).directClients().orElseThrow())
        .extracting(ClientConnection::application)
        .containsExactly("direct");
  }

  @Test
  void aCopyIsDoneOnlyIfAMajorityHasIt() {
    SetGlobals wanted =
        new SetGlobals(
            new Script()
                .reply("find", batch(""))
                .reply("system.users", batch("{_id: 'admin.ann', user: 'ann', db: 'admin'}")));
    Script config = new Script().reply("find", batch("")).reply("update", "{ok: 1}");
    assertThat(new ShardCommands(config).copyPrincipals(wanted, Optional.empty()))
        .isInstanceOf(Outcome.Done.class);

    config.reply("update", "{ok: 1, writeConcernError: {code: 64}}");
    assertThat(new ShardCommands(config).copyPrincipals(wanted, Optional.empty()))
        .isInstanceOf(Outcome.Unknown.class);
  }

  @Test
  void aFailedCopyDoesNotShowTheCredentials() {
    SetGlobals wanted =
        new SetGlobals(
            new Script()
                .reply("find", batch(""))
                .reply("system.users", batch("{_id: 'admin.ann', user: 'ann', db: 'admin'}")));
    Script config =
        new Script().reply("find", batch("")).error("update", 13, "not authorized: storedKey");

    assertThat(new ShardCommands(config).copyPrincipals(wanted, Optional.empty()).toString())
        .contains("error 13", "lacks a permission; grant it the role root")
        .doesNotContain("storedKey");
  }
}
