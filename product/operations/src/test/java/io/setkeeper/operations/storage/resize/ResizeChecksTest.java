package io.setkeeper.operations.storage.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.storage.ResizeReason;
import io.setkeeper.core.plan.storage.ResizeState;
import io.setkeeper.core.state.Member;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ResizeChecksTest {
  private static final PodTemplate WITH_SIDECAR =
      new PodTemplate(
          Json.parse(
              """
              {"containers": [{"name": "keeper", "image": "setkeeper/keeper", "readinessProbe": {}}]}
              """),
          ConfigMaps.NONE);

  private static ResizeChecks requirements(
      ObservedSet set, String size, Optional<String> storageClass, boolean mayGrow) {
    DesiredVolume wanted =
        new DesiredVolume("data", Quantity.parse(size).orElseThrow(), storageClass);
    return new ResizeChecks(
        AnySet.volumes(set, wanted),
        name ->
            Optional.of(Json.parse("{\"allowVolumeExpansion\": %s}".formatted(mayGrow)))
                .filter(_ -> name.equals("disks")));
  }

  private static List<StepReason> growth(
      String size, Optional<String> storageClass, boolean mayGrow) {
    return requirements(AnySet.ofVoters(3), size, storageClass, mayGrow)
        .obstaclesToGrowth(AnySet.REQUEST);
  }

  private static List<StepReason> renewal(ObservedSet set, Optional<String> storageClass) {
    return requirements(set, "200Gi", storageClass, false)
        .obstaclesToRenewal(WITH_SIDECAR, Optional.empty());
  }

  @Test
  void volumesGrowWhereTheirClassAllowsIt() {
    assertThat(growth("200Gi", Optional.empty(), true)).isEmpty();
    assertThat(growth("200Gi", Optional.empty(), false))
        .containsExactly(VolumeReason.CANT_GROW.with("disks", AnySet.REQUEST));
  }

  @Test
  void aSmallerSizeAndAnotherClassNeedNewVolumes() {
    assertThat(growth("50Gi", Optional.empty(), true))
        .containsExactly(
            VolumeReason.CANT_SHRINK.with(
                "data-db-0", Quantity.parse("100Gi").orElseThrow(), AnySet.REQUEST));
    assertThat(growth("200Gi", Optional.of("fast"), true))
        .containsExactly(VolumeReason.CLASS_IS_FIXED.with(AnySet.REQUEST));
  }

  @Test
  void threeMembersCanDoWithoutOneButTwoCant() {
    assertThat(renewal(AnySet.ofVoters(3), Optional.empty())).isEmpty();
    assertThat(renewal(AnySet.ofVoters(2), Optional.empty()))
        .containsExactly(ResizeReason.TOO_FEW_MEMBERS.with(2L, 3));
  }

  private static ObservedSet withThird(Member third, String annotations) {
    return AnySet.of(
        List.of(Member.voter(0, FakeSet.host(0)), Member.voter(1, FakeSet.host(1)), third),
        annotations);
  }

  private static Member third(int votes, double priority, boolean hidden, long delay) {
    return new Member(2, FakeSet.host(2), votes, priority, hidden, delay, false, false, Map.of());
  }

  @Test
  void aMemberWithoutAVoteOrWithADelayDoesNotStandInForAnother() {
    assertThat(renewal(withThird(third(0, 0, false, 0), "{}"), Optional.empty()))
        .containsExactly(ResizeReason.TOO_FEW_VOTERS.with(2L, 3));
    assertThat(renewal(withThird(third(1, 0, true, 60), "{}"), Optional.empty()))
        .containsExactly(ResizeReason.TOO_FEW_VOTERS.with(2L, 3));
  }

  @Test
  void settingsThatAreOnlyInTheConfigAreWrittenIntoTheAnnotationFirst() {
    assertThat(renewal(withThird(third(1, 0, true, 0), "{}"), Optional.empty()))
        .containsExactly(
            VolumeReason.ONLY_IN_CONFIG.with("db-2", "setkeeper.io/member-2", "{\"hidden\":true}"));
    assertThat(renewal(withThird(third(1, 5, false, 0), "{}"), Optional.empty()))
        .containsExactly(
            VolumeReason.ONLY_IN_CONFIG.with(
                "db-2", "setkeeper.io/member-2", "{\"priority\":5.0}"));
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
    ResizeState state =
        requirements(set, "200Gi", Optional.empty(), false).volumes().forPlan(Instant.EPOCH);

    assertThat(renewal(set, Optional.empty())).isEmpty();
    assertThat(state.tooFewVoters(replica -> replica.ordinal() == 2)).isEmpty();
    assertThat(state.tooFewVoters(replica -> replica.ordinal() == 1)).isPresent();
  }

  @Test
  void anArbitersVoteIsNeededAllTheTime() {
    ObservedSet set =
        AnySet.of(
            List.of(
                Member.voter(0, FakeSet.host(0)),
                Member.voter(1, FakeSet.host(1)),
                Member.arbiter(2, FakeSet.host(2))),
            "{}");

    assertThat(renewal(set, Optional.empty()))
        .containsExactly(VolumeReason.HAS_ARBITER.with(FakeSet.host(2)));
  }

  @Test
  void aClassThatDoesNotExistIsNamed() {
    assertThat(renewal(AnySet.ofVoters(3), Optional.of("fats")))
        .containsExactly(VolumeReason.UNKNOWN_CLASS.with("fats"));
  }
}
