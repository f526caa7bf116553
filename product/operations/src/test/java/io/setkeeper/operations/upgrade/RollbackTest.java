package io.setkeeper.operations.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.state.Annotations;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.SetRecord;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.OldStuckPod;
import io.setkeeper.operations.Trial;
import io.setkeeper.remote.Refusal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** The way back from an upgrade that has stopped at its first pod. */
class RollbackTest {
  private static final String PODS = "/api/v1/namespaces/shop/pods";
  private static final String POD =
      """
      {"metadata": {"name": "db-%d", "namespace": "shop", "ownerReferences": [{"uid": "u"}],
                    "labels": {"controller-revision-hash": "%s"}},
       "status": {"conditions": [{"type": "Ready", "status": "%s"}]}}
      """;

  @TempDir private Path folder = Path.of("");
  private final Trial trial = new Trial();
  private final ObedientSet set = new ObedientSet(trial.api());

  @BeforeEach
  void podsCanBeDeleted() {
    trial.api().with("DELETE " + PODS + "/db-2", "{}");
  }

  @AfterEach
  void close() {
    trial.close();
  }

  private void goBack(Supplier<ObservedSet> look) throws IOException, InterruptedException {
    trial.run(
        folder,
        look,
        patches ->
            new Rollback(
                Optional.empty(), patches, new OldStuckPod(patches.kube(), patches.statefulSet())));
  }

  private boolean isDeleted(String pod) {
    return trial.api().requests().stream()
        .anyMatch(it -> it.startsWith("DELETE " + PODS + "/" + pod));
  }

  /** The template was changed back, so both revisions are the former one from the beginning. */
  private ObservedSet stuck(String pods, int updated) {
    trial.api().with("GET " + PODS, "{\"items\": [%s]}".formatted(pods));
    ObservedSet seen = set.look();
    ObjectNode object = seen.statefulSet();
    object.withObject("/metadata").put("uid", "u");
    object
        .withObject("/metadata/annotations")
        .put(FormerRelease.IMAGE, seen.image())
        .put(FormerRelease.SERIES, "5.0");
    object.withObject("/spec").put("replicas", 3);
    object.withObject("/status").put("updatedReplicas", isDeleted("db-2") ? 3 : updated);
    return new ObservedSet(object, seen.container(), seen.snapshot(), seen.status());
  }

  @Test
  void aPodThatKubernetesWaitsForIsDeleted() throws Exception {
    String pods =
        String.join(
            ",",
            POD.formatted(0, "a", "True"),
            POD.formatted(1, "a", "True"),
            POD.formatted(2, "b", "False"));

    goBack(() -> stuck(pods, 2));

    assertThat(isDeleted("db-2")).isTrue();
    assertThat(trial.said()).contains("  2 of 3 pods are replaced");
  }

  @Test
  void noPodIsDeletedWhileAnotherOneIsAway() {
    String pods =
        String.join(
            ",",
            POD.formatted(0, "a", "True"),
            POD.formatted(1, "a", "False"),
            POD.formatted(2, "b", "False"));
    int[] looks = {0};

    assertThatThrownBy(
            () ->
                goBack(
                    () -> {
                      if (looks[0]++ > 3) {
                        throw new Refusal("enough", "");
                      }
                      return stuck(pods, 2);
                    }))
        .hasMessageContaining("enough");
    assertThat(isDeleted("db-2")).isFalse();
  }

  /** The only member has the new image, and its mongod does not start. */
  private ObservedSet withoutPrimary(String order) {
    ObservedSet seen = set.look();
    if (!set.history().isEmpty()) {
      seen.statefulSet()
          .withObject("/metadata/annotations")
          .put(FormerRelease.IMAGE, "mongo:5.0")
          .put(FormerRelease.SERIES, "5.0");
      return seen;
    }
    ObjectNode object = seen.statefulSet();
    object
        .withObject("/metadata/annotations")
        .put(FormerRelease.IMAGE, "mongo:5.0")
        .put(FormerRelease.SERIES, "5.0")
        .put(Annotations.COMPATIBILITY, order);
    object.withObject("/spec/template/spec/containers/0").put("image", "mongo:6.0");
    object.withObject("/status").put("updateRevision", "b");
    Snapshot nobody =
        new Snapshot(
            "db-0",
            new StatefulSetView.Absent(),
            List.of(),
            List.of(),
            new SetRecord.None(),
            new LeaseView.Free(),
            Map.of());
    return new ObservedSet(object, seen.container(), nobody, seen.status());
  }

  @Test
  void aSingleMemberThatDoesNotStartGoesBackWithoutAPrimary() throws Exception {
    goBack(() -> withoutPrimary(""));

    assertThat(set.history()).containsExactly("mongo:5.0");
  }

  @Test
  void afterAnOrderForTheNewFeaturesOnlyAPrimaryKnowsWhetherThereIsAWayBack() {
    trial.withoutPatience();

    assertThatThrownBy(() -> goBack(() -> withoutPrimary("6.0")))
        .hasMessageContaining("Waiting for a primary");
    assertThat(trial.api().requests()).noneMatch(request -> request.startsWith("PATCH"));
  }
}
