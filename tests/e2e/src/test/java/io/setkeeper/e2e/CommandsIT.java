package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The CLI on a set in a cluster: the kubectl plugin, and its refusals. */
@Tag("long")
class CommandsIT {
  private static final List<List<String>> COMMANDS =
      List.of(
          List.of("status"),
          List.of("explain"),
          List.of("history"),
          List.of("uri"),
          List.of("logs", "mongo-0"),
          List.of("scale", "statefulset/mongo", "--replicas=5"),
          List.of("connect"));

  @RegisterExtension private static final TestSet set = TestSet.inNamespace("typed").build();

  private final Cli setkeeper = set.clusterCli();

  @BeforeEach
  void isWhole() {
    set.awaitWhole(3, 3);
  }

  @Test
  @Tag("cluster")
  @ClusterNeeds(ClusterNeeds.Thing.KUBECTL)
  void itIsAPluginOfKubectl(@TempDir Path bin) throws IOException {
    Path link = bin.resolve("kubectl-setkeeper");
    Files.createSymbolicLink(link, set.target().checkout().resolve("setkeeper"));
    Map<String, String> path = Map.of("PATH", bin + File.pathSeparator + System.getenv("PATH"));
    try {
      assertThat(set.kubectl().with(path).ok("setkeeper", "uri")).isEqualTo(setkeeper.ok("uri"));
    } finally {
      // JUnit warns about links that point outside its directory.
      Files.delete(link);
    }
  }

  @Test
  void anotherNamespaceIsRefusedByAllCommands() {
    for (List<String> command : COMMANDS) {
      refused(Target.cli(set.target().kubeconfig(), "nowhere").run(command), "nowhere");
    }
  }

  @Test
  @Tag("cluster")
  @ClusterNeeds(ClusterNeeds.Thing.PERMISSIONS)
  void aUserWithoutPermissionsIsToldWhichAreMissingAndNothingIsChanged(@TempDir Path directory)
      throws IOException {
    Cli stranger = Target.cli(Stranger.kubeconfig(set, directory), set.namespace());
    for (List<String> command : COMMANDS) {
      refused(stranger.run(command), "Not allowed", Stranger.account(set));
    }
    assertThat(set.statefulSet().get().getSpec().getReplicas()).isEqualTo(3);
  }

  /** Checks that a command printed a single message that names the problem and the remedy. */
  private static void refused(Run result, String... words) {
    assertThat(result.exitCode()).as(result.err()).isEqualTo(2);
    assertThat(result.out()).isEmpty();
    assertThat(result.err()).contains(words).doesNotContain("\tat ");
    assertThat(result.err().lines()).hasSizeLessThanOrEqualTo(3);
  }
}
