package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Manifests;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Writer;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The recipe with nothing but the preStop hook added. */
@Tag("long")
@Tag("releases")
class PreStopHookIT {
  private static final String HOOK =
      """
              lifecycle:
                preStop:
                  httpGet: {path: prestop, port: 8427}
      """;

  @RegisterExtension
  private static final TestSet set = TestSet.inSandbox().files(PreStopHookIT::withTheHook).build();

  private static final Cli setkeeper = set.cli();

  @Test
  void noRetryableWriteFailsWhenThePrimarysPodIsDeleted() throws Exception {
    String primary = Status.awaitMembers(setkeeper, 3).path("primary").asString();
    try (Writer writer = Writer.start(setkeeper.ok("uri"), "handover")) {
      setkeeper.ok("delete", "pod/" + primary);
      Status.awaitHealthy(setkeeper, status -> !status.path("primary").asString().equals(primary));
      writer.awaitMore(10);
      Writes.assertFlawless("the primary's pod deleted", writer);
    }
  }

  /** The recipe's files with the hook, and with a grace period that is long enough for it. */
  private static Path withTheHook(Path directory) {
    return Manifests.copy(
        Manifests.RECIPE,
        directory.resolve("manifests"),
        text -> {
          if (!text.contains("kind: StatefulSet")) {
            return text;
          }
          String mounts = "        volumeMounts:\n";
          assertThat(text).containsOnlyOnce("Seconds: 10\n").containsOnlyOnce(mounts);
          return text.replace("Seconds: 10\n", "Seconds: 60\n").replace(mounts, HOOK + mounts);
        });
  }
}
