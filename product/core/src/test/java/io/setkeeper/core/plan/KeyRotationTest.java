package io.setkeeper.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.testkit.Property;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyRotationTest {
  private static final MemberKeys OLD = MemberKeys.of("old");
  private static final MemberKeys BOTH = new MemberKeys(List.of("old", "new"));
  private static final MemberKeys NEW = MemberKeys.of("new");

  private static List<KeyStep> left(MemberKeys file, String mark) {
    return KeyRotation.steps(file, mark, "old"::equals);
  }

  @Test
  void aKeyIsReplacedInFourSteps() {
    assertThat(left(OLD, ""))
        .containsExactly(
            KeyStep.ADD_KEY, KeyStep.REPLACE_PODS, KeyStep.REMOVE_FORMER_KEY, KeyStep.REPLACE_PODS);
  }

  @Test
  void anInterruptedRotationResumesWhereItStopped() {
    List<KeyStep> all = left(OLD, "");

    assertThat(left(BOTH, "")).isEqualTo(all.subList(1, 4));
    assertThat(left(BOTH, KeyRotation.mark(OLD))).isEqualTo(all.subList(1, 4));
    assertThat(left(BOTH, KeyRotation.mark(BOTH))).isEqualTo(all.subList(2, 4));
    assertThat(left(NEW, KeyRotation.mark(BOTH))).isEqualTo(all.subList(3, 4));
    assertThat(left(NEW, KeyRotation.mark(NEW))).isEmpty();
  }

  @Test
  void aRotationToAnotherKeyIsFinishedBeforeTheNextOneBegins() {
    assertThat(KeyRotation.steps(BOTH, KeyRotation.mark(BOTH), key -> !key.equals("newest")))
        .startsWith(KeyStep.REMOVE_FORMER_KEY, KeyStep.REPLACE_PODS, KeyStep.ADD_KEY)
        .hasSize(6);
  }

  /** Pods are replaced in any order, and some restart by themselves between two steps. */
  @Test
  void atEveryMomentAnyTwoMembersAcceptEachOther() {
    Property.sample(
        1_000,
        any -> {
          KeyedSet set = new KeyedSet(any.random(), 3);
          for (int rotation = 0; rotation < 3; rotation++) {
            String before = set.file().newest();
            set.rotate(before::equals);
            assertThat(set.file().keys()).doesNotContain(before).hasSize(1);
            assertThat(set.members()).allMatch(set.file()::equals);
          }
        });
  }
}
