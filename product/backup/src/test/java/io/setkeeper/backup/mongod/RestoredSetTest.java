package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.OpTime;
import java.util.List;
import java.util.stream.IntStream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

class RestoredSetTest {
  private static final OpTime LAST = new OpTime(4, 1000, 2);
  private final BsonDocument old =
      BsonDocument.parse(
          """
          {_id: 'rs0', version: 7, term: 3, members: [
            {_id: 5, host: 'm-1.old:1', tags: {zone: 'b', disk: 'ssd'}}, {_id: 9, host: 'm-0.old:1', tags: {zone: 'a'}}],
           settings: {getLastErrorModes: {zones: {zone: 2}, fast: {disk: 1}}}}\
          """);

  private static RestoredSet set(String origin, int members, boolean listsAll) {
    List<HostPort> hosts =
        IntStream.range(0, members).mapToObj(i -> new HostPort("m-" + i + ".new", 1)).toList();
    return new RestoredSet(
        origin, hosts, listsAll, RestoredSet.Use.SERVICE, new ConfigVersion(0, 0));
  }

  @Test
  void allMembersComputeOneConfigInWhichOnlyTheFirstVotes() {
    old.remove("settings");
    BsonDocument config = set("a", 3, true).config(old, LAST);

    assertThat(config).isEqualTo(set("a", 3, true).config(old, LAST));
    assertThat(config.getArray("members"))
        .map(it -> it.asDocument().getNumber("votes").intValue())
        .containsExactly(1, 0, 0);
    assertThat(set("a", 3, false).config(old, LAST).getArray("members")).hasSize(1);
  }

  @Test
  void anotherRestoreOrAnotherLastEntryGivesAnotherReplicaSetId() {
    assertThat(set("a", 3, true).id(LAST))
        .isNotIn(set("b", 3, true).id(LAST), set("a", 3, true).id(new OpTime(4, 1000, 3)));
  }

  @Test
  void writeModesStayWithTheTagsOfTheSamePods() {
    WriteConcernCheck check = new WriteConcernCheck(old, set("a", 2, false).config(old, LAST), 2);

    assertThat(BsonArray.parse("['zones', 'fast', 'majority', 2]")).allMatch(check::canSatisfy);
  }

  @Test
  void aSmallerSetLosesTheModesWhoseTagsNoMemberHas() {
    BsonDocument config = set("a", 1, false).config(old, LAST);

    assertThat(new WriteModes(config).names()).containsExactly("zones");
    assertThat(BsonArray.parse("['zones', 'fast', 2]"))
        .noneMatch(new WriteConcernCheck(old, config, 1)::canSatisfy);
  }

  @Test
  void aSetWithAStandbyIsRestoredWithTheActiveSitesTagsButWithoutItsRole() {
    old.remove("term"); // as in a forced config
    old.put(
        "members",
        BsonArray.parse(
            """
            [{_id: 0, host: 'm-0.dr:1', votes: 0, hidden: true, tags: {'setkeeper-site': 'standby'}},
             {_id: 4, host: 'm-0.prod:1', votes: 1, tags: {zone: 'a', 'setkeeper-site': 'active',
               'setkeeper-highest-id': '7', 'setkeeper-promoted-at': '3/900/1'}}]\
            """));

    assertThat(set("a", 1, true).config(old, LAST).getArray("members"))
        .map(it -> it.asDocument().getDocument("tags"))
        .containsExactly(BsonDocument.parse("{zone: 'a'}"));
  }
}
