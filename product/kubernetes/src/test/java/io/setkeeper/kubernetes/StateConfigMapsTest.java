package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class StateConfigMapsTest {
  private static final SetScope SCOPE =
      new SetScope("default", "mongo", Map.of(), "mongo", "cluster.local", 27017);

  @Test
  void anInitiationInProgressIsReadAsItWasWritten() {
    PersistedState record = new PersistedState.Initiating("7", "mongo-0", "uid", List.of("a", "b"));
    assertThat(readBack(record)).isEqualTo(record);
  }

  @Test
  void aRecordThatIsWrittenAgainDiffersInMoreThanItsResourceVersion() {
    PersistedState record = new PersistedState.Initiating("7", "mongo-0", "uid", List.of("a"));
    assertThat(
            StateConfigMaps.write(SCOPE, record, Optional.of("8"))
                .at("/metadata/annotations")
                .toString())
        .isNotEqualTo(
            StateConfigMaps.write(SCOPE, record, Optional.of("7"))
                .at("/metadata/annotations")
                .toString());
  }

  @Test
  void aRecordThatIsWrittenAgainStartsNoPass() {
    PersistedState record = new PersistedState.Initiating("7", "mongo-0", "uid", List.of("a"));
    ObjectNode before = StateConfigMaps.write(SCOPE, record, Optional.of("7"));
    ObjectNode again = StateConfigMaps.write(SCOPE, record, Optional.of("8"));
    ObjectNode other =
        StateConfigMaps.write(SCOPE, new PersistedState.Initiated("", "a", 2), Optional.of("8"));
    assertThat(Informer.isNews(before, again)).isFalse();
    assertThat(Informer.isNews(before, other)).isTrue();
  }

  @Test
  void everyVersionOfTheRecordTellsReloaderToIgnoreIt() {
    PersistedState record = new PersistedState.Initiated("7", "a", 2);
    assertThat(List.of(Optional.<String>empty(), Optional.of("7")))
        .map(it ->
            Meta.annotation(
                StateConfigMaps.write(SCOPE, record, it), "reloader.stakater.com/ignore"))
        .containsOnly("true");
  }

  @Test
  void aSetWithoutPvcsIsReadAsItWasWritten() {
    PersistedState record = new PersistedState.Initiating("7", "mongo-0", "uid", List.of());
    assertThat(readBack(record)).isEqualTo(record);
  }

  @Test
  void anInitiatedSetIsReadAsItWasWritten() {
    PersistedState record = new PersistedState.Initiated("7", "6b03c22a14e4d20dd11d7ab4", 4);
    assertThat(readBack(record)).isEqualTo(record);
  }

  @Test
  void theReservedIdsAreReadAsTheyWereWritten() {
    PersistedState record =
        new PersistedState.Initiated("7", "6b03c22a14e4d20dd11d7ab4", 4)
            .reserving(6, new ConfigVersion(3, 17));
    assertThat(readBack(record)).isEqualTo(record);
  }

  @Test
  void theNewestConfigIsReadAsItWasWritten() {
    PersistedState record =
        new PersistedState.Initiated("7", "6b03c22a14e4d20dd11d7ab4", 4).withOldestVersion(17);
    assertThat(readBack(record)).isEqualTo(record);
  }

  @Test
  void theDeparturesAreReadAsTheyWereWritten() {
    PersistedState record =
        new PersistedState.Initiated("7", "6b03c22a14e4d20dd11d7ab4", 4)
            .departing("mongo-2")
            .departing("mongo-0");
    assertThat(readBack(record)).isEqualTo(record);
    assertThat(
            StateConfigMaps.write(SCOPE, record, Optional.empty())
                .at("/data/departures")
                .asString())
        .isEqualTo("mongo-0,mongo-2");
  }

  @Test
  void aRecordInTheFirstFormatIsRead() {
    ObjectNode first =
        Yaml.object(
            """
            data:
              state: initiated
              replicaSetId: a
              highestId: "6"
              setApartFrom: "5"
              setApartFor: "3/17"
              orders: mongo-2@3/17 without mongo-0
            """);
    first.putObject("metadata").put("name", "mongo-setkeeper").put("resourceVersion", "7");
    assertThat(StateConfigMaps.read(first))
        .isEqualTo(
            new PersistedState.Initiated("7", "a", 6)
                .withReserved(Optional.of(new PersistedState.SetApart(5, new ConfigVersion(3, 17))))
                .withOrders(List.of("mongo-2@3/17 without mongo-0")));
  }

  @Test
  void unreadableReservedIdsCountAsUsed() {
    ObjectNode broken =
        Yaml.object(
            """
            {data: {state: initiated, replicaSetId: a, highestId: "6", setApartFrom: "5", setApartFor: "3"}}
            """);
    broken.putObject("metadata").put("name", "mongo-setkeeper");
    assertThat(StateConfigMaps.read(broken))
        .isInstanceOfSatisfying(
            PersistedState.Initiated.class,
            record -> {
              assertThat(record.highestId()).isEqualTo(6);
              assertThat(record.reserved()).isEmpty();
            });
  }

  @Test
  void theRecordHasNoOwnerBecauseItOutlivesTheStatefulSet() {
    ObjectNode written =
        StateConfigMaps.write(SCOPE, new PersistedState.Initiated("", "id", 0), Optional.empty());
    assertThat(Meta.owners(written)).isEmpty();
    assertThat(Json.name(written)).isEqualTo("mongo-setkeeper");
  }

  @Test
  void theStartedRecoveryOrdersAreReadAsTheyWereWritten() {
    PersistedState record =
        new PersistedState.Initiated("7", "6b03c22a14e4d20dd11d7ab4", 4)
            .begun(RecoveryRequest.parse("mongo-2@3/17 without mongo-0,mongo-1"))
            .begun(RecoveryRequest.parse("mongo-2@-1/91538 without db9.example.com:27018"));
    assertThat(readBack(record)).isEqualTo(record);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                        | state is '', neither initiating nor initiated
          {data: {state: done}}                                     | state is 'done', neither initiating nor initiated
          {data: {state: initiated, replicaSetId: a, highestId: many}} | highestId is 'many', not a number
          {data: {state: initiated, replicaSetId: a}}               | highestId is '', not a number
          {data: {state: initiated, highestId: "3"}}                | replicaSetId is missing
          {data: {state: initiating, podUid: u}}                    | pod or podUid is missing
          {data: {state: initiating, pod: mongo-0}}                 | pod or podUid is missing
          """)
  void aBrokenRecordIsUnknownAndNotMissing(String rest, String what) {
    ObjectNode broken = Yaml.object(rest);
    broken.putObject("metadata").put("name", "mongo-setkeeper");
    assertThat(StateConfigMaps.read(broken))
        .isEqualTo(
            new PersistedState.Unknown(
                "the state ConfigMap mongo-setkeeper is invalid: "
                    + what
                    + "; repair it, or delete it if the set was never initiated"));
  }

  private static PersistedState readBack(PersistedState record) {
    return StateConfigMaps.read(StateConfigMaps.write(SCOPE, record, Optional.of("7")));
  }

  @Test
  void theHighestIdThatMongodTakesIsReadAsItWasWritten() {
    PersistedState record =
        new PersistedState.Initiated("7", "6b03c22a14e4d20dd11d7ab4", Integer.MAX_VALUE);
    assertThat(readBack(record)).isEqualTo(record);
  }

  @Test
  void aMigrationIsReadAsItWasWrittenAndIsNotGuessed() {
    HostPort host = HostPort.parse("[fd00::1]:27018");
    PersistedState record =
        new PersistedState.Initiated("7", "id", 4)
            .with(
                new Join(
                    Join.Phase.TAKE_OVER,
                    List.of(host),
                    List.of(
                        new Join.Voter(host, 0.5, false),
                        new Join.Voter(HostPort.parse("c"), 0, true)),
                    Set.of(0, 2),
                    1,
                    true));
    assertThat(readBack(record)).isEqualTo(record);
    for (String key : List.of("join", "joinVoters", "joinAdded")) {
      ObjectNode damaged = StateConfigMaps.write(SCOPE, record, Optional.empty());
      damaged.withObjectProperty("data").put(key, "x");
      assertThat(StateConfigMaps.read(damaged)).isInstanceOf(PersistedState.Unknown.class);
    }
  }
}
