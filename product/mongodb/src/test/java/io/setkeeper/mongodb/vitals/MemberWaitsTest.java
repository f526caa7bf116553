package io.setkeeper.mongodb.vitals;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.vitals.IndexBuild;
import io.setkeeper.mongodb.connection.Commands;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

class MemberWaitsTest implements Commands {
  private MemberWaits read(String status) {
    return MemberWaits.of(BsonDocument.parse(status), new IndexBuildCommands(this));
  }

  @Test
  void theBuildsAreNotListedIfAllWereCommitted() {
    assertThat(read("{indexBuilds: {total: 2, phases: {commit: 2}}}")).isEqualTo(MemberWaits.NONE);
  }

  @Test
  void aBuildHasItsPhaseProgressAndQuorumAlsoWithoutCounters() {
    IndexBuild build =
        new IndexBuild(
            "shop.orders",
            List.of("a_1", "b_1"),
            "scanning collection",
            Optional.of(38),
            Duration.ofSeconds(9),
            Optional.of("3"));

    assertThat(read("{indexBuilds: {total: 2, phases: {commit: 1}}}").indexBuilds())
        .containsExactly(build);
    assertThat(read("{}").indexBuilds()).containsExactly(build);
  }

  @Test
  void flowControlAndANumericDefaultWriteConcernAreRead() {
    assertThat(
            read(
                "{flowControl: {enabled: true, isLagged: true}, defaultRWConcern: {defaultWriteConcern: {w: 5}}}"))
        .returns(true, MemberWaits::isThrottled)
        .returns(5L, MemberWaits::defaultW);
  }

  @Override
  public BsonDocument ask(String database, BsonDocument command) {
    return BsonDocument.parse(
        """
        {cursor: {id: 0, firstBatch: [{ns: 'shop.orders', secs_running: 9,
          msg: 'Index Build: scanning collection Index Build: scanning collection: 76/200 38%',
          progress: {done: 76, total: 200},
          command: {createIndexes: 'orders', indexes: [{name: 'b_1'}, {name: 'a_1'}],
                    commitQuorum: 3, $db: 'shop'}}]}}
        """);
  }

  @Override
  public BsonDocument execute(String database, BsonDocument command) {
    throw new AssertionError("a reading changes nothing");
  }
}
