package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.mongodb.connection.Commands;
import java.util.Optional;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

class CompatibilityCommandsTest {
  private static final MongoVersion V5 = new MongoVersion(5, 0);
  private static final BsonDocument PLAIN = BsonDocument.parse("{_id: 'rs0'}");

  private static Script mongod(String document) {
    return new Script()
        .reply("buildInfo", "{version: '5.0.7', ok: 1}")
        .reply(
            "system.version",
            "{cursor: {firstBatch: [{_id: 'featureCompatibilityVersion', %s}]}, ok: 1}"
                .formatted(document));
  }

  @Test
  void afterAnUpgradeTheFeaturesAreThoseOfTheFormerRelease() {
    assertThat(ask(mongod("version: '4.4'"), PLAIN))
        .contains(new Compatibility(V5, new MongoVersion(4, 4), false));
  }

  @Test
  void aChangeThatHasNotEndedIsSeen() {
    assertThat(ask(mongod("version: '4.4', targetVersion: '5.0'"), PLAIN))
        .contains(new Compatibility(V5, new MongoVersion(4, 4), true));
  }

  @Test
  void aShardIsKnownByItsData() {
    Script shard =
        mongod("version: '4.4'")
            .reply(
                "system.version",
                """
                {cursor: {firstBatch: [{_id: 'shardIdentity', shardName: 'rs0'},
                  {_id: 'featureCompatibilityVersion', version: '4.4'}]}, ok: 1}\
                """);

    assertThat(ask(shard, PLAIN))
        .contains(new Compatibility(V5, new MongoVersion(4, 4), false, true));
  }

  @Test
  void configServersAreKnownByTheirConfig() {
    BsonDocument config = BsonDocument.parse("{_id: 'rs0', configsvr: true}");

    assertThat(ask(mongod("version: '5.0'"), config))
        .contains(new Compatibility(V5, V5, false, true));
  }

  @Test
  void aMongodThatDoesNotSayItIsStillProbed() {
    assertThat(ask(new Script().error("buildInfo", 13, "not authorized"), PLAIN)).isEmpty();
  }

  @Test
  void theChangeIsConfirmedFromTheReleaseOnThatAsksForIt() {
    Script mongod = new Script().reply("setFeatureCompatibilityVersion", "{ok: 1}");

    assertThat(CompatibilityCommands.raise(mongod, new MongoVersion(6, 0)))
        .isInstanceOf(Outcome.Done.class);
    assertThat(CompatibilityCommands.raise(mongod, new MongoVersion(7, 0)))
        .isInstanceOf(Outcome.Done.class);
    assertThat(mongod.told)
        .containsExactly(
            BsonDocument.parse("{setFeatureCompatibilityVersion: '6.0'}"),
            BsonDocument.parse("{setFeatureCompatibilityVersion: '7.0', confirm: true}"));
  }

  private static Optional<Compatibility> ask(Commands mongod, BsonDocument config) {
    return CompatibilityCommands.ask(mongod, mongod, config, true);
  }
}
