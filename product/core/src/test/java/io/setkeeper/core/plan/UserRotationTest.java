package io.setkeeper.core.plan;

import static io.setkeeper.core.users.UserScene.ALT;
import static io.setkeeper.core.users.UserScene.APP;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserScene;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UserRotationTest {
  private final UserScene scene = new UserScene();
  private UserCensus census =
      new UserCensus(new HashMap<>(), new HashMap<>(), new HashMap<>(), new ArrayList<>(), false);
  private boolean force;

  private UserRotation plan(Principal user, String mark, String... orders) {
    return new UserRotation(
        "a",
        user,
        Optional.of(mark).filter(it -> !it.isEmpty()),
        List.of(orders),
        scene.view(),
        census,
        force);
  }

  private static void expect(Next<UserRotationStep> next, String... words) {
    assertThat(next.toString()).contains(words);
  }

  @Test
  void twoNamesTakeTurns() {
    assertThat(Stream.of(APP, ALT).map(UserRotation::other)).containsExactly(ALT, APP);
  }

  @Test
  void aBegunRotationWaitsForTheSidecarAndSwitchesNoSecondTime() {
    scene.ready("a", APP);
    expect(plan(APP, "").begin(false), "SWITCH_USER");
    expect(plan(ALT, "app-alt").begin(false), "AWAIT_SIDECAR");
    expect(plan(ALT, "app-alt").finish(), "AWAIT_SIDECAR");
  }

  @Test
  void clientsAreToldToMoveWhenEveryMemberHasTheNewUser() {
    scene.ready("a", ALT).stored("a", APP);
    census.users().put("db-2", Set.of("app@shop"));
    expect(plan(ALT, "app-alt").begin(true), "AWAIT_MEMBERS", "db-2");
    census.users().put("db-2", Set.of("app@shop", "app-alt@shop"));
    expect(plan(ALT, "app-alt").begin(true), "Finished");
  }

  @Test
  void theFormerUserStaysWhileAnybodyMayUseIt() {
    scene.ready("a", ALT).stored("a", APP);
    expect(plan(ALT, "").finish(), "ORDER_DROP");
    census.silent().add("db-2");
    expect(plan(ALT, "").finish(), "MEMBER_SILENT");
    census.authentications().put("app@shop", Set.of("job"));
    expect(plan(ALT, "").finish(), "Wait", "job");
    census.clients().put("app@shop", Set.of("cart"));
    expect(plan(ALT, "").finish(), "Refuse", "cart");
    force = true;
    expect(plan(ALT, "").finish(), "ORDER_DROP");
  }

  @Test
  void itRemovesItsOwnTracesAndNoOtherOrder() {
    scene.ready("a", ALT);
    expect(plan(ALT, "app-alt", "app@shop/1").finish(), "REMOVE_ORDERS");
    expect(plan(ALT, "app-alt", "bob@shop/1").finish(), "REMOVE_MARK");
    expect(plan(ALT, "", "bob@shop/1").finish(), "Finished");
  }

  @Test
  void aSecretThatWasWrittenBackIsNotTakenForRotated() {
    scene.ready("a", APP).stored("a", ALT);
    expect(plan(APP, "app-alt").finish(), "WRITTEN_BACK");
    expect(plan(APP, "app-alt").begin(true), "WRITTEN_BACK");
  }

  @Test
  void aSecretThatWasWrittenBackAfterTheEndGetsANewPassword() {
    scene.ready("a", APP).stored("a", ALT);
    expect(plan(APP, "").begin(false), "SWITCH_USER");
  }

  @Test
  void clientsOfAMongosAreUnknown() {
    scene.ready("a", ALT).stored("a", APP);
    census = new UserCensus(Map.of(), Map.of(), Map.of(), List.of(), true);
    expect(plan(ALT, "app-alt").finish(), "BEHIND_MONGOS");
  }

  @Test
  void aSecondAttemptDropsNoUserThatIsInUse() {
    scene.ready("a", APP).stored("a", ALT);
    expect(plan(APP, "app-alt").begin(false), "SWITCH_USER");
    expect(plan(APP, "app-alt", "app@shop/1").begin(false), "REMOVE_ORDERS");
    census.clients().put("app-alt@shop", Set.of("cart"));
    expect(plan(APP, "app-alt").begin(false), "IN_USE");
  }

  @Test
  void aPersonsUserWithTheOtherNameStopsItBeforeAnyChange() {
    scene.ready("a", APP);
    census.users().put("db-0", Set.of("app@shop", "app-alt@shop"));
    expect(plan(APP, "").begin(false), "NAME_TAKEN");
  }
}
