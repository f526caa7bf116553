package io.setkeeper.core.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.reconcile.Asked;
import io.setkeeper.core.reconcile.Scene;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.StatefulSetView;
import org.junit.jupiter.api.Test;

class PendingRequestsTest {
  private static final AnnotationSpec RECOVERY =
      Asked.recoverFrom("mongo-2@1/5 without mongo-0,mongo-1");
  private static final String MACHINE = "db7.example.org:27017";

  private static Scene survivor() {
    return Scene.wholeSetOf(3).self(2).down(0).down(1);
  }

  @Test
  void aRecoveryIsPendingUntilTheConfigIsForced() {
    assertThat(PendingRequests.of(survivor().annotations(RECOVERY).snapshot()))
        .containsExactly(Annotations.RECOVER_FROM);
    AnnotationSpec carriedOut = Asked.recoverFrom("mongo-2@1/4 without mongo-0,mongo-1");
    assertThat(PendingRequests.of(survivor().annotations(carriedOut).snapshot())).isEmpty();
  }

  @Test
  void theSidecarsOfOtherMembersDoNotKnowWhetherARecoveryIsPending() {
    assertThat(PendingRequests.of(survivor().self(1).annotations(RECOVERY).snapshot())).isEmpty();
  }

  @Test
  void aNewSetIsPendingUntilTheRecordNamesIt() {
    Scene scene = Scene.wholeSetOf(3);
    assertThat(PendingRequests.of(scene.annotations(Asked.startAfresh(Scene.SET_ID)).snapshot()))
        .containsExactly(Annotations.START_AFRESH);
    assertThat(PendingRequests.of(scene.annotations(Asked.startAfresh("an older one")).snapshot()))
        .isEmpty();
  }

  @Test
  void aRemovalIsPendingWhileTheConfigHasTheMember() {
    AnnotationSpec removal = Asked.removalOf(MACHINE);
    Scene without = Scene.wholeSetOf(3).annotations(removal);
    assertThat(PendingRequests.of(without.snapshot())).isEmpty();
    Scene with = without.member(Member.voter(9, HostPort.parse(MACHINE)));
    assertThat(PendingRequests.of(with.snapshot())).containsExactly(Annotations.REMOVE_MEMBERS);
  }

  @Test
  void aPodIsKeptSoItsRemovalIsNotPending() {
    AnnotationSpec removal = Asked.removalOf(Scene.host(1).toString());
    assertThat(PendingRequests.of(Scene.wholeSetOf(3).annotations(removal).snapshot())).isEmpty();
  }

  @Test
  void nothingIsPendingWhileTheStatefulSetCantBeRead() {
    Scene unread = survivor().annotations(RECOVERY).statefulSet(new StatefulSetView.Unknown("?"));
    assertThat(PendingRequests.of(unread.snapshot())).isEmpty();
  }
}
