package io.setkeeper.operations.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.Member;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.remote.Refusal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequirementsTest {
  private static final PodTemplate WITH_SIDECAR =
      new PodTemplate(
          Json.parse(
              """
              {"containers": [{"name": "keeper", "image": "setkeeper/keeper", "readinessProbe": {}}]}
              """),
          ConfigMaps.NONE);

  private static Requirements requirements(
      ObservedSet set, String size, Optional<String> storageClass, boolean mayGrow) {
    WantedVolume wanted =
        new WantedVolume("data", Quantity.parse(size).orElseThrow(), storageClass);
    return new Requirements(
        AnySet.volumes(set, wanted),
        name ->
            Optional.of(Json.parse("{\"allowVolumeExpansion\": %s}".formatted(mayGrow)))
                .filter(_ -> name.equals("disks")),
        "setkeeper resize --new-volumes");
  }

  private static String growth(String size, Optional<String> storageClass, boolean mayGrow) {
    return said(requirements(AnySet.ofVoters(3), size, storageClass, mayGrow).obstaclesToGrowth());
  }

  private static String renewal(ObservedSet set, Optional<String> storageClass) {
    return said(
        requirements(set, "200Gi", storageClass, false)
            .obstaclesToRenewal(WITH_SIDECAR, Optional.empty()));
  }

  private static String said(List<Refusal> refusals) {
    return String.join("\n", refusals.stream().map(Refusal::getMessage).toList());
  }

  @Test
  void volumesGrowWhereTheirClassAllowsIt() {
    assertThat(growth("200Gi", Optional.empty(), true)).isEmpty();
    assertThat(growth("200Gi", Optional.empty(), false))
        .contains("StorageClass disks can't grow", "setkeeper resize --new-volumes");
  }

  @Test
  void aSmallerSizeAndAnotherClassNeedNewVolumes() {
    assertThat(growth("50Gi", Optional.empty(), true))
        .contains("data-db-0 has 100Gi", "can't shrink", "setkeeper resize --new-volumes");
    assertThat(growth("200Gi", Optional.of("fast"), true))
        .contains("can't change its StorageClass", "setkeeper resize --new-volumes");
  }

  @Test
  void threeMembersCanDoWithoutOneButTwoCant() {
    assertThat(renewal(AnySet.ofVoters(3), Optional.empty())).isEmpty();
    assertThat(renewal(AnySet.ofVoters(2), Optional.empty()))
        .contains("has 2 voters with data", "setkeeper scale statefulset/db --replicas=3");
  }

  private static ObservedSet withThird(Member third, String annotations) {
    return AnySet.of(
        List.of(Member.voter(0, AnySet.host(0)), Member.voter(1, AnySet.host(1)), third),
        annotations);
  }

  private static Member third(int votes, double priority, boolean hidden, long delay) {
    return new Member(2, AnySet.host(2), votes, priority, hidden, delay, false, false, Map.of());
  }

  @Test
  void aMemberWithoutAVoteOrWithADelayDoesNotStandInForAnother() {
    assertThat(renewal(withThird(third(0, 0, false, 0), "{}"), Optional.empty()))
        .contains("has 2 voters with data", "setkeeper.io/member-N");
    assertThat(renewal(withThird(third(1, 0, true, 60), "{}"), Optional.empty()))
        .contains("has 2 voters with data");
  }

  @Test
  void settingsThatAreOnlyInTheConfigAreWrittenIntoTheAnnotationFirst() {
    assertThat(renewal(withThird(third(1, 0, true, 0), "{}"), Optional.empty()))
        .contains("db-2", "-n shop statefulset/db 'setkeeper.io/member-2={\"hidden\":true}'");
    assertThat(renewal(withThird(third(1, 5, false, 0), "{}"), Optional.empty()))
        .contains("'setkeeper.io/member-2={\"priority\":5.0}'");
    assertThat(
            renewal(
                withThird(
                    third(1, 5, false, 0),
                    "{\"setkeeper.io/member-2\": \"{\\\"priority\\\": 5}\"}"),
                Optional.empty()))
        .isEmpty();
  }

  @Test
  void aVoteThatThisChangeHasTakenCountsBeforeItAndNotForTheNextMember() {
    ObservedSet set =
        withThird(third(0, 0, false, 0), "{\"%s2\": \"none\"}".formatted(VoteHold.FORMER));
    Votes votes =
        new Votes(
            AnySet.volumes(
                set,
                new WantedVolume("data", Quantity.parse("200Gi").orElseThrow(), Optional.empty())));

    assertThat(votes.obstacle()).isEmpty();
    assertThat(votes.obstacleTo(2)).isEmpty();
    assertThat(votes.obstacleTo(1)).isPresent();
  }

  @Test
  void anArbitersVoteIsNeededAllTheTime() {
    ObservedSet set =
        AnySet.of(
            List.of(
                Member.voter(0, AnySet.host(0)),
                Member.voter(1, AnySet.host(1)),
                Member.arbiter(2, AnySet.host(2))),
            "{}");

    assertThat(renewal(set, Optional.empty())).contains("db-2:27017 is an arbiter");
  }

  @Test
  void aClassThatDoesNotExistIsNamed() {
    assertThat(renewal(AnySet.ofVoters(3), Optional.of("fats")))
        .contains("There is no StorageClass fats", "kubectl get storageclass");
  }
}
