package io.setkeeper.kubernetes.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.setkeeper.core.backup.SeedReport;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Join;
import io.setkeeper.history.Mark;
import io.setkeeper.manifests.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** The marks for changes of a pod and of its StatefulSet. */
class ObjectMarksTest {
  private static final Situation ALONE = new Situation.Alone();
  private static final Situation STANDBY =
      new Situation.StandbySite(Join.Request.NONE.withStandby(true).inPhase(Join.Phase.FOLLOW));
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final String SPEC =
      """
      {"containers": [{"name": "mongo", "image": "mongo:7.0", "command": ["mongod", "--replSet", "rs0"]}]}\
      """;

  private final ObjectNode set =
      Json.parse(
          """
          {"metadata": {"name": "db"}, "spec": {"replicas": 3, "template": {"spec": %s}},
           "status": {"currentRevision": "a", "updateRevision": "a"}}\
          """
              .formatted(SPEC));
  private final ObjectNode pod =
      Json.parse(
          """
          {"metadata": {"name": "db-2", "uid": "u", "labels": {"controller-revision-hash": "a"}},
           "spec": %s}\
          """
              .formatted(SPEC));

  private WatchedObjects watched(ObjectNode... pods) {
    return new WatchedObjects(Optional.of(set), List.of(pods), true);
  }

  private List<Mark> marksAfter(ObjectNode... pods) {
    return PodMarks.between(watched(pod), watched(pods), NOW);
  }

  @Test
  void thePodsEndHasTheReasonThatItsStatefulSetShows() {
    assertThat(marksAfter()).map(Mark::why).containsExactly("it was deleted");
    set.withObject("/status").put("updateRevision", "b");
    assertThat(marksAfter())
        .map(Mark::why)
        .containsExactly("it is replaced by a pod of the new template");
    set.withObject("/spec").put("replicas", 2);
    assertThat(marksAfter()).map(Mark::why).containsExactly("the StatefulSet was scaled to 2");
  }

  @Test
  void anEvictionByTheKubeletIsOneWarningWithItsMessage() {
    ObjectNode evicted = pod.deepCopy();
    evicted
        .withObject("/status")
        .put("phase", "Failed")
        .put("message", "The node was low on memory");

    assertThat(marksAfter(evicted))
        .map(Mark::why, Mark::warning)
        .containsExactly(tuple("The node was low on memory", true));
    assertThat(PodMarks.between(watched(evicted), watched(), NOW)).isEmpty();
  }

  private ObjectNode crashed() {
    ObjectNode crashed = pod.deepCopy();
    crashed
        .withArray("/status/containerStatuses")
        .addObject()
        .put("name", "mongo")
        .withObject("/lastState/terminated")
        .put("exitCode", 2)
        .put("finishedAt", "2026-01-01T03:00:00Z")
        .put("message", "Error parsing command line: unrecognised option '-phunter2'");
    return crashed;
  }

  @Test
  void theEndOfMongodQuotesNothingOfItsLog() {
    assertThat(marksAfter(crashed()))
        .map(Mark::why)
        .containsExactly("it does not accept its options");
  }

  @Test
  void aDeletionThatNoWatchHasShownHasItsOwnTime() {
    pod.withObject("/metadata")
        .put("deletionTimestamp", "2026-01-01T03:01:00Z")
        .put("deletionGracePeriodSeconds", 60);

    assertThat(PodMarks.between(WatchedObjects.NONE, watched(pod), NOW))
        .map(Mark::at)
        .containsExactly(Instant.parse("2026-01-01T03:00:00Z"));
  }

  @Test
  void anEndBeforeTheSidecarsStartHasItsOwnTime() {
    assertThat(PodMarks.between(WatchedObjects.NONE, watched(crashed()), NOW))
        .map(Mark::at)
        .containsExactly(Instant.parse("2026-01-01T03:00:00Z"));
  }

  @Test
  void aRolloutSaysWhatHasChangedButQuotesNoValueOfAnAnnotation() {
    ObjectNode next = set.deepCopy();
    next.withObject("/spec/template/spec/containers/0")
        .put("image", "mongo:8.0")
        .withArray("command")
        .add("--tlsMode=allowTLS");
    next.withObject("/spec/template/metadata/annotations").put(Annotations.KEY_FILE_MARK, "hash");

    assertThat(StatefulSetMarks.between(set, next, ALONE, NOW))
        .map(Mark::why)
        .containsExactly(
            "TLS disabled -> allowTLS, image of mongo mongo:7.0 -> mongo:8.0, rotate key-file");
  }

  @Test
  void aRequestOfAMigrationIsMarkedButItsRemovalIsNot() {
    ObjectNode next = set.deepCopy();
    next.withObject("/metadata/annotations").put(Annotations.JOIN_PHASE, "take-over");

    assertThat(StatefulSetMarks.between(set, next, ALONE, NOW))
        .map(Mark::what)
        .containsExactly("Migration: take-over requested");
    assertThat(StatefulSetMarks.between(set, next, STANDBY, NOW)).as("on a standby").isEmpty();
    assertThat(StatefulSetMarks.between(next, set, ALONE, NOW)).isEmpty();
  }

  @Test
  void aReplacementIsNotAlsoAMove() {
    ObjectNode next = set.deepCopy();
    next.withObject("/metadata/annotations")
        .put(Annotations.HELD_MEMBER + 1, "none")
        .put(Annotations.REPLACED_MEMBER + 1, "u");

    assertThat(StatefulSetMarks.between(set, next, ALONE, NOW))
        .map(Mark::member, Mark::what)
        .containsExactly(tuple("db-1", "Replacement began"));
    assertThat(StatefulSetMarks.between(next, set, ALONE, NOW))
        .map(Mark::what)
        .containsExactly("Replacement ended");
  }

  @ParameterizedTest
  @CsvSource({
    "SEEDED, 5 GB in 95 s, Seeded from the backup",
    "INITIAL_SYNC, it is small, Initial sync"
  })
  void theResultOfSeedingIsMarkedOnce(SeedReport.Phase phase, String detail, String what) {
    ObjectNode seeded = pod.deepCopy();
    ObjectNode run =
        seeded
            .withArray("/status/initContainerStatuses")
            .addObject()
            .put("name", "seed")
            .withObject("/state/terminated");
    assertThat(marksAfter(seeded)).as("a volume with data").isEmpty();

    run.put("message", new SeedReport(phase, detail).line());
    assertThat(marksAfter(seeded))
        .map(Mark::kind, Mark::what, Mark::why)
        .containsExactly(tuple(Mark.Kind.ACTION, what, detail));

    ObjectNode later = seeded.deepCopy();
    later.withObject("/status").put("phase", "Running");
    assertThat(PodMarks.between(watched(seeded), watched(later), NOW)).isEmpty();
  }
}
