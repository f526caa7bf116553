package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.join.Sites;
import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import java.util.List;
import org.junit.jupiter.api.Test;

class PromotionPointTest {
  private final ReplicaSetConfig promoted =
      Scene.wholeSetOf(1)
          .config()
          .changeAll(it -> StandbyPromotion.withPromotedAt(SiteRole.ACTIVE.assign(it), Scene.HEAD));

  @Test
  void itOutlastsTheMembersThatWerePromoted() {
    ReplicaSetConfig grown =
        new Sites(SiteRole.ACTIVE, promoted.members(), List.of())
            .tagged(promoted, promoted.plus(List.of(Member.newcomer(1, Scene.host(1)))));

    assertThat(StandbyPromotion.promotedAt(grown.without(it -> it.id() == 0)))
        .isEqualTo(Scene.HEAD);
  }

  @Test
  void itIsRemovedWithTheStandby() {
    assertThat(StandbyPromotion.promotedAt(promoted.changeAll(SiteRole::clear)))
        .isEqualTo(OpTime.NONE);
  }
}
