package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.HostPort;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

class SingleMemberConfigTest {
  @Test
  void theFilesBecomeThoseOfAnotherSetWithOneMember() {
    BsonDocument old =
        BsonDocument.parse(
            "{_id: 'rs0', version: 7, term: 3, members: [{_id: 0, host: 'a:27017'}, {_id: 1, host: 'b:27017'}],"
                + " settings: {replicaSetId: {$oid: '6b06ee4c1e690628ad44c896'}, electionTimeoutMillis: 10000,"
                + " getLastErrorModes: {both: {zone: 2}}}}");

    BsonDocument config = SingleMemberConfig.after(old, new HostPort("mongo-0.mongo", 27017));

    assertThat(config.getString("_id").getValue()).isEqualTo("rs0");
    assertThat(config.getNumber("version").longValue()).isEqualTo(8);
    assertThat(config.getArray("members")).hasSize(1);
    assertThat(config.getArray("members").getFirst().asDocument().getString("host").getValue())
        .isEqualTo("mongo-0.mongo:27017");
    assertThat(config.getDocument("settings").getObjectId("replicaSetId"))
        .isNotEqualTo(old.getDocument("settings").getObjectId("replicaSetId"));
    assertThat(config.getDocument("settings").getDocument("getLastErrorModes")).isEmpty();
    assertThat(config.getDocument("settings").getNumber("electionTimeoutMillis").intValue())
        .isEqualTo(10000);
  }

  @Test
  void aReadOnlyMemberNeedsAVoteThatNeverComes() {
    BsonDocument config =
        SingleMemberConfig.readOnly(
            BsonDocument.parse("{_id: 'rs0', version: 7}"), new HostPort("a", 27017));

    assertThat(config.getArray("members").getLast().asDocument())
        .containsAllEntriesOf(BsonDocument.parse("{_id: 1, host: 'a:1', votes: 1, hidden: true}"));
  }
}
