package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SetNameProbeTest {
  private static final String NO_MEMBER = "{isreplicaset: true, ok: 1}";

  @Test
  void aMemberTellsItsSet() {
    Script mongod = new Script().reply("hello", "{setName: 'rs0', me: 'mongo-0.db:27017', ok: 1}");
    assertThat(SetNameProbe.ask(mongod)).isEqualTo(new SetName.Known("rs0"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{replSet: 'rs0'}", "{replSetName: 'rs0'}", "{replSet: 'rs0/a:1,b:1'}"})
  void anyOtherMongodHasItAmongItsOptions(String replication) {
    Script mongod =
        new Script()
            .reply("hello", NO_MEMBER)
            .reply("getCmdLineOpts", "{parsed: {replication: %s}, ok: 1}".formatted(replication));
    assertThat(SetNameProbe.ask(mongod)).isEqualTo(new SetName.Known("rs0"));
  }

  @Test
  void aStandaloneHasNone() {
    Script mongod =
        new Script().reply("hello", "{ok: 1}").reply("getCmdLineOpts", "{parsed: {}, ok: 1}");
    assertThat(SetNameProbe.ask(mongod)).isEqualTo(new SetName.None());
  }

  @Test
  void aMongodThatDoesNotAnswerMayTellLater() {
    Script mongod = new Script().error("hello", 91, "it is quiescing");
    assertThat(SetNameProbe.ask(mongod)).isInstanceOf(SetName.NotYet.class);
  }

  @Test
  void aNewMongodThatRequiresAuthenticationSaysWhatToDo() {
    try (FakeMongod mongod = FakeMongod.start(new KeyfileMongod(true));
        Mongods mongods =
            new Mongods(
                new MongodAccess(
                    Optional.of(new Credentials("keeper", "secret", "admin", Optional.empty())),
                    Optional.empty()),
                HostPort::host,
                () -> {})) {
      assertThat(mongods.setName(mongod.address()))
          .isInstanceOfSatisfying(
              SetName.NotYet.class,
              notYet -> assertThat(notYet.why()).contains("SETKEEPER_KEY_FILE", "--replSet NAME"));
    }
  }
}
