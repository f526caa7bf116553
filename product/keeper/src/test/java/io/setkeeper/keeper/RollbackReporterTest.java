package io.setkeeper.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.vitals.VolumeRollbacks;
import io.setkeeper.history.Mark;
import io.setkeeper.keeper.RollbackReporter.Position;
import io.setkeeper.kubernetes.history.RollbackAnnotation;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.vitals.RollbackProbe;
import java.util.ArrayList;
import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.junit.jupiter.api.Test;

class RollbackReporterTest {
  private static final Position CAUGHT_UP = new Position(MemberState.SECONDARY, 2, 2);

  private final Member mongod = new Member();
  private final List<EventRecorder.Note> events = new ArrayList<>();
  private final List<Mark> marks = new ArrayList<>();
  private String annotation = "";
  private int patches;
  private boolean isApiDown;

  @Test
  void withoutARollbackTheLogIsNotReadAndNothingIsWritten() {
    assertThat(sidecar().check(CAUGHT_UP)).isTrue();

    assertThat(mongod.commands).doesNotContain("getLog", "update");
    assertThat(patches).isZero();
  }

  @Test
  void aRollbackIsReportedOnceAlsoAfterARestartOfTheSidecar() {
    mongod.rollBack(1);

    assertThat(sidecar().check(CAUGHT_UP)).isTrue();
    assertThat(sidecar().check(CAUGHT_UP)).isTrue();

    assertThat(events).singleElement().asString().contains("500 inserts", "/srv/db/rollback");
    assertThat(marks).singleElement().matches(Mark::warning);
    assertThat(patches).isOne();
    assertThat(mongod.commands).containsOnlyOnce("update", "fsync");
  }

  @Test
  void aNewPodReportsTheRollbacksOfItsVolumeWithoutAnEvent() {
    mongod.rollBack(1);
    sidecar().check(CAUGHT_UP);
    String before = annotation;
    annotation = "";
    mongod.log.clear();

    sidecar().check(CAUGHT_UP);

    assertThat(annotation).isNotEmpty().isEqualTo(before);
    assertThat(events).hasSize(1);
  }

  @Test
  void aSummaryThatIsLoggedAfterTheIdHasRisenIsFound() {
    RollbackReporter sidecar = sidecar();
    mongod.rollBack(1);
    BsonString summary = mongod.log.removeLast().asString();
    sidecar.check(new Position(MemberState.SECONDARY, 2, 1));
    mongod.log.add(summary);

    sidecar.check(CAUGHT_UP);

    assertThat(events).hasSize(1);
  }

  @Test
  void aRollbackThatCantBeSavedOrPublishedIsKeptForTheNextAttempt() {
    RollbackReporter sidecar = sidecar();
    mongod.rollBack(1);
    mongod.isLocked = true;
    isApiDown = true;
    assertThat(sidecar.check(CAUGHT_UP)).isFalse();
    mongod.log.clear();
    mongod.isLocked = false;
    assertThat(sidecar.check(CAUGHT_UP)).isFalse();
    isApiDown = false;

    assertThat(sidecar.check(CAUGHT_UP)).isTrue();

    assertThat(RollbackAnnotation.parse(annotation).all()).hasSize(1);
    assertThat(events).hasSize(1);
  }

  @Test
  void onlyTheLatestRollbacksAreKeptAndNoneIsReportedTwice() {
    RollbackReporter sidecar = sidecar();
    for (int minute = 1; minute <= 15; minute++) {
      mongod.rollBack(minute);
      sidecar.check(CAUGHT_UP);
    }

    assertThat(RollbackAnnotation.parse(annotation).all()).hasSize(10);
    assertThat(events).hasSize(15);
  }

  private RollbackReporter sidecar() {
    return new RollbackReporter(
        "db-0",
        () -> new RollbackProbe(mongod),
        new RollbackReporter.Outputs(
            () -> RollbackAnnotation.parse(annotation),
            this::publish,
            events::add,
            marks::add,
            _ -> {}));
  }

  private Outcome publish(VolumeRollbacks rollbacks) {
    if (isApiDown) {
      return new Outcome.Unknown("no answer");
    }
    patches++;
    annotation = RollbackAnnotation.text(rollbacks).orElse("");
    return new Outcome.Done();
  }

  private static final class Member implements Commands {
    final List<String> commands = new ArrayList<>();
    final BsonArray log = new BsonArray();
    boolean isLocked;
    private final BsonArray saved = new BsonArray();
    private int id = 1;

    void rollBack(int minute) {
      id++;
      log.add(
          new BsonString(
              """
              {"t": {"$date": "2027-01-01T00:%02d:00.123Z"}, "id": 21612, "msg": "Rollback summary",
               "attr": {"rollbackDataFileDirectory": "/srv/db/rollback/a",
                "affectedNamespaces": ["shop.orders"], "rollbackCommandCounts": {"insert": 500}}}
              """
                  .formatted(minute)));
    }

    @Override
    public BsonDocument ask(String database, BsonDocument command) {
      commands.add(command.getFirstKey());
      return switch (command.getFirstKey()) {
        case "serverStatus" -> BsonDocument.parse("{repl: {rbid: " + id + "}}");
        case "getCmdLineOpts" -> BsonDocument.parse("{parsed: {storage: {dbPath: '/srv/db/'}}}");
        case "fsync" -> new BsonDocument();
        case "getLog" -> new BsonDocument("log", log);
        case "find" ->
            new BsonDocument("cursor", BsonDocument.parse("{id: 0}").append("firstBatch", saved));
        case "update" -> update(command.getArray("updates").getFirst().asDocument());
        default -> throw new AssertionError(command);
      };
    }

    private BsonDocument update(BsonDocument update) {
      if (isLocked) {
        return BsonDocument.parse("{writeErrors: [{errmsg: 'operation exceeded time limit'}]}");
      }
      saved.clear();
      saved.add(update.getDocument("u"));
      return new BsonDocument();
    }

    @Override
    public BsonDocument execute(String database, BsonDocument command) {
      throw new AssertionError(command);
    }
  }
}
