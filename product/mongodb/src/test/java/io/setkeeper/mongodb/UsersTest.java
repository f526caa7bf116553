package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.mongodb.connection.Credentials;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class UsersTest {
  private static Outcome change(String reply) {
    Script mongod =
        new Script()
            .reply("usersInfo", "{users: [{roles: [{role: 'root', db: 'admin'}]}], ok: 1}")
            .reply("updateUser", reply);
    return new SidecarUserCommands(mongod, Credentials.of("keeper", "new")).rotate(Instant.EPOCH);
  }

  @Test
  void aPasswordThatMostMembersHaveIsChanged() {
    assertThat(change("{ok: 1}")).isEqualTo(new Outcome.Done());
  }

  /** mongod answers so after a write concern's time-out. */
  @Test
  void aPasswordThatTooFewMembersHaveMayBeLost() {
    assertThat(
            change(
                """
                {ok: 1, writeConcernError: {code: 64, codeName: "WriteConcernFailed",
                 errmsg: "waiting for replication timed out", errInfo: {wtimeout: true}}}
                """))
        .isInstanceOf(Outcome.Unknown.class)
        .asString()
        .contains("waiting for replication timed out");
  }
}
