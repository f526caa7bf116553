package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.DefaultWriteConcern;
import io.setkeeper.core.state.DefaultWriteConcern.Source;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WriteConcernProbeTest {
  private static final int WIRE_4_4 = 9;
  private static final int WIRE_5_0 = 13;
  private static final int WIRE_5_1 = 14;

  @Test
  void aDefaultThatNobodyHasSetFollowsTheConfig() {
    Script mongod =
        new Script().reply("getDefaultRWConcern", Recordings.line("initiate_default", 11).reply());
    assertThat(source(mongod, WIRE_5_0)).isEqualTo(Source.CONFIG);
  }

  @Test
  void aDefaultThatSomebodyHasSetIsFixed() {
    Script mongod =
        new Script().reply("getDefaultRWConcern", Recordings.line("arbiter", 119).reply());
    assertThat(source(mongod, WIRE_5_0)).isEqualTo(Source.FIXED);
  }

  @Test
  void beforeMongoDb5NoConfigChangesTheDefault() {
    assertThat(source(new Script(), WIRE_4_4)).isEqualTo(Source.FIXED);
    Script upgraded = new Script().reply("getDefaultRWConcern", "{ok: 1}");
    assertThat(source(upgraded, WIRE_5_0)).isEqualTo(Source.FIXED);
  }

  private static Script shard(String identity) {
    return new Script()
        .error("getDefaultRWConcern", 51301, "getDefaultRWConcern is not supported on shard nodes.")
        .reply("find", "{cursor: {firstBatch: [%s]}, ok: 1}".formatted(identity));
  }

  @Test
  void aRefusalForAnotherReasonMakesNoShardOfTheSet() {
    Script script = new Script().error("getDefaultRWConcern", 13, "not authorized on admin");
    assertThat(source(script, WIRE_5_1)).isEqualTo(Source.CONFIG);
  }

  @Test
  void onAShardOfAClusterTheMongodChecksTheDefaultFromMongoDb51On() {
    assertThat(source(shard("{_id: 'shardIdentity'}"), WIRE_5_0)).isEqualTo(Source.UNCHECKED);
    assertThat(source(shard("{_id: 'shardIdentity'}"), WIRE_5_1))
        .isEqualTo(Source.CHECKED_BY_MONGOD);
  }

  @Test
  void onAShardThatIsInNoClusterYetNobodyChecksTheDefault() {
    assertThat(source(shard(""), WIRE_5_1)).isEqualTo(Source.UNCHECKED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{w: 'majority', wtimeout: 0} | {\"w\": \"majority\", \"wtimeout\": 0}",
        "{w: 1, wtimeout: 500}        | {\"w\": 1, \"wtimeout\": 500}",
        "{w: 1, j: true, wtimeout: 0} | {\"w\": 1, \"j\": true, \"wtimeout\": 0}",
        "{w: 2, provenance: 'x'}      | {\"w\": 2}",
        "{fsync: true}                | {\"w\": 1, \"j\": true}",
      })
  void aCustomisedGetLastErrorDefaultsIsReported(String stored, String reported) {
    assertThat(
            ask(new Script(), WIRE_4_4, "{settings: {getLastErrorDefaults: %s}}".formatted(stored)))
        .extracting(it -> it.lastErrorDefaults().orElse(""))
        .isEqualTo(reported);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{}", "{settings: {}}", "{settings: {getLastErrorDefaults: {w: 1, wtimeout: 0}}}"})
  void theUsualGetLastErrorDefaultsIsNot(String config) {
    assertThat(ask(new Script(), WIRE_4_4, config).lastErrorDefaults()).isEmpty();
  }

  private static Source source(Script mongod, int wire) {
    return ask(mongod, wire, "{}").source();
  }

  private static DefaultWriteConcern ask(Script mongod, int wire, String config) {
    BsonDocument hello = BsonDocument.parse("{maxWireVersion: %d}".formatted(wire));
    return new WriteConcernProbe(mongod).ask(hello, BsonDocument.parse(config));
  }
}
