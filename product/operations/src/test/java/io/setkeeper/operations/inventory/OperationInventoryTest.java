package io.setkeeper.operations.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.status.SetStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A set {@code db} of three pods. A test changes its objects as an operation would. */
class OperationInventoryTest {
  private final ObservedSet example = FakeSet.example();
  private final ObjectNode set = example.statefulSet();
  private final SetStatus healthy = example.status();
  private final List<JsonNode> pods = new ArrayList<>();
  private final List<JsonNode> pvcs = new ArrayList<>();
  private Snapshot snapshot = example.snapshot();

  OperationInventoryTest() {
    set.withObject("/spec")
        .put("replicas", 3)
        .withArray("volumeClaimTemplates")
        .add(pvc("data", "1Gi", "1Gi"));
    IntStream.range(0, 3).forEach(i -> pvcs.add(pvc("data-db-" + i, "1Gi", "1Gi")));
    endRollout();
  }

  private static ObjectNode pvc(String name, String wanted, String has) {
    ObjectNode pvc = Meta.create("v1", "PersistentVolumeClaim", "shop", name);
    pvc.withObject("/spec/resources/requests").put("storage", wanted);
    pvc.withObject("/status/capacity").put("storage", has);
    return pvc;
  }

  private void endRollout() {
    pods.clear();
    set.withObject("/status").put("updateRevision", "a").put("updatedReplicas", 3);
    for (int i = 0; i < 3; i++) {
      ObjectNode pod = example.podObjects().getFirst().deepCopy().asObject();
      pod.withObject("/metadata").put("name", "db-" + i);
      pod.set("spec", set.at("/spec/template/spec").deepCopy());
      pod.withObject("/metadata")
          .set("annotations", set.withObject("/spec/template/metadata/annotations").deepCopy());
      pods.add(pod);
    }
  }

  private ObjectNode rollOut(String part) {
    set.withObject("/status").put("updateRevision", "b").put("updatedReplicas", 0);
    return set.withObject("/spec/template" + part);
  }

  private void rollOutOptions(String options) {
    ArrayNode command = rollOut("/spec/containers/0").putArray("command");
    Stream.of(("mongod --replSet rs0 " + options).split(" ", -1)).forEach(command::add);
  }

  private String inProgress() {
    return OperationInventory.of(new ObservedSet(set, "mongo", snapshot, healthy, pods), pvcs)
        .stream()
        .map(it ->
            it.what().code()
                + " "
                + it.steps().stream().map(OperationProgress.Step::state).toList()
                + it.command()
                    .map(StepReason::facts)
                    .map(facts ->
                        " "
                            + facts.getOrDefault(
                                "pod", facts.get("verb") + "" + facts.get("flags")))
                    .orElse(""))
        .collect(Collectors.joining("; "));
  }

