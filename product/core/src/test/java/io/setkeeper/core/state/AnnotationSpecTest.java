package io.setkeeper.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.reconcile.Asked;
import org.junit.jupiter.api.Test;

class AnnotationSpecTest {
  @Test
  void forAMemberThatNobodyNamedNothingIsWished() {
    assertThat(AnnotationSpec.NONE.member(1)).isEqualTo(MemberSpec.NONE);
  }

  @Test
  void aMemberWhoseAnnotationIsFaultyIsNotKnown() {
    assertThat(Asked.unreadable("setkeeper.io/member-1").isKnown(1)).isFalse();
  }

  @Test
  void theOthersAreKnownThen() {
    assertThat(Asked.unreadable("setkeeper.io/member-1").isKnown(11)).isTrue();
  }

  @Test
  void aFaultySizeIsNotKnown() {
    assertThat(Asked.unreadable("setkeeper.io/size").sizeIsKnown()).isFalse();
  }
}
