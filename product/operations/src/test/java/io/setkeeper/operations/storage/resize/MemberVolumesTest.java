package io.setkeeper.operations.storage.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.storage.Resize;
import io.setkeeper.core.plan.storage.ResizeState;
import io.setkeeper.core.plan.storage.ResizeStep;
import io.setkeeper.core.state.Member;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class MemberVolumesTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final JsonNode GROWN =
      Json.parse(
          """
          {"spec": {"resources": {"requests": {"storage": "200Gi"}}},
           "status": {"conditions": [{"type": "FileSystemResizePending", "lastTransitionTime": "2026-01-01T11:58:00Z"}]}}\
          """);

  private static ResizeState.Replica replica(
      String phase, String created, Map<String, JsonNode> pvcs) {
    ObservedSet any = AnySet.ofVoters(1);
    JsonNode pod =
        Json.parse(
            """
            {"metadata": {"name": "db-0", "creationTimestamp": "2026-01-01T%s:00Z"}, "status": {"phase": "%s"}}\
            """
                .formatted(created, phase));
    return new MemberVolumes(
            new ObservedSet(
                any.statefulSet(), any.container(), any.snapshot(), any.status(), List.of(pod)),
            new DesiredVolume("data", Quantity.parse("200Gi").orElseThrow(), Optional.empty()),
            pvcs)
        .forPlan(NOW)
        .replicas()
        .getFirst();
  }

  @Test
  void aFileSystemWaitsOnlyForAPodThatStartedBeforeItsVolumeGrew() {
    assertThat(replica("Running", "11:00", Map.of("data-db-0", GROWN)).fileSystemPending())
        .hasMinutes(2);
    assertThat(replica("Running", "11:59", Map.of("data-db-0", GROWN)).fileSystemPending())
        .isZero();
  }

  /** Three members whose volumes have the wanted size. A command has taken the vote of db-2. */
  private static MemberVolumes withHold(String annotation, String value) {
    String annotations =
        Json.object().put(Annotations.HELD_MEMBER + 2, "none").put(annotation, value).toString();
    List<Member> members = new ArrayList<>(FakeSet.voters(2));
    members.add(Member.newcomer(2, FakeSet.host(2)));
    MemberVolumes volumes =
        AnySet.volumes(
            AnySet.of(members, annotations),
            new DesiredVolume("data", Quantity.parse("100Gi").orElseThrow(), Optional.empty()));
    volumes.pvc(2).orElseThrow().withObject("/metadata").put("uid", "claim-2");
    return volumes;
  }

  @Test
  void noResizeReturnsTheVoteOfAMemberWhileItsCondemnedPvcExists() {
    MemberVolumes volumes = withHold(Annotations.CONDEMNED_PVCS + 2, "claim-2");

    assertThat(Resize.growing(true, volumes.growing())).isEmpty();
    assertThat(Resize.renewing(true, volumes.renewing()))
        .containsExactly(new ResizeStep.RenewVolume(2), new ResizeStep.ReturnVote(2));
  }

  @Test
  void aHoldIsWrittenAgainIfAMemberWithACondemnedPvcVotes() {
    String annotations =
        Json.object()
            .put(Annotations.HELD_MEMBER + 2, "none")
            .put(Annotations.CONDEMNED_PVCS + 2, "claim-2")
            .toString();
    ObservedSet voting = AnySet.of(FakeSet.voters(3), annotations);

    assertThat(VoteHold.isInForce(voting, 2)).isFalse();
    assertThat(VoteHold.begun(voting, 2).values())
        .containsOnlyKeys(Annotations.MEMBER + 2, Annotations.HELD_MEMBER + 2);
    assertThat(VoteHold.condemning(voting, 2, List.of()).values())
        .containsEntry(Annotations.MEMBER + 2, Optional.of("{\"votes\":0}"));
  }

  @Test
  void aListThatAnOlderCliHasLeftCondemnsNothingAndTheNextHoldDropsIt() {
    String list = Annotations.CONDEMNED_PVCS + 2;
    ObservedSet set = AnySet.of(FakeSet.voters(3), Json.object().put(list, "claim-2").toString());

    assertThat(VoteHold.isCondemned(set, 2, Json.parse("{\"metadata\": {\"uid\": \"claim-2\"}}")))
        .isFalse();
    assertThat(VoteHold.begun(set, 2).values()).containsEntry(list, Optional.empty());
  }

  @Test
  void theVoteReturnsWhenTheCondemnedPvcIsGone() {
    MemberVolumes volumes = withHold(Annotations.CONDEMNED_PVCS + 2, "an-earlier-claim");

    assertThat(Resize.renewing(true, volumes.renewing()))
        .containsExactly(new ResizeStep.ReturnVote(2));
  }

  @Test
  void aHoldThatSomebodyHasResetIsWrittenAgainBeforeTheVolumeIsDeleted() {
    MemberVolumes volumes = withHold(Annotations.MEMBER + 2, "{}");
    List<ResizeStep> left = Resize.renewing(true, volumes.renewing(_ -> false));
    SetState healthy = new SetState(Optional.empty(), Optional.empty(), Optional.empty());

    assertThat(Resize.next(healthy, left, volumes.forPlan(NOW)))
        .isEqualTo(new Next.Do<>(new ResizeStep.TakeVote(2)));
  }

  @Test
  void onlyAPendingPodWaitsForAMissingPvc() {
    assertThat(replica("Pending", "11:59", Map.of()).withoutPvc()).hasMinutes(1);
    assertThat(replica("Running", "11:59", Map.of()).withoutPvc()).isZero();
    assertThat(replica("Pending", "11:59", Map.of("data-db-0", GROWN)).withoutPvc()).isZero();
  }
}
