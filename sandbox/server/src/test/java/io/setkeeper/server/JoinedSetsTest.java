package io.setkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinedSetsTest {
  @TempDir Path directory;

  @Test
  void theVotesOfASourceAreDeletedOnlyWithForce() throws IOException {
    StateDirectory sandbox = stoppedIn("take-over");

    assertThatThrownBy(() -> SandboxDirectory.shutDown(sandbox, true, false))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("setkeeper migrate --abort statefulset/db -n shop --state");
    assertThat(sandbox.objects()).exists();
    assertThat(SandboxDirectory.shutDown(sandbox, true, true)).contains("its volumes are deleted");
  }

  @Test
  void membersWithoutVotesAreDeletedWithAWarning() throws IOException {
    assertThat(SandboxDirectory.shutDown(stoppedIn("follow"), true, false))
        .contains("127.0.0.1:27100 still lists the sandbox's members");
  }

  private StateDirectory stoppedIn(String phase) throws IOException {
    StateDirectory sandbox = new StateDirectory(directory.resolve("state"));
    Files.writeString(
        Files.createDirectories(sandbox.objects().resolve("statefulsets.apps/shop"))
            .resolve("db.json"),
        "{}");
    Files.writeString(
        Files.createDirectories(sandbox.objects().resolve("configmaps/shop"))
            .resolve("db-setkeeper.json"),
        """
        {"data": {"state": "initiated", "replicaSetId": "65aa", "highestId": "3",
                  "join": "%s", "joinSeeds": "127.0.0.1:27100", "joinAdded": "0"}}
        """
            .formatted(phase));
    Files.createFile(sandbox.lock());
    return sandbox;
  }
}
