package io.setkeeper.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PasswordRotationTest {
  private static final List<PasswordStep> ALL = Arrays.asList(PasswordStep.values());

  private static List<PasswordStep> left(String present, String next, boolean areStartedWithIt) {
    return PasswordRotation.steps(
        present,
        Optional.of(next).filter(text -> !text.isEmpty()),
        areStartedWithIt,
        "old"::equals);
  }

  @Test
  void anInterruptedRotationResumesWhereItStopped() {
    assertThat(left("old", "", true)).isEqualTo(ALL);
    assertThat(left("old", "new", true)).isEqualTo(ALL.subList(1, 3));
    assertThat(left("new", "", false)).isEqualTo(ALL.subList(2, 3));
    assertThat(left("new", "", true)).isEmpty();
  }

  @Test
  void aRotationToAnotherPasswordIsFinishedBeforeTheNextOneBegins() {
    List<PasswordStep> all = new ArrayList<>(ALL.subList(1, 3));
    all.addAll(ALL);

    assertThat(
            PasswordRotation.steps("old", Optional.of("new"), true, key -> !key.equals("newest")))
        .isEqualTo(all);
  }
}
