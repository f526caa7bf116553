package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The modernized recipe, which the sandbox accepts too. */
@Tag("long")
class ModernizeIT {
  @TempDir private Path folder = Path.of("");

  @Test
  void theModernizedRecipeComesUpAndScales() throws Exception {
    Cli setkeeper = Cli.sandbox(folder, folder.resolve("state"));
    Path manifests = folder.resolve("manifests");
    Run made =
        setkeeper.bare().run("modernize", "../../examples/mongo", "-o", manifests.toString());
    assertThat(made.exitCode()).as(made.out()).isZero();
    assertThat(Files.readString(manifests.resolve("statefulset-mongo.yaml")))
        .containsPattern("image: setkeeper/keeper:\\d");
    try {
      setkeeper.up("-f", manifests.toString());
      setkeeper.ok("scale", "statefulset/mongo", "--replicas", "1");
      JsonNode status =
          Status.awaitHealthy(setkeeper, healthy -> healthy.path("members").size() == 1);
      assertThat(status.path("primary").asString()).isEqualTo("mongo-0");
    } finally {
      setkeeper.run("down", "--volumes");
    }
  }
}
