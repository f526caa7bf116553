package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.testkit.ExpectedFile;
import org.junit.jupiter.api.Test;

class RollingRestartTest {
  @Test
  void aRotationChangesOnlyAnAnnotationOfThePods() {
    try (ProcedureFixture fixture = new ProcedureFixture()) {
      new RollingRestart(fixture.patches(), Annotations.PASSWORD_MARK)
          .replace(new FakeSet(fixture, "db", 1).read(), "mark");
      ExpectedFile.check("patches/rotate.txt", fixture.api().requests().getLast() + "\n");
    }
  }
}
