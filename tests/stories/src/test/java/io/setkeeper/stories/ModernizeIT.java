package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** The modernized recipe, which the sandbox accepts too. */
@Tag("long")
class ModernizeIT {
  @RegisterExtension private final TestSet set = TestSet.inSandbox().modernized().build();

  private final Cli setkeeper = set.cli();

  @Test
  void theModernizedRecipeComesUpAndScales() throws Exception {

    assertThat(Files.readString(set.folder().resolve("manifests/statefulset-mongo.yaml")))
        .containsPattern("image: setkeeper/keeper:\\d");

    setkeeper.ok("scale", "statefulset/mongo", "--replicas", "1");
    JsonNode status = Status.awaitMembers(setkeeper, 1);
    assertThat(status.path("primary").asString()).isEqualTo("mongo-0");
  }
}
