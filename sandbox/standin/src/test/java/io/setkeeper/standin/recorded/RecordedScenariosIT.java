package io.setkeeper.standin.recorded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests that replay the recordings of a real mongod against running stand-ins and compare each
 * answer. Known gaps are listed in {@code replay/not-yet-covered.csv} and printed. The test fails
 * if a line there no longer excuses any difference.
 */
class RecordedScenariosIT {

  @TestFactory
  Stream<DynamicNode> recordings() {
    List<Excuse> excuses = Excuse.all();
    return Stream.concat(
        Recording.all().stream().map(recording -> scenario(recording, excuses)),
        Stream.of(dynamicTest("every listed gap still exists", () -> check(excuses))));
  }

  private static DynamicContainer scenario(Recording recording, List<Excuse> excuses) {
    List<Question> questions = Question.of(recording);
    List<Excuse> all = Stream.concat(excuses.stream(), Excuse.moments().stream()).toList();
    Replay replay = new Replay(recording, new StandIns(), all);
    Stream<DynamicNode> tests =
        questions.stream()
            .filter(question -> !replay.skips(question))
            .map(question -> dynamicTest(question.toString(), () -> ask(replay, question)));
    return dynamicContainer(recording.scenario(), recording.source(), tests.onClose(replay::close));
  }

  private static void ask(Replay replay, Question question) throws Exception {
    assertThat(replay.differences(question)).isEmpty();
  }

  private static void check(List<Excuse> excuses) {
    System.out.println("Differences from a real mongod that are known:");
    excuses.forEach(excuse -> System.out.println("  " + excuse));
    assertThat(excuses).filteredOn(excuse -> !excuse.skips()).allMatch(e -> e.used().get());
  }
}
