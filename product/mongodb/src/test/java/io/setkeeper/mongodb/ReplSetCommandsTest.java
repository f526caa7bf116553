package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoSocketReadException;
import com.mongodb.ServerAddress;
import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.mongodb.connection.Replies;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonDouble;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplSetCommandsTest {
  private static final BsonDocument CURRENT =
      BsonDocument.parse(
          """
          {_id: "rs0", version: 5, term: 2, future: "kept", members: [
            {_id: 0, host: "mongo-0.mongo:27017", votes: 1, priority: 1.0, horizons: {x: "y"}},
            {_id: 1, host: "mongo-1.mongo:27017", votes: 0, priority: 0.0, buildIndexes: true}],
           settings: {electionTimeoutMillis: 10000}}
          """);
  private static final ReplicaSetConfig FROM = Replies.config(CURRENT, Set.of());

  @Test
  void aReconfigChangesOneMemberAndKeepsUnknownFields() {
    Script mongod = mongod();
    Outcome outcome = ReplSetCommands.reconfig(mongod, FROM, FROM.change(1, m -> m.with(1, 1)));
    assertThat(outcome).isEqualTo(new Outcome.Done());
    BsonDocument expected = CURRENT.clone();
    expected.put("version", new BsonInt64(6));
    BsonDocument promoted = expected.getArray("members").get(1).asDocument();
    promoted.put("votes", new BsonInt32(1));
    promoted.put("priority", new BsonDouble(1));
    assertThat(sent(mongod)).isEqualTo(expected);
  }

  @Test
  void aReconfigOfTheTimeoutsKeepsTheOtherSettings() {
    BsonDocument current = CURRENT.clone();
    current.put(
        "settings", BsonDocument.parse("{chainingAllowed: false, catchUpTimeoutMillis: 60000}"));
    ReplicaSetConfig from = Replies.config(current, Set.of());
    ReplicaSetConfig to = from.withFailover(from.failover().waiting(Duration.ofSeconds(4)));

    BsonDocument next = ConfigDocuments.next(current, from, to);

    assertThat(next.getDocument("settings"))
        .isEqualTo(
            BsonDocument.parse(
                """
                {chainingAllowed: false, catchUpTimeoutMillis: 60000, electionTimeoutMillis: 4000,
                 heartbeatIntervalMillis: 200, heartbeatTimeoutSecs: 1}
                """));
    assertThat(Replies.config(next, Set.of()).failover()).isEqualTo(to.failover());
    assertThat(to.failover().catchUpTimeout()).contains(Duration.ofMinutes(1));
  }

  @ParameterizedTest
  @CsvSource({"1, 13000", "10, 13000", "15, 18000", "20, 23000", "3600, 23000"})
  void theTimeLimitOfAReconfigFollowsTheHeartbeatTimeout(int seconds, long millis) {
    BsonDocument current = CURRENT.clone();
    current.getDocument("settings").put("heartbeatTimeoutSecs", new BsonInt32(seconds));
    Script mongod = mongod().reply("replSetGetConfig", new BsonDocument("config", current));

    ReplSetCommands.reconfig(mongod, FROM, Replies.config(current, Set.of()));
    ReplSetCommands.raiseConfigVersion(mongod, 100);

    assertThat(mongod.told)
        .map(it -> it.getNumber("maxTimeMS").longValue())
        .containsExactly(millis, millis);
  }

  @Test
  void aNewMemberIsAppendedWithoutVoteAndPriority() {
    Script mongod = mongod();
    Member newcomer = Member.newcomer(2, HostPort.parse("mongo-2.mongo:27017"));
    ReplSetCommands.reconfig(mongod, FROM, FROM.plus(List.of(newcomer)));
    assertThat(sent(mongod).getArray("members").getLast())
        .isEqualTo(
            BsonDocument.parse("{_id: 2, host: 'mongo-2.mongo:27017', votes: 0, priority: 0.0}"));
  }

  @Test
  void aRemovedMemberIsNotSent() {
    Script mongod = mongod();
    ReplSetCommands.reconfig(mongod, FROM, FROM.without(m -> m.id() == 1));
    assertThat(sent(mongod).getArray("members")).hasSize(1);
  }

  @Test
  void aConfigThatHasChangedMeanwhileIsKept() {
    BsonDocument moved = CURRENT.clone();
    moved.put("version", new BsonInt32(6));
    Script mongod = new Script().reply("replSetGetConfig", new BsonDocument("config", moved));
    assertThat(ReplSetCommands.reconfig(mongod, FROM, FROM.without(m -> m.id() == 1)))
        .isInstanceOf(Outcome.Stale.class);
    assertThat(mongod.told).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {109, 10107, 308})
  void aBusyServerOrAFormerPrimaryMakesTheOutcomeStale(int code) {
    Script mongod = mongod().error("replSetReconfig", code, "no");
    assertThat(ReplSetCommands.reconfig(mongod, FROM, FROM)).isInstanceOf(Outcome.Stale.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {50, 91, 189, 11600, 11602})
  void aServerThatStopsWaitingForAMajorityMayHaveInstalledTheConfig(int code) {
    Script mongod = mongod().error("replSetReconfig", code, "no");
    assertThat(ReplSetCommands.reconfig(mongod, FROM, FROM)).isInstanceOf(Outcome.Unknown.class);
  }

  @Test
  void aBrokenConnectionMayHaveInstalledTheConfig() {
    Script mongod =
        mongod()
            .fails(
                "replSetReconfig",
                new MongoSocketReadException("end of stream", new ServerAddress("mongo-0")));
    assertThat(ReplSetCommands.reconfig(mongod, FROM, FROM)).isInstanceOf(Outcome.Unknown.class);
  }

  @Test
  void aRefusalHasTheServersMessage() {
    BsonDocument error = Recordings.line("arbiter", 118).error();
    Script mongod = mongod().error("replSetReconfig", error);
    assertThat(ReplSetCommands.reconfig(mongod, FROM, FROM))
        .isEqualTo(
            new Outcome.Refused(
                "103 NewReplicaSetConfigurationIncompatible: "
                    + error.getString("errmsg").getValue()));
  }

  @Test
  void aForcedReconfigIsSentWithoutTermAndKeepsUnknownFields() {
    Script mongod = mongod();
    assertThat(force(mongod, FROM, FROM.without(m -> m.id() == 0))).isEqualTo(new Outcome.Done());
    assertThat(mongod.told.getFirst().getBoolean("force")).isEqualTo(BsonBoolean.TRUE);
    assertThat(sent(mongod)).doesNotContainKey("term");
    assertThat(sent(mongod).getString("future").getValue()).isEqualTo("kept");
    assertThat(sent(mongod).getArray("members")).hasSize(1);
  }

  @Test
  void aFenceHasNoTimeLimitButARecoveryHasOne() {
    Script mongod = mongod();
    ReplicaSetConfig to = FROM.change(0, m -> m.with(1, 0)).change(1, m -> m.with(1, 1));
    ReplSetCommands.forceReconfig(mongod, Action.ForceReconfig.fence(FROM, to));
    force(mongod, FROM, to);

    assertThat(mongod.told).map(it -> it.containsKey("maxTimeMS")).containsExactly(false, true);
  }

  @Test
  void aForcedReconfigMatchesTheRecordedOne() {
    BsonDocument before = Recordings.line("majority_lost", 217).reply().getDocument("config");
    ReplicaSetConfig from = Replies.config(before, Set.of());
    Script mongod =
        new Script()
            .reply("replSetGetConfig", Recordings.line("majority_lost", 217).reply())
            .reply("replSetReconfig", Recordings.line("majority_lost", 219).reply());
    force(mongod, from, from.without(m -> m.id() != 0));
    BsonDocument recorded =
        Recordings.line("majority_lost", 219)
            .json()
            .getDocument("command")
            .getDocument("replSetReconfig");
    recorded.remove("term"); // a forced config has none: mongod drops it
    recorded.put("version", new BsonInt64(recorded.getNumber("version").longValue()));
    assertThat(sent(mongod)).isEqualTo(recorded);
  }

  @Test
  void withoutReplSetGetConfigAForcedReconfigUsesTheConfigOnTheVolume() {
    BsonDocument stored = CURRENT.clone();
    stored.getArray("members").get(1).asDocument().put("newlyAdded", BsonBoolean.TRUE);
    Script mongod =
        new Script()
            .error("replSetGetConfig", 93, "our config is invalid or we are not a member of it")
            .reply(
                "find",
                new BsonDocument(
                    "cursor", new BsonDocument("firstBatch", new BsonArray(List.of(stored)))))
            .reply("replSetReconfig", "{ok: 1}");
    assertThat(force(mongod, FROM, FROM.without(m -> m.id() == 0))).isEqualTo(new Outcome.Done());
    assertThat(sent(mongod).getArray("members").getFirst().asDocument())
        .doesNotContainKey("newlyAdded");
  }

  @Test
  void aForcedReconfigAppliesToOneConfigOnly() {
    BsonDocument moved = CURRENT.clone();
    moved.put("term", new BsonInt32(3));
    Script mongod = new Script().reply("replSetGetConfig", new BsonDocument("config", moved));
    assertThat(force(mongod, FROM, FROM.without(m -> m.id() == 0)))
        .isInstanceOf(Outcome.Stale.class);
    assertThat(mongod.told).isEmpty();
  }

  @Test
  void aForcedReconfigWithoutAnAnswerMayHaveSucceeded() {
    Script mongod =
        mongod()
            .fails(
                "replSetReconfig",
                new MongoSocketReadException("end of stream", new ServerAddress("mongo-0")));
    assertThat(force(mongod, FROM, FROM)).isInstanceOf(Outcome.Unknown.class);
  }

  @Test
  void aMemberWithoutConfigGetsNoForcedReconfig() {
    Script mongod =
        new Script()
            .error("replSetGetConfig", 94, "no replset config has been received")
            .reply("find", "{cursor: {id: 0, firstBatch: []}, ok: 1}");
    assertThat(force(mongod, FROM, FROM)).isInstanceOf(Outcome.Stale.class);
  }

  @Test
  void aRenamedMemberKeepsEverythingExceptItsHost() {
    Script mongod = mongod();
    HostPort name = HostPort.parse("mongo-0.mongo.default.svc.cluster.local:27017");
    ReplSetCommands.reconfig(mongod, FROM, FROM.change(0, m -> renamed(m, name)));
    BsonDocument expected = CURRENT.getArray("members").getFirst().asDocument().clone();
    expected.put("host", new BsonString(name.toString()));
    assertThat(sent(mongod).getArray("members").getFirst()).isEqualTo(expected);
  }

  @Test
  void aMembersAttributesAreSentWithTheirNamesInMongoDb5() {
    Script mongod = mongod();
    ReplSetCommands.reconfig(mongod, FROM, FROM.change(1, ReplSetCommandsTest::delayed));
    assertThat(sent(mongod).getArray("members").get(1))
        .isEqualTo(
            BsonDocument.parse(
                """
                {_id: 1, host: "mongo-1.mongo:27017", votes: 0, priority: 0.0, buildIndexes: true,
                 hidden: true, secondaryDelaySecs: {$numberLong: "3600"}, tags: {zone: "a"}}
                """));
  }

  @Test
  void beforeMongoDb5TheDelayHasItsOldName() {
    BsonDocument old = CURRENT.clone();
    old.getArray("members").get(0).asDocument().put("slaveDelay", new BsonInt64(0));
    Script mongod =
        new Script()
            .reply("replSetGetConfig", new BsonDocument("config", old))
            .reply("replSetReconfig", "{ok: 1}");
    ReplSetCommands.reconfig(mongod, FROM, FROM.change(1, ReplSetCommandsTest::delayed));
    assertThat(sent(mongod).getArray("members").get(1).asDocument())
        .containsEntry("slaveDelay", new BsonInt64(3600))
        .doesNotContainKey("secondaryDelaySecs");
  }

  @Test
  void anArbiterIsAddedAsAnArbiter() {
    Script mongod = mongod();
    Member arbiter =
        new Member(2, HostPort.parse("mongo-2.mongo:27017"), 1, 0, false, 0, true, false, Map.of());
    ReplSetCommands.reconfig(mongod, FROM, FROM.plus(List.of(arbiter)));
    assertThat(sent(mongod).getArray("members").getLast())
        .isEqualTo(
            BsonDocument.parse(
                "{_id: 2, host: 'mongo-2.mongo:27017', votes: 1, priority: 0.0, arbiterOnly:"
                    + " true}"));
  }

  @Test
  void newlyAddedIsNeverSent() {
    BsonDocument marked = CURRENT.clone();
    marked
        .getArray("members")
        .forEach(member -> member.asDocument().put("newlyAdded", BsonBoolean.TRUE));
    Script mongod =
        new Script()
            .reply("replSetGetConfig", new BsonDocument("config", marked))
            .reply("replSetReconfig", "{ok: 1}");
    ReplSetCommands.reconfig(mongod, FROM, FROM.change(1, m -> m.with(1, 1)));
    assertThat(sent(mongod).getArray("members"))
        .allSatisfy(member -> assertThat(member.asDocument()).doesNotContainKey("newlyAdded"));
  }

  private static Member renamed(Member m, HostPort to) {
    return new Member(
        m.id(),
        to,
        m.votes(),
        m.priority(),
        m.hidden(),
        m.delaySecs(),
        m.arbiterOnly(),
        m.newlyAdded(),
        m.tags(),
        m.horizons());
  }

  private static Member delayed(Member m) {
    return new Member(
        m.id(), m.host(), 0, 0, true, 3600, false, m.newlyAdded(), Map.of("zone", "a"));
  }

  @Test
  void anInitiationHasItsMembersAndNoFieldThatOnlyMongodMaySet() {
    Script mongod = new Script().reply("replSetInitiate", "{ok: 1}");
    ReplicaSetConfig config =
        ReplicaSetConfig.initial(
            "rs0", List.of(Member.voter(0, HostPort.parse("mongo-0.mongo:27017"))));
    assertThat(ReplSetCommands.initiate(mongod, config, false)).isEqualTo(new Outcome.Done());
    assertThat(mongod.told.getFirst().getDocument("replSetInitiate"))
        .isEqualTo(
            BsonDocument.parse(
                "{_id: 'rs0', version: 1, members: [{_id: 0, host: 'mongo-0.mongo:27017', votes:"
                    + " 1, priority: 1.0}]}"));
  }

  @Test
  void aSetOfConfigServersIsInitiatedWithConfigsvr() {
    Script mongod = new Script().reply("replSetInitiate", "{ok: 1}");
    ReplSetCommands.initiate(mongod, ReplicaSetConfig.initial("cfg", List.of()), true);
    assertThat(mongod.told.getFirst().getDocument("replSetInitiate").getBoolean("configsvr"))
        .isEqualTo(BsonBoolean.TRUE);
  }

  @Test
  void aSecondInitiationIsStale() {
    Script mongod =
        new Script().error("replSetInitiate", Recordings.line("initiate_default", 10).error());
    assertThat(ReplSetCommands.initiate(mongod, FROM, false)).isInstanceOf(Outcome.Stale.class);
  }

  @Test
  void aLostElectionIsStale() {
    Script mongod =
        new Script()
            .error("replSetStepUp", Recordings.line("initiate_three_and_step_up", 2).error());
    assertThat(ReplSetCommands.stepUp(mongod)).isInstanceOf(Outcome.Stale.class);
  }

  @Test
  void aStepDownIsNeverForced() {
    Script mongod = new Script().reply("replSetStepDown", "{ok: 1}");
    ReplSetCommands.stepDown(mongod);
    assertThat(mongod.told.getFirst()).doesNotContainKey("force");
  }

  @Test
  void aStepDownWithoutAnElectableSecondaryIsRefused() {
    Script mongod =
        new Script().error("replSetStepDown", Recordings.line("step_down", 341).error());
    assertThat(ReplSetCommands.stepDown(mongod)).isInstanceOf(Outcome.Refused.class);
  }

  private static Outcome force(Script mongod, ReplicaSetConfig from, ReplicaSetConfig to) {
    return ReplSetCommands.forceReconfig(mongod, new Action.ForceReconfig(from, to, 0));
  }

  private static Script mongod() {
    return new Script()
        .reply("replSetGetConfig", new BsonDocument("config", CURRENT))
        .reply("replSetReconfig", "{ok: 1}");
  }

  private static BsonDocument sent(Script mongod) {
    return mongod.told.getFirst().getDocument("replSetReconfig");
  }
}
