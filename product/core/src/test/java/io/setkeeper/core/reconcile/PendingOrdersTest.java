package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Annotations;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.StatefulSetView;
import org.junit.jupiter.api.Test;

class PendingOrdersTest {
  private static final AnnotationSpec RECOVERY =
      Asked.recoverFrom("mongo-2@1/5 without mongo-0,mongo-1");
  private static final String MACHINE = "db7.example.org:27017";

  private static Scene survivor() {
    return Scene.wholeSetOf(3).self(2).down(0).down(1);
  }

  @Test
  void aRecoveryIsPendingUntilTheConfigIsForced() {
    assertThat(PendingOrders.of(survivor().annotations(RECOVERY).snapshot()))
        .containsExactly(Annotations.RECOVER_FROM);
    AnnotationSpec carriedOut = Asked.recoverFrom("mongo-2@1/4 without mongo-0,mongo-1");
    assertThat(PendingOrders.of(survivor().annotations(carriedOut).snapshot())).isEmpty();
  }

  @Test
  void theSidecarsOfOtherMembersDoNotKnowWhetherARecoveryIsPending() {
    assertThat(PendingOrders.of(survivor().self(1).annotations(RECOVERY).snapshot())).isEmpty();
  }

  @Test
  void aNewSetIsPendingUntilTheRecordNamesIt() {
    Scene scene = Scene.wholeSetOf(3);
    assertThat(PendingOrders.of(scene.annotations(Asked.startAfresh(Scene.SET_ID)).snapshot()))
        .containsExactly(Annotations.START_AFRESH);
    assertThat(PendingOrders.of(scene.annotations(Asked.startAfresh("an older one")).snapshot()))
        .isEmpty();
  }

  @Test
  void aRemovalIsPendingWhileTheConfigHasTheMember() {
    AnnotationSpec removal = Asked.removalOf(MACHINE);
    Scene without = Scene.wholeSetOf(3).annotations(removal);
    assertThat(PendingOrders.of(without.snapshot())).isEmpty();
    Scene with = without.member(Member.voter(9, HostPort.parse(MACHINE)));
    assertThat(PendingOrders.of(with.snapshot())).containsExactly(Annotations.REMOVE_MEMBERS);
  }

  @Test
  void aPodIsKeptSoItsRemovalIsNotPending() {
    AnnotationSpec removal = Asked.removalOf(Scene.host(1).toString());
    assertThat(PendingOrders.of(Scene.wholeSetOf(3).annotations(removal).snapshot())).isEmpty();
  }

  @Test
  void nothingIsPendingWhileTheStatefulSetCantBeRead() {
    Scene unread = survivor().annotations(RECOVERY).statefulSet(new StatefulSetView.Unknown("?"));
    assertThat(PendingOrders.of(unread.snapshot())).isEmpty();
  }
}
