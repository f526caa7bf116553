package io.setkeeper.operations.rotate;

import io.setkeeper.operations.FakeSet;
import io.setkeeper.operations.Trial;
import io.setkeeper.testkit.ExpectedFile;
import org.junit.jupiter.api.Test;

class ReplacerTest {
  @Test
  void aRotationChangesOnlyAnAnnotationOfThePods() {
    try (Trial trial = new Trial()) {
      new Replacer(trial.patches(), PasswordEntry.MARK)
          .replace(new FakeSet(trial, "db", 1).read(), "mark");
      ExpectedFile.check("patches/rotate.txt", trial.api().requests().getLast() + "\n");
    }
  }
}
