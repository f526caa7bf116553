package io.setkeeper.core.users;

import static io.setkeeper.core.users.UserScene.ALT;
import static io.setkeeper.core.users.UserScene.APP;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class UserRulesTest {
  private static final Principal CLERK = Principal.role("clerk", "shop");
  private static final Principal BOSS = Principal.role("boss", "shop");
  private final UserScene scene = new UserScene();

  @Test
  void aRoleIsCreatedBeforeThoseWhoNeedIt() {
    scene.declares("boss", BOSS, CLERK).declares("clerk", CLERK).declares("a", APP, BOSS);
    assertThat(scene.changes()).containsExactly("Creating role clerk@shop");
    assertThat(scene.problems()).isEmpty();
  }

  @Test
  void rolesInACircleAreAProblemAndNoEndlessWait() {
    assertThat(scene.declares("boss", BOSS, CLERK).declares("clerk", CLERK, BOSS).problems())
        .hasSize(2);
  }

  @Test
  void aConnectionSecretWaitsUntilAMajorityHasItsPassword() {
    assertThat(new UserScene().unpublished("a", APP, true, "password").changes())
        .containsExactly("Updating user app@shop");
    assertThat(new UserScene().unpublished("a", APP, false).changes()).isEmpty();
    assertThat(new UserScene().unpublished("a", APP, true).changes())
        .containsExactly("Writing the connection Secret a-connection");
  }

  @Test
  void whatAPersonHasMadeIsNeitherChangedNorDropped() {
    scene.declares("a", APP).stored("", APP).stored("", CLERK).order(CLERK, "1");
    assertThat(scene.changes()).isEmpty();
    assertThat(scene.problems()).singleElement().asString().contains("did not create it");
  }

  @Test
  void aUserIsLostOnlyIfApplicationsHaveItsCredentials() {
    UsersView.Declared replaced =
        new UsersView.Declared(
            "b",
            ALT,
            List.of(),
            List.of(),
            List.of(UsersView.Declared.OWNER),
            new UsersView.Binding.Current());
    UsersView.Declared unborn =
        new UsersView.Declared(
            "c",
            Principal.user("new", "shop"),
            List.of(),
            List.of(),
            List.of(),
            new UsersView.Binding.Outdated(false));
    scene.declares("a", APP).add(replaced).stored("b", ALT).add(unborn).declares("clerk", CLERK);
    scene.ready("d", Principal.user("kept", "shop"));

    assertThat(scene.view().lost()).map(UsersView.Declared::secret).containsExactly("a", "b");
  }

  @Test
  void aSecondSecretTakesNoUserFromTheFirst() {
    scene.declares("b", APP).ready("a", APP).declares("d", ALT).stored("c", ALT).unusable("c");
    assertThat(scene.changes()).isEmpty();
    assertThat(scene.problems()).asString().contains("belongs to Secret a", "belongs to Secret c");
  }

  @Test
  void aRenamedSecretKeepsItsUser() {
    assertThat(scene.declares("b", APP).stored("a", APP).changes())
        .containsExactly("Updating user app@shop");
  }

  @Test
  void aRefusedChangeLetsTheNextOnePass() {
    assertThat(scene.declares("a", APP).failed(APP).declares("b", ALT).changes())
        .containsExactly("Creating user app-alt@shop");
  }

  @Test
  void onlyAnOrderWithItsIdDropsAUser() {
    assertThat(scene.stored("a", APP).changes()).isEmpty();
    assertThat(scene.order(APP, "0").changes()).isEmpty();
    assertThat(scene.order(APP, "1").changes()).containsExactly("Dropping user app@shop");
  }

  @Test
  void anOrderWaitsWhileTheUserMayBeNeeded() {
    assertThat(
            List.of(
                new UserScene().declares("a", APP),
                new UserScene().unusable("a"),
                new UserScene().unpublished("a", ALT, false)))
        .allSatisfy(it -> assertThat(it.stored("a", APP).order(APP, "1").changes()).isEmpty());
  }

  @Test
  void aRoleThatADeclaredUserHasIsNotDropped() {
    scene
        .add(
            new UsersView.Declared(
                "a", APP, List.of(CLERK), List.of(), List.of(), new UsersView.Binding.Current()))
        .stored("a", APP);
    assertThat(scene.stored("clerk", CLERK).order(CLERK, "1").changes()).isEmpty();
  }

  @Test
  void anOrderWithoutAnIdIsAProblem() {
    assertThat(scene.order(APP, "").problems())
        .singleElement()
        .asString()
        .contains("NAME@DATABASE/ID");
  }
}
