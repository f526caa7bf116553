package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.users.UserScene;
import io.setkeeper.core.users.UsersView;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeclaredUsersTest {
  private static final UsersView DUE = new UserScene().declares("a", UserScene.APP).view();
  private static final UsersView BAD = new UserScene().unusable("a").view();
  private static final UsersView UNREAD = new UsersView.Pending("not read");

  private static Decision decide(Scene scene, UsersView users) {
    return Reconciler.decide(scene.snapshot().withUsers(users), Policy.of("rs0"), Scene.NOW);
  }

  @Test
  void aUserIsCreatedWhileAMemberIsDown() {
    assertThat(decide(Scene.wholeSetOf(3).down(2), DUE).reason().what())
        .isEqualTo("Creating user app@shop");
  }

  @Test
  void usersChangeNoDecisionAboutMembersASwitchoverOrAPause() {
    for (Scene scene :
        List.of(
            Scene.wholeSetOf(5).replicas(3),
            Scene.wholeSetOf(5).replicas(3).cached(),
            Scene.wholeSetOf(3).terminating(0),
            Scene.wholeSetOf(3).terminating(0).down(1).down(2),
            Scene.wholeSetOf(3).uncommitted(),
            Scene.wholeSetOf(3).annotations(AnnotationSpec.NONE.withPaused(true)))) {
      assertThat(Stream.of(DUE, BAD, UNREAD).map(users -> decide(scene, users)))
          .containsOnly(scene.decision());
    }
  }

  @Test
  void aBadDeclarationLeavesTheSetWhole() {
    assertThat(decide(Scene.wholeSetOf(3), BAD))
        .isInstanceOf(Decision.Converged.class)
        .asString()
        .contains("a is missing");
  }

  @Test
  void aSetIsNotWholeBeforeItsUsersAreKnown() {
    assertThat(decide(Scene.wholeSetOf(3), UNREAD)).isInstanceOf(Decision.Wait.class);
  }
}
