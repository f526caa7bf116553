package io.setkeeper.keeper;

import static io.setkeeper.core.state.MemberState.DOWN;
import static io.setkeeper.core.state.MemberState.PRIMARY;
import static io.setkeeper.core.state.MemberState.SECONDARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.vitals.IndexBuildCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

class IndexBuildReleaseTest {
  private static final String BUILD =
      """
      {ns: 'shop.orders', secs_running: 9, command: {createIndexes: 'orders', indexes: [{name: 'a_1'}]}, %s}
      """;
  private static final String BUILT =
      BUILD.formatted("msg: 'Index Build: draining writes received during build'");
  private static final String SCANNING =
      BUILD.formatted(
          "msg: 'Index Build: scanning collection Index Build: scanning collection: 38/100 38%', progress: {done: 38, total: 100}");

  private final FakeMember own = new FakeMember();
  private final FakeMember others = new FakeMember();
  private final List<EventRecorder.Note> events = new ArrayList<>();
  private final IndexBuildRelease release =
      new IndexBuildRelease(
          () -> new IndexBuildCommands(own),
          _ -> new IndexBuildCommands(others).list().orElseThrow(),
          events::add);

  /** Returns whether it would look again. */
  private boolean checksTwice(boolean isPaused, MemberState... states) {
    release.see(
        Sets.snapshot(
            new StatefulSetView.Known(
                "default", "mongo", 3, 0, false, true, AnnotationSpec.NONE.withPaused(isPaused)),
            Sets.pods(),
            Map.of("mongo-0", Sets.inSet(0, states).withCommittedConfig())));
    var _ = release.check();
    assertThat(own.changes).isEmpty();
    return release.check();
  }

  @Test
  void aBuildThatAllMembersHaveBuiltIsCountedAgain() {
    checksTwice(false, PRIMARY, SECONDARY, SECONDARY);

    assertThat(own.changes)
        .singleElement()
        .asString()
        .contains("\"setIndexCommitQuorum\": \"orders\"", "[\"a_1\"]", "votingMembers");
    assertThat(events).singleElement().asString().contains("a_1 on shop.orders");
  }

  @Test
  void aBuildIsWatchedWhileAMemberIsBuildingOrDown() {
    assertThat(checksTwice(false, PRIMARY, SECONDARY, DOWN)).isTrue();
    others.builds = SCANNING;
    assertThat(checksTwice(false, PRIMARY, SECONDARY, SECONDARY)).isTrue();

    assertThat(own.changes).isEmpty();
  }

  @Test
  void onlyThePrimaryOfASetThatIsNotPausedActs() {
    assertThat(checksTwice(true, PRIMARY, SECONDARY, SECONDARY)).isFalse();
    assertThat(checksTwice(false, SECONDARY, PRIMARY, SECONDARY)).isFalse();

    assertThat(own.changes).isEmpty();
  }

  @Test
  void withoutABuildItDoesNotLookAgain() {
    own.builds = "";

    assertThat(checksTwice(false, PRIMARY, SECONDARY, SECONDARY)).isFalse();
  }

  private static final class FakeMember implements Commands {
    final List<String> changes = new ArrayList<>();
    String builds = BUILT;

    @Override
    public BsonDocument ask(String database, BsonDocument command) {
      return BsonDocument.parse("{cursor: {id: 0, firstBatch: [%s]}}".formatted(builds));
    }

    @Override
    public BsonDocument execute(String database, BsonDocument command) {
      changes.add(command.toJson());
      return new BsonDocument();
    }
  }
}
