package io.setkeeper.restore.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ProcedureFixture;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RestoreLogsTest {
  private static final String LOG = "GET " + ProcedureFixture.PODS + "/db-0/log";

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();
  private final RestoreLogs logs = new RestoreLogs(fixture.kube());

  private List<String> newLines(int restarts) {
    String pod =
        """
        {"metadata": {"name": "db-0", "namespace": "shop", "uid": "a"},
         "status": {"initContainerStatuses": [{"name": "restore", "restartCount": %d, "state": {"running": {}}}]}}
        """
            .formatted(restarts);
    Wording words = new Wording(fixture.runtime(), FakeSet.described("db", "rs0", 1));
    List<String> lines = new ArrayList<>();
    var _ =
        logs.follow(new RestoringPod(Json.parse(pod)), "", it -> lines.add(words.of(it).strip()));
    return lines;
  }

  @Test
  void anUnreachableKubeletIsReportedOnceAndNoLineIsLostOrRepeated() {
    var _ = fixture.api().with(LOG, "Fetching\n");
    assertThat(newLines(0)).containsExactly("Fetching");

    fixture.api().failNext(500, 500);
    assertThat(newLines(0)).singleElement().asString().startsWith("The restore continues");
    assertThat(newLines(0)).isEmpty();

    var _ = fixture.api().with(LOG, "Fetching\nReplaying\n");
    assertThat(newLines(0)).containsExactly("Replaying");
  }

  @Test
  void theLogOfARestartedContainerIsPassedOnFromItsFirstLine() {
    var _ = fixture.api().with(LOG, "Fetching\n");

    assertThat(newLines(0)).containsExactly("Fetching");
    assertThat(newLines(1)).containsExactly("Fetching");
  }
}
