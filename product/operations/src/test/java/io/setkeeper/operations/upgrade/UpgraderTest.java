package io.setkeeper.operations.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.Trial;
import io.setkeeper.remote.Refusal;
import io.setkeeper.status.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** An upgrade of a set whose Kubernetes does at once what it is asked for. */
class UpgraderTest {
  private static final String PODS = "/api/v1/namespaces/shop/pods";

  @TempDir private Path folder = Path.of("");
  private final Trial trial = new Trial();
  private final ObedientSet set = new ObedientSet(trial.api());
  private Supplier<ObservedSet> look = set::look;

  @AfterEach
  void close() {
    trial.close();
  }

  private void upgrade(String to, boolean finish) throws IOException, InterruptedException {
    UpgradeTarget target =
        new UpgradeTarget(MongoVersion.parse(to).orElseThrow(), to, Optional.empty());
    trial.run(
        folder,
        look,
        patches ->
            new Upgrader(
                target,
                finish,
                UpgraderTest::preconditions,
                (_, _) -> {},
                patches,
                "setkeeper upgrade --back",
                trial.said()::add));
  }

  private static Preconditions preconditions(ObservedSet seen) {
    JsonNode pod = seen.statefulSet().at("/spec/template/spec");
    return new Preconditions(
        seen,
        new PodTemplate(pod, ConfigMaps.NONE),
        false,
        List.of(),
        new Kernels(List.of("6.8.0")));
  }

  @Test
  void eachMajorReleaseIsRunAndItsFeaturesAreSetBeforeTheNextOne() throws Exception {
    upgrade("7.0", false);

    assertThat(set.history())
        .containsExactly("registry:5000/mongo:6.0", "features 6.0", "registry:5000/mongo:7.0");
    assertThat(trial.said()).anyMatch(line -> line.contains("registry:5000/mongo:7.0"));
  }

  @Test
  void theLastFeaturesAreSetOnlyToFinishTheUpgrade() throws Exception {
    upgrade("6.0", false);
    upgrade("6.0", true);

    assertThat(set.history()).containsExactly("registry:5000/mongo:6.0", "features 6.0");
  }

  @Test
  void anUpgradeThatWouldSetTheFeaturesOfAShardIsRefusedBeforeItsFirstStep() {
    set.asShard();

    assertThatThrownBy(() -> upgrade("7.0", false))
        .isInstanceOfSatisfying(Refusal.class, e -> assertThat(e.isAboutHealth()).isFalse())
        .hasMessageContainingAll("statefulset/db", "sharded cluster", "by one major release");
    assertThatThrownBy(() -> upgrade("6.0", true)).hasMessageContaining("without --finish");
    assertThat(trial.api().requests()).noneMatch(request -> request.startsWith("PATCH"));
  }

  @Test
  void aShardGetsTheNextReleaseAndIsFinishedThroughMongos() throws Exception {
    set.asShard();

    upgrade("6.0", false);

    assertThatThrownBy(() -> upgrade("6.0", true)).hasMessageContaining("run on a mongos");
    assertThat(set.history()).containsExactly("registry:5000/mongo:6.0");
  }

  @Test
  void aVersionOfTheSameSeriesTakesOneStep() throws Exception {
    upgrade("5.0.31", false);

    assertThat(set.history()).containsExactly("registry:5000/mongo:5.0.31");
  }

  @Test
  void everyChangeNamesTheStateThatItWasBasedOn() throws Exception {
    upgrade("6.0", false);

    assertThat(trial.api().requests())
        .filteredOn(request -> request.startsWith("PATCH"))
        .singleElement()
        .asString()
        .contains("\"resourceVersion\":\"1\"", "former-image\":\"registry:5000/mongo:5.0-focal");
  }

  @Test
  void anOptionThatTheNextReleaseRefusesStopsTheUpgradeBeforeIt() {
    set.withArgument("--journal");

    assertThatThrownBy(() -> upgrade("7.0", false))
        .isInstanceOf(Refusal.class)
        .hasMessageContaining("7.0 does not start with --journal");
    assertThat(set.history()).containsExactly("registry:5000/mongo:6.0", "features 6.0");
  }

  /** The pods are being replaced, from revision a to c. No node takes a pod of this revision. */
  private void stopsAtAPodOf(String revision, boolean forGood) {
    String pods =
        """
        {"items": [{"metadata": {"name": "db-0", "ownerReferences": [{"uid": "u"}],
                                 "labels": {"controller-revision-hash": "%s"}}}]}
        """
            .formatted(revision);
    trial.api().with("GET " + PODS, pods).with("DELETE " + PODS + "/db-0", "{}");
    ObservedSet seen = set.look();
    seen.statefulSet().withObject("/metadata").put("uid", "u");
    seen.statefulSet().withObject("/status").put("updateRevision", "c");
    Problem problem =
        new Problem(
            "pod/db-0", Optional.empty(), "no node takes it", "Add a node", List.of(), forGood);
    ObservedSet stuck =
        new ObservedSet(
            seen.statefulSet(),
            seen.container(),
            seen.snapshot(),
            seen.status().with(List.of(problem)));
    look = () -> isDeleted() ? set.look() : stuck;
  }

  private boolean isDeleted() {
    return trial.api().requests().stream().anyMatch(it -> it.startsWith("DELETE " + PODS));
  }

  @Test
  void anUpgradeThatGivesUpSaysWhyThePodDoesNotStart() {
    stopsAtAPodOf("c", false);
    trial.withoutPatience();

    assertThatThrownBy(() -> upgrade("6.0", false))
        .hasMessageContainingAll("pod/db-0: no node takes it", "Add a node", "the same command");
    assertThat(isDeleted()).isFalse();
  }

  @Test
  void aFailingPodOfTheFormerReleaseKeepsThatRelease() {
    stopsAtAPodOf("a", true);

    assertThatThrownBy(() -> upgrade("6.0", false)).hasMessageContaining("has stopped");
    assertThat(isDeleted()).isFalse();
  }

  @Test
  void afterTheStatefulSetWasMendedThePodThatDidNotStartIsReplaced() throws Exception {
    stopsAtAPodOf("b", false);

    upgrade("6.0", false);

    assertThat(isDeleted()).isTrue();
  }

  @Test
  void anImageWithAnotherReleaseThanItsTagSaysIsNamed() {
    set.withWrongImages();

    assertThatThrownBy(() -> upgrade("6.0", false))
        .isInstanceOf(Refusal.class)
        .hasMessageContaining("it has MongoDB 5.0, not 6.0");
  }

  @Test
  void anUpgradeStopsWhenSomebodyElseGoesBack() {
    String former = set.look().image();
    look =
        () -> {
          ObservedSet seen = set.look();
          if (!set.history().isEmpty()) {
            seen.statefulSet().withObject("/metadata/annotations").put(FormerRelease.IMAGE, former);
            seen.statefulSet().withObject("/spec/template/spec/containers/0").put("image", former);
          }
          return seen;
        };

    assertThatThrownBy(() -> upgrade("6.0", true)).hasMessageContaining("Somebody else");
    assertThat(set.history()).containsExactly("registry:5000/mongo:6.0");
  }
}
