package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.system.ProcessEnd;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Writer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The recipe from {@code up} to {@code down}. It runs the stand-in, so it needs only the JDK. */
@Tag("smoke")
class SmokeIT {
  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  private final Cli setkeeper = set.cli();

  @Test
  void theRecipeComesUpTakesWritesAndLeavesNothingBehind() throws InterruptedException {

    assertThat(setkeeper.ok("up", "--detach", "--mongod", "standin", "--timeout", "180"))
        .contains(
            "storageclass.storage.k8s.io/fast created",
            "service/mongo created",
            "statefulset.apps/mongo created",
            "Authentication is disabled",
            "pod/mongo-0 2/2 Running",
            "pod/mongo-2 2/2 Running",
            "rs0 is healthy: 3 members, 3 votes",
            "mongodb://127.0.0.1:");

    List<ProcessHandle> processes =
        Status.of(setkeeper)
            .path("processes")
            .valueStream()
            .map(process -> ProcessHandle.of(process.path("pid").asLong()).orElseThrow())
            .toList();
    assertThat(processes).hasSize(6);

    try (Writer writer = Writer.start(setkeeper.ok("uri"), "smoke")) {
      assertThat(writer.finish().missing()).isEmpty();
      assertThat(writer.failed()).isEmpty();
    }

    setkeeper.run("down", "--volumes");
    assertThat(processes).allMatch(ProcessEnd::hasEnded);
    assertThat(setkeeper.state()).doesNotExist();
  }
}