  private boolean preventsRestore() {
    return OperationInventory.of(new ObservedSet(set, "mongo", snapshot, healthy, pods), pvcs)
        .stream()
        .anyMatch(it -> it.blocks(OperationKind.IN_PLACE_RESTORE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--tlsMode allowTLS", "--keyFile /key --transitionToAuth"})
  void tlsAndAuthenticationPreventAnInPlaceRestoreOnlyDuringARollout(String options) {
    rollOutOptions(options);
    assertThat(preventsRestore()).isTrue();

    endRollout();
    assertThat(inProgress()).contains("HALFWAY");
    assertThat(preventsRestore()).isFalse();
  }

  @Test
  void anUpgradePreventsAnInPlaceRestoreButAnotherRolloutDoesNot() {
    rollOutOptions("--quiet");
    assertThat(preventsRestore()).isFalse();

    rollOut("/spec/containers/0").put("image", "mongo:6.0");
    assertThat(preventsRestore()).isTrue();
  }

  @Test
  void aConversionPreventsAnInPlaceRestoreUntilOnlyTheClientsAreLeft() {
    ObjectNode annotations =
        set.withObject("/metadata/annotations").put(Annotations.CONVERSION, "2");
    assertThat(preventsRestore()).isTrue();

    annotations.put(Annotations.DIRECT_CLIENTS, "true").remove(Annotations.CONVERSION);
    assertThat(preventsRestore()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLastStepOfAnUpgradeDoesNotPreventAnInPlaceRestore(boolean hasBegun) {
    Compatibility versions =
        new Compatibility(new MongoVersion(6, 0), new MongoVersion(5, 0), hasBegun);
    snapshot =
        snapshot.withMongods(Map.of("db-0", ((Mongod.InSet) snapshot.ownMongod()).with(versions)));

    assertThat(inProgress()).startsWith("UPGRADE");
    assertThat(preventsRestore()).isFalse();
  }

  @Test
  void aDrainDoesNotPreventAnInPlaceRestore() {
    set.withObject("/metadata/annotations").put(Annotations.DRAIN, "true");

    assertThat(inProgress()).endsWith("drain shard");
    assertThat(preventsRestore()).isFalse();
  }

  @Test
  void aKeyRotationPreventsAnInPlaceRestoreBetweenItsRollouts() {
    rollOut("/metadata/annotations").put(Annotations.KEY_FILE_MARK, "b-and-former");
    endRollout();

    assertThat(preventsRestore()).isTrue();
  }

  @Test
  void aSetThatOnlyGrowsHasNoOperation() {
    set.withObject("/spec").put("replicas", 5);

    assertThat(inProgress()).isEmpty();
  }

  @Test
  void aConversionLastsUntilTheClientsHaveMoved() {
    ObjectNode annotations =
        set.withObject("/metadata/annotations").put(Annotations.CONVERSION, "2");
    assertThat(inProgress()).isEqualTo("IN_PROGRESS [LEFT, LEFT, LEFT, LEFT] shard");
    annotations.put(Annotations.DIRECT_CLIENTS, "true");
    rollOutOptions("--shardsvr");
    assertThat(inProgress()).isEqualTo("IN_PROGRESS [DONE, CURRENT, LEFT, LEFT] shard");
    endRollout();
    annotations.remove(Annotations.CONVERSION);
    assertThat(inProgress()).isEqualTo("IN_PROGRESS [DONE, DONE, DONE, LEFT] shard --finish");
  }

  @ParameterizedTest
  @CsvSource({"true, ''", "false, ' --mongodb-image registry:5000/mongo:5.0-focal'"})
  void anUpgradeOffersTheWayBackWhileItReplacesPods(boolean isAnnotated, String flags) {
    if (isAnnotated) {
      set.withObject("/metadata/annotations").put("upgrade.setkeeper.io/former-image", "mongo:5.0");
    }
    rollOut("/spec/containers/0").put("image", "mongo:6.0");

    assertThat(OperationInventory.of(new ObservedSet(set, "mongo", snapshot, healthy, pods), pvcs))
        .map(it -> it.note().orElseThrow())
        .containsExactly(ProgressReason.OR_BACK.with(ProgressReason.FURTHER_RELEASE.with(), flags));
  }

  @Test
  void anUpgradeLastsUntilItIsFinished() {
    rollOut("/spec/containers/0").put("image", "mongo:6.0");
    assertThat(inProgress())
        .isEqualTo("UPGRADE [CURRENT, LEFT] upgrade --to 6.0 --mongodb-image mongo:6.0");

    endRollout();
    snapshot =
        snapshot.withMongods(
            Map.of(
                "db-0",
                ((Mongod.InSet) snapshot.ownMongod())
                    .with(
                        new Compatibility(new MongoVersion(6, 0), new MongoVersion(5, 0), false))));
    assertThat(inProgress()).isEqualTo("UPGRADE [DONE, LEFT] upgrade --finish");

    set.withObject("/metadata/annotations").put("upgrade.setkeeper.io/former-image", "mongo:5.0");
    rollOut("/spec/containers/0").put("image", "mongo:5.0");
    assertThat(inProgress()).isEqualTo("ROLLBACK [CURRENT, LEFT] upgrade --back");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --quiet                        | --tlsMode=allowTLS             | TLS_ON [CURRENT, LEFT] tls on
          --tlsMode=preferTLS            | --tlsMode=requireTLS           | TLS_ON [DONE, DONE, CURRENT]
          --tlsMode=preferTLS            | --tlsMode=allowTLS             | TLS_OFF [CURRENT, LEFT] tls off
          --quiet                        | --keyFile=k --transitionToAuth | AUTH_ON [CURRENT, LEFT] auth on --require
          --keyFile=k --transitionToAuth | --keyFile=k                    | AUTH_ON [DONE, CURRENT]
          --keyFile=k                    | --keyFile=k --transitionToAuth | AUTH_OFF [CURRENT, LEFT] auth off
          --quiet                        | --slowms=5                     | ROLLOUT [CURRENT]
          """)
  void thePodsThatAreLeftShowTheDirection(String former, String next, String expected) {
    rollOutOptions(former);
    endRollout();
    rollOutOptions(next);

    assertThat(inProgress()).isEqualTo(expected);
  }

  @Test
  void aRotationOffersItsCommandOnlyWhileThatBeginsNoNewOne() {
    rollOut("/metadata/annotations").put(Annotations.KEY_FILE_MARK, "b-and-former");
    endRollout();
    assertThat(inProgress()).isEqualTo("KEY_ROTATION [DONE, DONE, LEFT, LEFT] rotate key-file");

    rollOut("/metadata/annotations")
        .put(Annotations.KEY_FILE_MARK, "b")
        .put("rotate.setkeeper.io/password", "now");
    assertThat(inProgress())
        .isEqualTo("KEY_ROTATION [DONE, DONE, DONE, CURRENT]; PASSWORD_ROTATION [DONE, CURRENT]");
  }

  @Test
  void volumesThatOnlyDifferGetNoCommand() {
    pvcs.set(0, pvc("data-db-0", "2Gi", "2Gi"));
    assertThat(inProgress()).isEqualTo("UNEQUAL_VOLUMES []");

    pvcs.set(1, pvc("data-db-1", "2Gi", "1Gi"));
    assertThat(inProgress())
        .isEqualTo("GROWTH [DONE, CURRENT, LEFT, LEFT] resize --storage 2Gi --claim data");
  }

  @Test
  void aHeldVoteIsAMoveUnlessTheMemberIsReplaced() {
    set.withObject("/spec/volumeClaimTemplates/0/spec/resources/requests").put("storage", "2Gi");
    set.withObject("/metadata/annotations").put(Annotations.HELD_MEMBER + 2, "none");
    assertThat(inProgress())
        .isEqualTo("RENEWAL [CURRENT, LEFT, LEFT] resize --new-volumes --storage 2Gi");

    set.withObject("/metadata/annotations").put(Annotations.REPLACED_MEMBER + 2, "gone");
    assertThat(inProgress()).isEqualTo("REPLACEMENT [DONE, DONE, CURRENT] db-2");
  }
}
