package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.RecoveryOrder;
import io.setkeeper.core.state.SetRecord;
import io.setkeeper.manifests.model.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordsTest {
  private static final SetScope SCOPE =
      new SetScope("default", "mongo", Map.of(), "mongo", "cluster.local", 27017);

  @Test
  void anInitiationUnderWayIsReadAsItWasWritten() {
    SetRecord record = new SetRecord.Initiating("7", "mongo-0", "uid", List.of("a", "b"));
    assertThat(readBack(record)).isEqualTo(record);
  }

  @Test
  void aRecordThatIsWrittenAgainDiffersInMoreThanItsResourceVersion() {
    SetRecord record = new SetRecord.Initiating("7", "mongo-0", "uid", List.of("a"));
    assertThat(Records.write(SCOPE, record, Optional.of("8")).getMetadata().getAnnotations())
        .isNotEqualTo(
            Records.write(SCOPE, record, Optional.of("7")).getMetadata().getAnnotations());
  }

  @Test
  void aRecordThatIsWrittenAgainStartsNoPass() {
    SetRecord record = new SetRecord.Initiating("7", "mongo-0", "uid", List.of("a"));
    GenericKubernetesResource before = Records.write(SCOPE, record, Optional.of("7"));
    GenericKubernetesResource again = Records.write(SCOPE, record, Optional.of("8"));
    GenericKubernetesResource other =
        Records.write(SCOPE, new SetRecord.Initiated("", "a", 2), Optional.of("8"));
    assertThat(Informer.isNews(Kind.CONFIG_MAP, before, again)).isFalse();
    assertThat(Informer.isNews(Kind.CONFIG_MAP, before, other)).isTrue();
  }

  @Test
  void aSetWithoutClaimsIsReadAsItWasWritten() {
    SetRecord record = new SetRecord.Initiating("7", "mongo-0", "uid", List.of());
    assertThat(readBack(record)).isEqualTo(record);
  }

  @Test
  void anInitiatedSetIsReadAsItWasWritten() {
    SetRecord record = new SetRecord.Initiated("7", "6b03c22a14e4d20dd11d7ab4", 4);
    assertThat(readBack(record)).isEqualTo(record);
  }

  @Test
  void theReservedIdsAreReadAsTheyWereWritten() {
    SetRecord record =
        new SetRecord.Initiated("7", "6b03c22a14e4d20dd11d7ab4", 4)
            .reserving(6, new ConfigVersion(3, 17));
    assertThat(readBack(record)).isEqualTo(record);
  }

  @Test
  void theNewestConfigIsReadAsItWasWritten() {
    SetRecord record =
        new SetRecord.Initiated(
            "7", "6b03c22a14e4d20dd11d7ab4", 4, Optional.empty(), List.of(), 17, Set.of());
    assertThat(readBack(record)).isEqualTo(record);
  }

  @Test
  void theDeparturesAreReadAsTheyWereWritten() {
    SetRecord record =
        new SetRecord.Initiated("7", "6b03c22a14e4d20dd11d7ab4", 4)
            .departing("mongo-2")
            .departing("mongo-0");
    assertThat(readBack(record)).isEqualTo(record);
    assertThat(Records.write(SCOPE, record, Optional.empty()).getAdditionalProperties().toString())
        .contains("departures=mongo-0,mongo-2");
  }

  @Test
  void aRecordInTheFirstFormatIsRead() {
    GenericKubernetesResource first =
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
    first.setMetadata(
        new ObjectMetaBuilder().withName("mongo-setkeeper").withResourceVersion("7").build());
    assertThat(Records.read(first))
        .isEqualTo(
            new SetRecord.Initiated(
                "7",
                "a",
                6,
                Optional.of(new SetRecord.SetApart(5, new ConfigVersion(3, 17))),
                List.of("mongo-2@3/17 without mongo-0"),
                0,
                Set.of()));
  }

  @Test
  void unreadableReservedIdsCountAsUsed() {
    GenericKubernetesResource broken =
        Yaml.object(
            """
            {data: {state: initiated, replicaSetId: a, highestId: "6", setApartFrom: "5", setApartFor: "3"}}
            """);
    broken.setMetadata(new ObjectMetaBuilder().withName("mongo-setkeeper").build());
    assertThat(Records.read(broken))
        .isInstanceOfSatisfying(
            SetRecord.Initiated.class,
            record -> {
              assertThat(record.highestId()).isEqualTo(6);
              assertThat(record.reserved()).isEmpty();
            });
  }

  @Test
  void theRecordHasNoOwnerBecauseItOutlivesTheStatefulSet() {
    GenericKubernetesResource written =
        Records.write(SCOPE, new SetRecord.Initiated("", "id", 0), Optional.empty());
    assertThat(written.getMetadata().getOwnerReferences()).isEmpty();
    assertThat(written.getMetadata().getName()).isEqualTo("mongo-setkeeper");
  }

  @Test
  void theStartedRecoveryOrdersAreReadAsTheyWereWritten() {
    SetRecord record =
        new SetRecord.Initiated("7", "6b03c22a14e4d20dd11d7ab4", 4)
            .begun(RecoveryOrder.parse("mongo-2@3/17 without mongo-0,mongo-1"))
            .begun(RecoveryOrder.parse("mongo-2@-1/91538 without db9.example.com:27018"));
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
    GenericKubernetesResource broken = Yaml.object(rest);
    broken.setMetadata(new ObjectMetaBuilder().withName("mongo-setkeeper").build());
    assertThat(Records.read(broken))
        .isEqualTo(
            new SetRecord.Unknown(
                "ConfigMap mongo-setkeeper, the set's record, is broken: "
                    + what
                    + "; repair it, or delete it if the set was never initiated"));
  }

  private static SetRecord readBack(SetRecord record) {
    return Records.read(Records.write(SCOPE, record, Optional.of("7")));
  }

  @Test
  void theHighestIdThatMongodTakesIsReadAsItWasWritten() {
    SetRecord record = new SetRecord.Initiated("7", "6b03c22a14e4d20dd11d7ab4", Integer.MAX_VALUE);
    assertThat(readBack(record)).isEqualTo(record);
  }
}
