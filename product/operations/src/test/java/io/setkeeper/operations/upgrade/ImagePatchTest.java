package io.setkeeper.operations.upgrade;

import io.setkeeper.authoring.create.ExampleSet;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.status.SetStatus;
import io.setkeeper.testkit.ExpectedFile;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImagePatchTest {
  @Test
  void everyContainerWithMongodsImageGetsTheNewOne() {
    ObservedSet set =
        new ObservedSet(
            ExampleSet.REFERENCE.statefulSet(),
            "mongo",
            FakeSet.NO_MEMBERS,
            SetStatus.unknown("rs0"),
            List.of());
    ExpectedFile.check("patches/upgrade.jsonl", ExampleSet.line(set.imagePatch("mongo:8.2")));
  }
}
